package io.jenkins.plugins.greyrelease.step.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.step.pod.PodFinder.Role;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LabelRemovalTest {
    private static final Map<String, String> LABELS =
            Map.of("app", "cart", "tier", "web", "team", "shop", "pod-template-hash", "5d8f");

    private static final PodFinder SET =
            finder(Role.OWNS, "ReplicaSet cart-5d8f", Map.of("app", "cart", "pod-template-hash", "5d8f"));
    private static final PodFinder SERVICE = finder(Role.COUNTS, "Service cart", Map.of("app", "cart"));

    private static PodFinder finder(Role role, String named, Map<String, String> labels) {
        return new PodFinder(role, named, Selector.of(labels));
    }

    private static LabelSelector absent(String label) {
        return new LabelSelectorBuilder()
                .addNewMatchExpression()
                .withKey(label)
                .withOperator("DoesNotExist")
                .endMatchExpression()
                .build();
    }

    @Test
    void onlyLabelsSelectedByReplicaSetAndServicesAreRemoved() {
        LabelRemoval removal = LabelRemoval.of(
                LABELS, List.of(SET, SERVICE, finder(Role.COUNTS, "Service other", Map.of("team", "other"))));

        assertThat(removal.kept()).isEqualTo(Map.of("tier", "web", "team", "shop"));
        assertThat(removal.ended()).isEmpty();
        assertThat(removal.staying()).isEmpty();
    }

    @Test
    void policyLabelIsKeptIfAnotherLabelCanBeRemoved() {
        PodFinder service = finder(Role.COUNTS, "Service web", Map.of("app", "cart", "tier", "web"));
        PodFinder policy = finder(Role.LIMITS, "NetworkPolicy web", Map.of("tier", "web"));

        LabelRemoval removal = LabelRemoval.of(LABELS, List.of(SET, service, policy));

        assertThat(removal.kept()).isEqualTo(Map.of("tier", "web", "team", "shop"));
        assertThat(removal.ended()).isEmpty();
    }

    @Test
    void labelRequiredByFewerPoliciesIsRemoved() {
        PodFinder service = finder(Role.COUNTS, "Service web", Map.of("app", "cart", "tier", "web"));
        PodFinder one = finder(Role.LIMITS, "NetworkPolicy one", Map.of("tier", "web"));
        PodFinder two = finder(Role.ADMITS, "NetworkPolicy two", Map.of("tier", "web"));
        PodFinder three = finder(Role.LIMITS, "NetworkPolicy three", Map.of("app", "cart"));

        LabelRemoval removal = LabelRemoval.of(LABELS, List.of(service, one, two, three));

        assertThat(removal.kept()).containsKey("tier").doesNotContainKey("app");
        assertThat(removal.ended()).containsExactly(three);
    }

    @Test
    void policyWithSameSelectorAsServiceStopsApplying() {
        PodFinder policy = finder(Role.LIMITS, "NetworkPolicy cart", Map.of("app", "cart"));

        assertThat(LabelRemoval.of(LABELS, List.of(SET, SERVICE, policy)).ended())
                .containsExactly(policy);
    }

    @Test
    void selectorsWithoutRequiredLabelsAreReported() {
        PodFinder everything = new PodFinder(Role.COUNTS, "PodDisruptionBudget all", Selector.EVERYTHING);
        PodFinder orphans = new PodFinder(Role.OWNS, "ReplicaSet greedy", absent("app"));

        LabelRemoval removal = LabelRemoval.of(LABELS, List.of(SET, everything, orphans));

        assertThat(removal.staying()).containsExactly(everything, orphans);
    }
}
