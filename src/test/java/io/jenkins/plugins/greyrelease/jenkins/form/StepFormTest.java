package io.jenkins.plugins.greyrelease.jenkins.form;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.jenkins.reader.ChineseReader;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import io.jenkins.plugins.greyrelease.step.release.ReleaseGroupArgs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StepFormTest {
    private static final StepSpec CANARY = StepCatalog.CANARY_BATCH;
    private static final StepSpec GROUP = ReleaseGroupArgs.SPEC;

    /** The paths of the controls that fell back to text. */
    private final List<String> fallbacks = new ArrayList<>();

    /** Opens the form with these arguments, and saves it without changes. */
    private Map<String, Object> saved(StepSpec step, Map<String, Object> arguments) {
        StepForm form = new StepForm(step);
        return form.arguments(submitted(form.fields(), arguments)::get);
    }

    /** Returns the data that a browser submits for the Jelly views. */
    private Map<String, Object> submitted(Fields fields, Object value) {
        Map<String, Object> data = new HashMap<>();
        fields.controls().forEach(each -> data.put(each.getName(), submitted(each, fields.part(value, each))));
        return data;
    }

    private Object submitted(Control control, Object value) {
        if (control.view(value).equals("fallback.jelly")) {
            fallbacks.add(control.getPath());
        } else if (control instanceof Section section) {
            return value == null ? null : submitted(section.getFields(), value);
        } else if (control instanceof Rows rows) {
            List<?> data = rows.items(value).stream()
                    .map(row -> submitted(rows.getFields(), row))
                    .toList();
            return data.size() == 1 ? data.get(0) : data;
        }
        return control.text(value);
    }

    private static Object value(String text) {
        return Literals.read(text).orElse(text);
    }

    private static Map<String, Object> release(String name, String text) {
        return Map.of("app", "cart", "image", "cart:2", "batches", List.of(1, "rest"), name, value(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            traffic | pods
            traffic | [weights: [0.5, 100], match: [header: 'X-Canary: yes']]
            traffic | [match: [[cookie: 'canary: 1'], [query: 'a: b: c, d']], mirror: 5, routes: ['HTTPRoute/cart']]
            traffic | [users: [by: 'cookie uid', share: [1, 100], ids: 'text']]
            traffic | [weights: ['$FIRST', 100], match: [header: '${NAME}: $VALUE'], users: [by: 'header $ID']]
            helm    | [chart: 'c', values: ['a.yaml', 'b,c.yaml'], set: ['image.tag': '$TAG', empty: '']]
            helm    | [chart: 'c', release: 'r', version: '1', repo: 'u', reuseValues: true, timeout: '9m']
            helm    | [:]
            """)
    void mapsOfTheManualAreShownInFieldsAndSavedUnchanged(String name, String text) {
        assertThat(saved(CANARY, release(name, text))).isEqualTo(release(name, text));
        assertThat(fallbacks).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            traffic | weights=0.5 100; match=header X-Canary: yes; mirror=5; routes=HTTPRoute/a Ingress/b
            traffic | users=cookie uid 1 50 hexadecimal
            traffic | [weights: ['5 %', '100%'], match: [header: 'a: b', cookie: 'c: d'], routes: 'HTTPRoute/a']
            helm    | charts/cart
            helm    | chart=c; values=a.yaml,b.yaml; set.image.tag=2.0; setString.n=007; reuseValues=true
            helm    | [chart: 'c', values: 'a.yaml, b.yaml', set: [n: 3, args: ['x', [on: true]], a: ['b.c': 'd']]]
            """)
    void otherSpellingsAreShownInFieldsAndKeepTheirMeaning(String name, String text) {
        Map<String, Object> saved = saved(CANARY, release(name, text));

        assertThat(fallbacks).isEmpty();
        assertThat(CanaryBatchArgs.from(saved)).isEqualTo(CanaryBatchArgs.from(release(name, text)));
        assertThat(saved(CANARY, saved)).isEqualTo(saved);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            traffic | canaryBatch/traffic | $TRAFFIC
            traffic | canaryBatch/traffic | users=$USERS
            traffic | canaryBatch/traffic | [weights: [5, 100], unknown: 1]
            traffic | canaryBatch/traffic | [:]
            traffic | traffic/match       | [match: '$MATCH']
            traffic | traffic/users       | [users: [by: '$BY', share: [1, 100]]]
            helm    | canaryBatch/helm    | chart=a; chart=b
            helm    | helm/set            | [chart: 'c', set: [note: 'two\\nlines']]
            helm    | helm/set            | [chart: 'c', set: [indent: '  ']]
            helm    | helm/setString      | [chart: 'c', setString: [a: null]]
            """)
    void valueThatFieldsCannotExpressIsKeptAsText(String name, String control, String text) {
        assertThat(saved(CANARY, release(name, text))).isEqualTo(release(name, text));
        assertThat(fallbacks).containsExactly(control);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[[[app: 'a', image: 'a:2', maxSurge: 2], [app: 'b', helm: [chart: 'c']]], [[app: 'c', config: [from: 'd']]]]",
                "- - {app: a, image: 'a:2', maxSurge: 2}\n  - {app: b, helm: chart=c}\n- - {app: c, config: {from: d}}"
            })
    void stagesAreShownInFields(String text) {
        assertThat(Literals.write(saved(GROUP, Map.of("stages", value(text)))))
                .isEqualTo("[stages: [[[app: 'a', image: 'a:2', maxSurge: 2], [app: 'b', helm: [chart: 'c']]],"
                        + " [[app: 'c', config: [from: 'd']]]]]");
        assertThat(fallbacks).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[[[app: 'a', unknown: 1]]]", "[[app: 'a']]", "- - {app: a"})
    void invalidStagesAreKeptAsText(String text) {
        assertThat(saved(GROUP, Map.of("stages", value(text)))).containsEntry("stages", value(text));
        assertThat(fallbacks).hasSize(1);
    }

    @Test
    void emptyRowsAreDropped() {
        Map<?, ?> data = (Map<?, ?>)
                value(
                        "[stages: [[members: [[app: 'a'], [app: '']]], [members: [app: '']]], traffic: [match: [in: 'query']]]");

        assertThat(Literals.write(new StepForm(GROUP).arguments(data::get)))
                .isEqualTo("[stages: [[[app: 'a']]], traffic: 'pods']");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            traffic/weights | 0.5 100%       | 50, 20
            traffic/weights | $WEIGHTS       | 0.55, 100
            condition/name  | X-Canary       | X-Canary: yes
            condition/value | yes            | 是
            users/name      | uid            | cookie uid
            users/share     | 1, 100         | 0.5, 100
            helm/chart      | charts/cart    | --force
            helm/release    | cart           | Cart!
            helm/timeout    | 90s            | soon
            chartValue/path | args[0]        | image.tag=2
            member/app      | statefulset/db | Cart!
            member/image    | cart:2         | not an image
            member/routes   | Ingress/cart   | cart
            """)
    void eachFieldIsValidatedOnItsOwn(String path, String valid, String invalid) {
        StepForm form = new StepForm(GROUP);

        assertThat(form.problems(path, valid, "1, rest", Language.ENGLISH)).isEmpty();
        assertThat(form.problems(path, invalid, "1, rest", Language.ENGLISH))
                .containsExactly("This value is not valid. "
                        + form.help(path, Language.ENGLISH).orElseThrow());
    }

    @Test
    void percentagesMustMatchTheBatches() {
        StepForm form = new StepForm(CANARY);

        assertThat(form.problems("traffic/weights", "5, 100", "1, 50%, rest", Language.ENGLISH))
                .containsExactly("Enter one percentage for each batch. The number of batches is 3.");
        assertThat(form.problems("traffic/weights", "5, 100", "", Language.ENGLISH))
                .isEmpty();
    }

    @Test
    void problemsAreTranslated() {
        Language chinese = ChineseReader.collecting(new ArrayList<>()).language();
        StepForm form = new StepForm(GROUP);

        assertThat(form.problems("helm/chart", "", "", chinese)).containsExactly("此字段为必填项。");
        assertThat(form.problems("canaryBatch/maxSurge", "x", "", chinese))
                .first()
                .asString()
                .startsWith("此值无效。发布期间");
    }
}
