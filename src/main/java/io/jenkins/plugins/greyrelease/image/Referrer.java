package io.jenkins.plugins.greyrelease.image;

import java.util.Optional;

/**
 * An artifact that refers to a manifest.
 *
 * @param artifactType such as {@code application/vnd.cncf.notary.signature}; empty if not specified
 * @param tag the artifact's own tag, if it is found by tag rather than by subject
 */
public record Referrer(Descriptor descriptor, String artifactType, Optional<String> tag) {
    private static final String COSIGN = "application/vnd.dev.cosign.artifact.sig.v1+json";

    /** The tag under which cosign keeps signatures of a manifest. */
    public static String cosignTag(Digest subject) {
        return subject.algorithm() + "-" + subject.hex() + ".sig";
    }

    /** The tag under which clients keep the referrers of a manifest if the registry has no referrers API. */
    public static String listTag(Digest subject) {
        // The specification truncates long digests.
        return subject.algorithm() + "-" + subject.hex().substring(0, 64);
    }

    /** A signature that is found by its tag. */
    public static Referrer cosign(Descriptor descriptor, String tag) {
        return new Referrer(descriptor, COSIGN, Optional.of(tag));
    }
}
