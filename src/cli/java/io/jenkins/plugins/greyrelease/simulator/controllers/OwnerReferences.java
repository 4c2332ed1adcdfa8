package io.jenkins.plugins.greyrelease.simulator.controllers;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;
import java.util.ArrayList;
import java.util.List;

/** Reads and changes owner references. */
public final class OwnerReferences {

    private OwnerReferences() {}

    /** The controlling owner, or null. */
    public static OwnerReference controllerOf(HasMetadata object) {
        List<OwnerReference> owners = object.getMetadata().getOwnerReferences();
        if (owners != null) {
            for (OwnerReference each : owners) {
                if (Boolean.TRUE.equals(each.getController())) {
                    return each;
                }
            }
        }
        return null;
    }

    public static boolean isControlledBy(HasMetadata object, HasMetadata owner) {
        OwnerReference ref = controllerOf(object);
        return ref != null && ref.getUid().equals(owner.getMetadata().getUid());
    }

    /** Builds a controller reference to {@code owner}, with {@code blockOwnerDeletion} set. */
    public static OwnerReference reference(Kind<?> kind, HasMetadata owner) {
        return new OwnerReferenceBuilder()
                .withApiVersion(kind.apiVersion())
                .withKind(kind.kind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .withController(true)
                .withBlockOwnerDeletion(true)
                .build();
    }

    /**
     * Sets {@code reference} as the object's controlling owner, even if the object was modified concurrently.
     * Kubernetes does the same with a strategic merge patch, which checks the UID but not the resourceVersion.
     *
     * @throws KubeException CONFLICT if the object has been replaced by another object with the same name, or INVALID
     *     if the object has another controller
     */
    static <T extends HasMetadata> void adopt(
            SimulatedApi api, String manager, Kind<T> kind, T cached, OwnerReference reference) {
        T live = api.get(
                kind, cached.getMetadata().getNamespace(), cached.getMetadata().getName());
        String operation = "adopt " + kind.named(cached.getMetadata().getName());
        requireSame(api, operation, cached, live);
        OwnerReference other = controllerOf(live);
        if (other != null && !other.getUid().equals(reference.getUid())) {
            throw new KubeException(
                    api.cluster(),
                    operation,
                    KubeException.Reason.INVALID,
                    422,
                    "metadata.ownerReferences: only one reference can have controller set to true, found "
                            + other.getKind() + " " + other.getName());
        }
        List<OwnerReference> owners = without(live, reference.getUid());
        owners.add(reference);
        api.update(manager, kind, withOwners(live, owners));
    }

    /** Removes the owner reference to {@code uid}. Does nothing if the object was deleted or replaced. */
    static <T extends HasMetadata> void release(SimulatedApi api, String manager, Kind<T> kind, T cached, String uid) {
        try {
            T live = api.get(
                    kind,
                    cached.getMetadata().getNamespace(),
                    cached.getMetadata().getName());
            if (live.getMetadata().getUid().equals(cached.getMetadata().getUid())) {
                api.update(manager, kind, withOwners(live, without(live, uid)));
            }
        } catch (KubeException refused) {
            if (refused.reason() != KubeException.Reason.NOT_FOUND
                    && refused.reason() != KubeException.Reason.INVALID) {
                throw refused;
            }
        }
    }

    private static void requireSame(SimulatedApi api, String operation, HasMetadata cached, HasMetadata live) {
        if (!live.getMetadata().getUid().equals(cached.getMetadata().getUid())) {
            throw new KubeException(
                    api.cluster(),
                    operation,
                    KubeException.Reason.CONFLICT,
                    409,
                    "the UID changed from " + cached.getMetadata().getUid() + " to "
                            + live.getMetadata().getUid());
        }
    }

    private static List<OwnerReference> without(HasMetadata object, String uid) {
        List<OwnerReference> owners = object.getMetadata().getOwnerReferences();
        List<OwnerReference> result = new ArrayList<>(owners == null ? List.of() : owners);
        result.removeIf(each -> each.getUid().equals(uid));
        return result;
    }

    private static <T extends HasMetadata> T withOwners(T object, List<OwnerReference> owners) {
        return ObjectShape.with(object, "metadata", ObjectShape.with(object.getMetadata(), "ownerReferences", owners));
    }
}
