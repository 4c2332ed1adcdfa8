package io.jenkins.plugins.greyrelease.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The expected results come from Kubernetes' own {@code strategicpatch.StrategicMergeMapPatch} for a pod spec. */
class StrategicMergeTest {

    private static final JsonMapper JSON = new JsonMapper();

    /** Each example has three lines: the object, the patch and the result. */
    private static final String MERGED = """
        {"containers":[{"name":"a","image":"a:1"},{"name":"b","image":"b:1"}]}
        {"containers":[{"name":"b","image":"b:2"}]}
        {"containers":[{"image":"a:1","name":"a"},{"image":"b:2","name":"b"}]}

        {"containers":[{"name":"a","image":"a:1"},{"name":"b","image":"b:1"}]}
        {"containers":[{"name":"c","image":"c:1"},{"name":"b","image":"b:2"}]}
        {"containers":[{"image":"c:1","name":"c"},{"image":"a:1","name":"a"},{"image":"b:2","name":"b"}]}

        {"containers":[{"name":"a","image":"a:1"},{"name":"b","image":"b:1"}]}
        {"$setElementOrder/containers":[{"name":"b"},{"name":"a"}],"containers":[{"name":"b","image":"b:2"}]}
        {"containers":[{"image":"b:2","name":"b"},{"image":"a:1","name":"a"}]}

        {"containers":[{"name":"a","image":"a:1"},{"name":"x","image":"x:1"},{"name":"b","image":"b:1"}]}
        {"$setElementOrder/containers":[{"name":"b"},{"name":"a"}]}
        {"containers":[{"image":"x:1","name":"x"},{"image":"b:1","name":"b"},{"image":"a:1","name":"a"}]}

        {"containers":[{"name":"a","image":"a:1"},{"name":"x","image":"x:1"},{"name":"b","image":"b:1"}]}
        {"$setElementOrder/containers":[{"name":"a"},{"name":"c"},{"name":"b"}],"containers":[{"name":"c","image":"c:1"}]}
        {"containers":[{"image":"a:1","name":"a"},{"image":"c:1","name":"c"},{"image":"x:1","name":"x"},{"image":"b:1","name":"b"}]}

        {"containers":[{"name":"a","env":[{"name":"A","value":"1"},{"name":"B","value":"2"}]}]}
        {"containers":[{"name":"a","env":[{"name":"A","$patch":"delete"},{"name":"C","value":"3"}]}]}
        {"containers":[{"env":[{"name":"C","value":"3"},{"name":"B","value":"2"}],"name":"a"}]}

        {"containers":[{"name":"a","ports":[{"containerPort":80},{"containerPort":81}]}]}
        {"containers":[{"name":"a","ports":[{"containerPort":81,"name":"admin"}]}]}
        {"containers":[{"name":"a","ports":[{"containerPort":80},{"containerPort":81,"name":"admin"}]}]}

        {"containers":[{"name":"a","volumeMounts":[{"name":"v","mountPath":"/a"},{"name":"v","mountPath":"/b"}]}]}
        {"containers":[{"name":"a","volumeMounts":[{"name":"w","mountPath":"/b"}]}]}
        {"containers":[{"name":"a","volumeMounts":[{"mountPath":"/a","name":"v"},{"mountPath":"/b","name":"w"}]}]}

        {"containers":[{"name":"a","args":["x","y"]}]}
        {"containers":[{"name":"a","args":["z"]}]}
        {"containers":[{"args":["z"],"name":"a"}]}

        {"containers":[{"name":"a","envFrom":[{"prefix":"x"}]}]}
        {"containers":[{"name":"a","envFrom":[{"prefix":"y"}]}]}
        {"containers":[{"envFrom":[{"prefix":"y"}],"name":"a"}]}

        {"tolerations":[{"key":"a"},{"key":"b"}]}
        {"tolerations":[{"key":"c"}]}
        {"tolerations":[{"key":"c"}]}

        {"volumes":[{"name":"v","configMap":{"name":"c","items":[{"key":"a","path":"a"}]}}]}
        {"volumes":[{"name":"v","$retainKeys":["name","secret"],"secret":{"secretName":"s"}}]}
        {"volumes":[{"name":"v","secret":{"secretName":"s"}}]}

        {"volumes":[{"name":"v","configMap":{"name":"c","items":[{"key":"a","path":"a"}]}}]}
        {"volumes":[{"name":"v","configMap":{"items":[{"key":"b","path":"b"}]}}]}
        {"volumes":[{"configMap":{"items":[{"key":"b","path":"b"}],"name":"c"},"name":"v"}]}

        {"imagePullSecrets":[{"name":"a"}],"hostAliases":[{"ip":"1.1.1.1","hostnames":["a"]}]}
        {"imagePullSecrets":[{"name":"b"}],"hostAliases":[{"ip":"1.1.1.1","hostnames":["b"]}]}
        {"hostAliases":[{"hostnames":["b"],"ip":"1.1.1.1"}],"imagePullSecrets":[{"name":"b"},{"name":"a"}]}

        {"topologySpreadConstraints":[{"topologyKey":"zone","maxSkew":1},{"topologyKey":"zone","maxSkew":2}]}
        {"topologySpreadConstraints":[{"topologyKey":"zone","maxSkew":3}]}
        {"topologySpreadConstraints":[{"maxSkew":3,"topologyKey":"zone"},{"maxSkew":2,"topologyKey":"zone"}]}

        {"containers":[{"name":"a"}]}
        {"containers":[{"$patch":"replace"},{"name":"b"}]}
        {"containers":[{"name":"b"}]}

        {"nodeSelector":{"a":"1","b":"2"}}
        {"nodeSelector":{"$patch":"replace","c":"3"}}
        {"nodeSelector":{"c":"3"}}

        {"nodeSelector":{"a":"1","b":"2"}}
        {"nodeSelector":{"a":null,"c":null,"d":"4"}}
        {"nodeSelector":{"b":"2","d":"4"}}

        {"nodeSelector":{"a":"1","b":"2"}}
        {"nodeSelector":{"$patch":"delete"}}
        {"nodeSelector":{}}

        {"nodeSelector":{"a":"1"}}
        {"securityContext":{"runAsUser":null,"fsGroup":1},"affinity":{"$patch":"delete"}}
        {"nodeSelector":{"a":"1"},"securityContext":{"fsGroup":1}}

        {"containers":[{"name":"a","livenessProbe":{"exec":{"command":["x"]}}}]}
        {"containers":[{"name":"a","livenessProbe":{"exec":null,"tcpSocket":{"port":80}}}]}
        {"containers":[{"livenessProbe":{"tcpSocket":{"port":80}},"name":"a"}]}

        {"containers":[{"name":"a","$x":1},{"name":"b"}]}
        {"$setElementOrder/containers":[{"name":"a"}],"containers":[{"name":"b","$patch":"delete"}]}
        {"containers":[{"$x":1,"name":"a"}]}

        {"schedulingGates":[{"name":"a"}]}
        {"schedulingGates":[{"name":"a","$patch":"delete"}]}
        {"schedulingGates":[]}

        {"initContainers":[{"name":"a","image":"x"}]}
        {"initContainers":null}
        {}

        {"containers":[{"name":"a","env":[{"name":"A","value":"1"}]}]}
        {"containers":[{"name":"a","env":[{"name":"A","value":null,"valueFrom":{"fieldRef":{"fieldPath":"x"}}}]}]}
        {"containers":[{"env":[{"name":"A","valueFrom":{"fieldRef":{"fieldPath":"x"}}}],"name":"a"}]}

        {"containers":[{"name":"a","resources":{"limits":{"cpu":"1"}}}]}
        {"containers":[{"name":"a","resources":{"limits":{"cpu":null,"memory":"1Gi"}}}]}
        {"containers":[{"name":"a","resources":{"limits":{"memory":"1Gi"}}}]}

        """;

    static Stream<String> merged() {
        return Arrays.stream(MERGED.strip().split("\n\n"));
    }

    @ParameterizedTest
    @MethodSource("merged")
    void mergesAsTheServerDoes(String example) throws JsonProcessingException {
        String[] lines = example.split("\n");

        assertThat(apply(lines[0], lines[1])).isEqualTo(JSON.readTree(lines[2]));
    }

    private static final String REJECTED = """
        {"volumes":[{"name":"v","configMap":{"name":"c"}}]}
        {"volumes":[{"name":"v","$retainKeys":["name"],"secret":{"secretName":"s"}}]}
        invalid patch format of retainKeys

        {"containers":[{"name":"a","image":"x"}]}
        {"containers":[{"image":"x"}]}
        map

        {"containers":[{"name":"a","image":"x"}]}
        {"containers":[{"name":"a","$patch":"change"}]}
        unknown patch type

        {"containers":[{"name":"a"},{"name":"b"}]}
        {"$setElementOrder/containers":[{"name":"a"},{"name":"b"}],"containers":[{"name":"b","image":"2"},{"name":"a","image":"1"}]}
        The order in patch list

        """;

    static Stream<String> refused() {
        return Arrays.stream(REJECTED.strip().split("\n\n"));
    }

    @ParameterizedTest
    @MethodSource("refused")
    void rejectsPatchesThatTheServerRejects(String example) {
        String[] lines = example.split("\n");

        assertThatThrownBy(() -> apply(lines[0], lines[1]))
                .isInstanceOf(StrategicMerge.BadPatch.class)
                .hasMessageStartingWith(lines[2]);
    }

    private static JsonNode apply(String object, String patch) throws JsonProcessingException {
        return StrategicMerge.apply(
                PodSpec.class, (ObjectNode) JSON.readTree(object), (ObjectNode) JSON.readTree(patch));
    }
}
