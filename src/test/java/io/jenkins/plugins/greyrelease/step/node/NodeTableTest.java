package io.jenkins.plugins.greyrelease.step.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.runtime.TextDecoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeTableTest {
    private static final Map<String, String> RACK = Map.of("rack", "rack");

    private static List<String> read(String text, Map<String, String> columns) {
        return NodeTable.read("t", text, columns).rows().stream()
                .map(row -> row.describe() + " " + new TreeMap<>(row.labels()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node,rack\nn1,1.10\nn2,007\n",
                "node;rack\r\nn1;1.10\r\nn2;007",
                "node\track\rn1\t1.10\rn2\t007\r",
                "node|rack\nn1|1.10\nn2|007\n",
                "sep=;\nnode;rack\nn1;1.10\nn2;007\n",
                "\"node\";\"rack\"\n\"n1\"; \"1.10\"\n\"n2\" ;\"007\"\n",
                " Node , RACK\u00a0\nn1 ,\u200b1.10\n   \nn2, 007\n",
                "node,,rack,,\nn1,,1.10,,\n,,,,\nn2,,007,,\n,,,,\n",
                "node,rack\nn1,1.10,\nn2,007,\n",
                "Nodes, as of March;\n;\nMachine;Place\nnode;rack\nn1;1.10\nn2;007\nTotal;2\n",
                "# the 19\" racks\nnode,rack\nn1,1.10\n#n3,5\nn2,007\n",
                "#,node,rack\n1,n1,1.10\n2,n2,007\n",
                "owner,node,rack\n#N/A,n1,1.10\nx,n2,007\n",
                "node,rack\nn1,1.10\nnode,rack\nn1,1.10\nn2,007\n",
                "node,rack\nn1,=\"1.10\"\nn2,\"=\"\"007\"\"\"\n",
                "node,size,rack\nn1,19\",1.10\nn2,19\",007\n",
                "node,note,note,rack\nn1,\"a,\r\n\"\"b\"\"\",,1.10\nn2,,,007\n",
                "[{\"node\":\"n1\",\"rack\":1.10},{\"Rack\":\" 007\",\"NODE\":\"n2\",\"disks\":[{}]}]",
                "// nodes\n{\"count\":2,\"results\":[{\"node\":\"n1\",\"rack\":1.10},{\"node\":\"n2\",\"rack\":\"007\"},]}"
            })
    void allSupportedFormatsGiveTheSameRows(String text) {
        assertThat(read(text, RACK)).containsExactly("n1 {rack=1.10}", "n2 {rack=007}");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
            node,rack↵n1,r1↵n2,r2↵N1,r9 => N1 is listed twice: rack is 'r1' in line 2 and 'r9' in line 4
            node,cluster,rack↵n1,,r1↵n1,a,r9 => 'r1' in line 2 and 'r9' in line 3
            node,cluster,rack↵n1,a,r1↵n1,, => 'r1' in line 2 and '' in line 3
            node,rack,rack↵n1,r1,r2 => has 'rack' twice, as columns 2 and 3. Keep one of them (line 1)
            node,rack,node↵n1,r1,n2 => has 'node' twice
            node,rack↵n1↵n2,r2 => t:2: has 1 column, and the header has 2
            node,rack,owner↵n1,ops => t:2: has 2 columns, and the header has 3
            node,rack↵n1,1,5 => t:2: has more columns than the heading
            node,owner,rack,note↵n1,Li,Wei,r1,↵n2,Wu,r2, => t:2: has more columns than the heading
            node,rack,owner↵n1,r1,"Li↵n2,r2,"Wu => t:2: a quote (") is opened and not closed
            a1,r1↵node,rack↵z1,r2 => t:1: 'a1' looks like a node, but is above the header in line 2
            id,node,rack↵#1,n1,r1↵2,n2,r2 => t:2: starts with '#'
            host,rack↵n1,r1 => has no 'node' column
            node,place↵n1,r1 => has no 'rack', which 'columns' names. Its columns are node, place
            node,rack↵n1,2-Mar => t:2: '2-Mar' looks like a value that a spreadsheet turned into a date
            node,rack↵n1,1.00E-05 => formatted as a number
            node,rack↵n1,1.23E+05 => formatted as a number (line 2)
            node;rack↵n1;1,5 => formatted as a number (line 2)
            node,rack↵n1,#N/A => the error of a formula
            node,rack↵#REF!,r1 => the name of the node is '#REF!'
            node,rack↵n1,NULL => a placeholder for a missing value
            node,rack => has no node
            ```csv↵node,rack↵n1,r1↵``` => Markdown code fence
            <!DOCTYPE html><title>Sign in</title> => is HTML or XML
            [{"node":"n1","rack":"a"},{"node":"n1","rack":"b"}] => 'a' in entry 1 and 'b' in entry 2
            [{"node":"n1","rack":"a","rack":"b"}] => has 'rack' twice
            [{"node":"n1","rack":{"name":"a"}}] => 'rack' is a list or an object
            [{"node":"n1","rack":"a","cluster":{"name":"a"}}] => 'cluster' is a list or an object
            [{"node":"n1"}] => has no 'rack'
            ["n1"] => is not an object
            [{"node":"n1","rack":"a"}]↵[{"node":"n2","rack":"a"}] => t:2: a second JSON document
            {"count":120,"results":[{"node":"n1","rack":"a"}]} => lists 1 of 120 nodes
            {"a":[],"b":[]} => an object with one list
            [{"node":"n1","rack":"a"},↵{"node":"n2" => ends before it is complete, in line 2
            [{"node":"n1",↵"rack":a}] => syntax error in line 2
            """)
    void anAmbiguousTableIsRejectedWithTheCause(String text, String cause) {
        assertThatThrownBy(() -> read(text.replace('↵', '\n'), RACK))
                .isInstanceOf(BadArgumentsException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void withoutColumnsEveryNamedColumnIsALabelAndNoNameIsGuessed() {
        assertThat(read("node,Cluster,,rackId\nn1,a,,=\"2-Mar\"\nn1,b,,\n", Map.of()))
                .containsExactly("n1 in a {rackId=2-Mar}", "n1 in b {rackId=}");
        assertThatThrownBy(() -> read("NODE,RACK\nn1,r1\n", Map.of())).hasMessageContaining("such as 'RACK=rack'");
        assertThatThrownBy(() -> read("node,,rack\nn1,x,r1\n", Map.of()))
                .hasMessageContaining("column 2 has values but no name");
        assertThatThrownBy(() -> read("node,a,a\nn1,x,y\n", Map.of())).hasMessageContaining("has 'a' twice");
    }

    @Test
    void columnsMapsOneColumnToOneLabel() {
        assertThat(read("node,cluster\nn1,a\n", Map.of("cluster", "site"))).containsExactly("n1 in a {site=a}");
        assertThatThrownBy(() -> NodeLabelsArgs.from(Map.of("columns", List.of("a=x", "a=y", "b=x"))))
                .hasMessageContaining("'a' is mapped to two labels")
                .hasMessageContaining("two columns are mapped to the label 'x'");
    }

    @Test
    void nodesThatAreCommentedOutAreNamed() {
        assertThat(NodeTable.read("t", "Report\nnode,rack\n#n0,r0\nn1,r1\nTotal,1\n", RACK)
                        .notes())
                .containsExactly("t: skipped 1 row starting with '#': line 3");
    }

    @Test
    void oversizedInputIsRejectedWithItsLimitAndAShortMessage() {
        assertThatThrownBy(() -> read("[".repeat(5000), RACK)).hasMessageContaining("more than 100 levels deep");
        assertThatThrownBy(() -> read("node,rack\n" + "n1,r1\n".repeat(NodeTableBuilder.MAX_ROWS + 1), RACK))
                .hasMessageContaining("has more than 100000 nodes");
        assertThatThrownBy(() -> read("node,rack\n" + ",".repeat(2 << 20), RACK))
                .hasMessageContaining("t:2: the row has more than 1048576 characters");
        assertThatThrownBy(() -> read("node,rack\n" + "n1\n".repeat(1000), RACK))
                .hasMessageStartingWith("nodes: 51 problems")
                .hasMessageEndingWith("has more problems. Fix these first");
    }

    @Test
    void aWorkbookIsRecognized() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("xl/workbook.xml"));
            zip.write("<workbook/>".getBytes(StandardCharsets.UTF_8));
        }
        assertThatThrownBy(() -> TextDecoder.decode(bytes.toByteArray()))
                .hasMessageContaining("Excel workbook")
                .hasMessageContaining("save the sheet as 'CSV UTF-8'");
    }
}
