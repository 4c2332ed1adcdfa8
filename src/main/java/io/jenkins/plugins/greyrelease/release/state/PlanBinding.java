package io.jenkins.plugins.greyrelease.release.state;

import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.PlanRequest;
import io.jenkins.plugins.greyrelease.release.Configuration;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.RollbackTarget;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts a release's arguments into the {@link PlanRequest} from which the plan hash is computed. The same arguments
 * always give the same hash, which is how a rerun recognises its release.
 */
public final class PlanBinding {

    /** This text is included in plan hashes, so never change it. */
    private static final String IMAGE = "image ";
    /** This text is included in plan hashes, so never change it. */
    private static final String ROLLBACK = "back to " + IMAGE;

    private PlanBinding() {}

    public static PlanRequest of(ReleaseSpec spec) {
        return of(spec, change(spec.change()));
    }

    /**
     * Returns the plan request whose hash matches a plan label. Three candidates are tried: the specification itself,
     * the specification without its excluded clusters, and the specification as older versions of this program (format
     * 1) would have parsed its manifest.
     *
     * @param plan value of {@link ReleaseLabels#PLAN}
     * @return empty if the label belongs to another plan or version
     */
    public static Optional<PlanRequest> matching(String plan, ReleaseSpec spec) {
        Stream<PlanRequest> before = spec.change() instanceof Change.Manifest manifest
                ? manifest.readBefore().stream()
                        .map(read -> of(spec, manifest(TemplateHash.format1Hash(WorkloadFields.template(read)))))
                : Stream.empty();
        return Stream.concat(Stream.of(spec, spec.inRemainingClusters()).map(PlanBinding::of), before)
                .filter(request -> label(request.hash()).equals(plan))
                .findFirst();
    }

    private static PlanRequest of(ReleaseSpec spec, String change) {
        return new PlanRequest(
                spec.app(),
                spec.namespace(),
                spec.clusters(),
                spec.batches().sizes(),
                spec.batches().spread(),
                spec.batches().maxParallel(),
                spec.batches().strict(),
                policy(spec, change));
    }

    /** Returns the first 16 hex digits of a plan hash, for use as a label value. */
    public static String label(String planHash) {
        return planHash.substring(0, 16);
    }

    /**
     * Extracts the description of the new version, which is the first field of a policy string. Parsing is necessary
     * because plan files store the policy only as a string.
     */
    public static String firstField(String policy) {
        return policy.replaceFirst(";.*", "");
    }

    /**
     * Serializes the change and the release options. The result is included in plan hashes, so never change its format.
     */
    private static String policy(ReleaseSpec spec, String change) {
        return Stream.concat(
                        Stream.of("change=" + change),
                        GroupFields.of(spec).entrySet().stream()
                                .map(field -> field.getKey() + "=" + text(field.getKey(), field.getValue())))
                .collect(Collectors.joining(";"));
    }

    /**
     * Formats an option value for the plan hash. To keep the hashes of storage format 1, an unset maxUnavailable is
     * written as 0, and any other unset value as "own" (meaning the Deployment's value).
     */
    private static String text(String name, Object value) {
        return value instanceof Optional<?> optional
                ? optional.map(Object::toString).orElse(name.equals("maxUnavailable") ? "0" : "own")
                : value.toString();
    }

    /** Summarizes the new version. A manifest is identified by the hash of its template. */
    public static String change(Change change) {
        if (change instanceof Change.Image image) {
            return IMAGE + image.container().map(c -> c + "=").orElse("") + image.image();
        }
        if (change instanceof Change.Manifest manifest) {
            return manifest(TemplateHash.of(manifest.template()));
        }
        if (change instanceof Change.Apply apply) {
            return "manifests " + apply.manifests().hash()
                    + (apply.acceptsSharedConfig() ? " with shared configuration" : "");
        }
        if (change instanceof Change.Delegated delegated) {
            return delegated(delegated, delegated.fingerprint());
        }
        if (change instanceof Change.PerCluster each) {
            String all = each.changes().entrySet().stream()
                    .map(entry -> entry.getKey() + "=" + change(entry.getValue()))
                    .collect(Collectors.joining(";"));
            String hash = Hashes.sha256(all).substring(0, 16);
            if (each.in(each.changes().firstKey()) instanceof Change.Delegated delegated) {
                return delegated(delegated, hash);
            }
            return each.changes().values().stream().anyMatch(Change.Apply.class::isInstance)
                    ? "manifests " + hash
                    : manifest(hash);
        }
        if (change instanceof Change.Group group) {
            String plans = group.members().stream().map(each -> of(each).hash()).collect(Collectors.joining());
            return "group " + Hashes.sha256(plans).substring(0, 16) + " ("
                    + group.layout().describe() + ")";
        }
        if (change instanceof Change.Configured configured) {
            return configured.code().map(code -> change(code) + " with ").orElse("")
                    + describeConfig(configured.files());
        }
        if (change instanceof Change.Patched patched) {
            return patched.rest().map(rest -> change(rest) + " with ").orElse("") + "patch "
                    + patched.template().hash();
        }
        Change.Earlier earlier = (Change.Earlier) change;
        return earlier.version()
                .map(PlanBinding::describeRollback)
                .orElseGet(() -> "earlier " + earlier.to().orElse(""));
    }

    private static String delegated(Change.Delegated change, String hash) {
        return change.image().map(image -> change(image) + " with ").orElse("")
                + change.tool().type().parameter() + " " + hash
                + (change.acceptsSharedConfig() ? " with shared configuration" : "");
    }

    private static String describeConfig(Configuration config) {
        Configuration.Target target = config.place();
        return "configuration " + config.files().hash()
                + target.mountPath().map(path -> " at " + path).orElse("")
                + target.container().map(name -> " in " + name).orElse("")
                + target.replaces().map(name -> " instead of " + name).orElse("");
    }

    private static String describeRollback(RollbackTarget version) {
        return ROLLBACK
                + version.describe()
                + (version.templates().isEmpty() ? "" : " with template " + String.join(" or ", version.templates()));
    }

    private static String manifest(String hash) {
        return "manifest " + hash;
    }

    /** Converts a string that starts with the output of {@link #change} to a message. */
    public static Message describe(String change) {
        if (change.startsWith(ROLLBACK)) {
            return Message.of("event.rollback-to", "rollback to image {0}", change.substring(ROLLBACK.length()));
        }
        return change.startsWith(IMAGE)
                ? Message.of("event.image", "image {0}", change.substring(IMAGE.length()))
                : Message.plain(change);
    }
}
