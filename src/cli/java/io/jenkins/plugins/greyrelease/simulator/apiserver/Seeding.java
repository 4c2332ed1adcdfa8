package io.jenkins.plugins.greyrelease.simulator.apiserver;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import java.util.List;

/** Puts manifests into a simulated cluster. */
public final class Seeding {
    private Seeding() {}

    /**
     * Creates all objects, autoscalers and workloads alike in the files' order.
     *
     * @throws ManifestException if the server refuses one
     */
    public static void create(Manifests manifests, SimulatedApi api, String who) {
        for (HasMetadata object : manifests.objects()) {
            try {
                create(api, who, object);
            } catch (KubeException | StrictDecoder.Misfit e) {
                throw new ManifestException(List.of(e.getMessage()));
            }
        }
    }

    private static <T extends HasMetadata> void create(SimulatedApi api, String who, HasMetadata object) {
        @SuppressWarnings("unchecked")
        Kind<T> kind = (Kind<T>) KnownKinds.find(object.getApiVersion(), object.getKind())
                .orElseThrow(() -> new IllegalArgumentException("not served: " + object.getKind()));
        // as over HTTP: fields that the kind does not have are left out
        api.create(
                who,
                kind,
                StrictDecoder.read(kind.type(), PlainJson.MAPPER.valueToTree(object))
                        .object());
    }
}
