package io.jenkins.plugins.greyrelease.simulator.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonPatchesTest {

    private static final JsonMapper JSON = new JsonMapper();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {"a":1}         | {"op":"add","path":"/b","value":2}                  | {"a":1,"b":2}
        {"a":1}         | {"op":"add","path":"/a","value":null}               | {"a":null}
        {"a":1}         | {"op":"replace","path":"/b","value":2}              | {"a":1,"b":2}
        {"a":{"x":1}}   | {"op":"replace","path":"/a/x","value":[1]}          | {"a":{"x":[1]}}
        {"a":1,"b":2}   | {"op":"remove","path":"/a"}                         | {"b":2}
        {"a":[1,3]}     | {"op":"add","path":"/a/1","value":2}                | {"a":[1,2,3]}
        {"a":[1]}       | {"op":"add","path":"/a/-","value":2}                | {"a":[1,2]}
        {"a":[1,2]}     | {"op":"remove","path":"/a/0"}                       | {"a":[2]}
        {"a":[1,2]}     | {"op":"remove","path":"/a/-1"}                      | {"a":[1]}
        {"a":[1,2]}     | {"op":"replace","path":"/a/1","value":3}            | {"a":[1,3]}
        {"a":{"b/c":1}} | {"op":"replace","path":"/a/b~1c","value":2}         | {"a":{"b/c":2}}
        {"a":{"b~c":1}} | {"op":"replace","path":"/a/b~0c","value":2}         | {"a":{"b~c":2}}
        {"a":1,"b":{}}  | {"op":"move","from":"/a","path":"/b/a"}             | {"b":{"a":1}}
        {"a":{"x":1}}   | {"op":"copy","from":"/a","path":"/b"}               | {"a":{"x":1},"b":{"x":1}}
        {"a":{"x":[1]}} | {"op":"test","path":"/a","value":{"x":[1]}}         | {"a":{"x":[1]}}
        {"a":1}         | {"op":"test","path":"/b","value":null}              | {"a":1}
        """)
    void appliesValidOperations(String document, String operation, String result) throws JsonProcessingException {
        assertThat(apply(document, operation)).isEqualTo(JSON.readTree(result));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {"op":"test","path":"/a","value":2}       | testing value /a failed: test failed
        {"op":"test","path":"/a","value":"1"}     | testing value /a failed: test failed
        {"op":"test","path":"/b","value":1}       | testing value /b failed: test failed
        {"op":"test","path":"/b/c","value":1}     | test operation does not apply: doc is missing path: "/b/c": missing value
        {"op":"remove","path":"/b"}               | error in remove for path: '/b': Unable to remove nonexistent key: b: missing value
        {"op":"add","path":"/b/c","value":1}      | add operation does not apply: doc is missing path: "/b/c": missing value
        {"op":"add","path":"/l/5","value":1}      | error for path: '/l/5': Unable to access invalid index: 5: invalid index referenced
        {"op":"add","path":"/l/x","value":1}      | error for path: '/l/x': value was not a proper array index: 'x'
        {"op":"change","path":"/a","value":1}     | Unexpected kind: change
        {"op":"remove"}                           | remove operation failed to decode path: missing value
        """)
    void rejectsInvalidOperations(String operation, String message) {
        assertThatThrownBy(() -> apply("{\"a\":1,\"l\":[1]}", operation))
                .isInstanceOf(JsonPatches.Failed.class)
                .hasMessage(message);
    }

    @Test
    void operationsAreAppliedInSequence() throws JsonProcessingException {
        JsonNode patch = JSON.readTree("""
            [{"op":"test","path":"/a","value":1},
             {"op":"add","path":"/b","value":{}},
             {"op":"add","path":"/b/c","value":1},
             {"op":"test","path":"/b","value":{"c":1}},
             {"op":"remove","path":"/a"}]
            """);

        assertThat(JsonPatches.apply(JSON.readTree("{\"a\":1}"), patch)).isEqualTo(JSON.readTree("{\"b\":{\"c\":1}}"));
    }

    private static JsonNode apply(String document, String operation) throws JsonProcessingException {
        return JsonPatches.apply(JSON.readTree(document), JSON.readTree("[" + operation + "]"));
    }
}
