package io.jenkins.plugins.greyrelease.image.survey;

import java.util.OptionalInt;

/**
 * The base of an image, and whether it is current.
 *
 * @param base the application type if this plugin built the base, otherwise the base's reference; empty if unknown
 * @param version the version that the image is built on: a tag, or the start of a digest; empty if unknown
 * @param newest the currently released version; empty if unknown
 * @param behind the number of versions behind the released one; negative if newer, empty if unknown
 * @param remark why information is missing; may be empty
 */
public record BaseStatus(State state, String base, String version, String newest, OptionalInt behind, String remark) {

    /** The classification of an image's base. */
    public enum State {
        /** Built on the currently released version of its base. */
        RELEASED,
        /**
         * Built on another version: an older one, one that is no longer released, or an image that the tag pointed to
         * earlier.
         */
        NOT_RELEASED,
        /** The image has a base, but the current version of that base is unknown. */
        OTHER_BASE,
        /** The image does not declare a base. */
        UNKNOWN,
        /** The image was deleted from its registry, so no other node could pull it. */
        GONE,
        /** The registry of the image or of its base is unreachable. */
        UNANSWERED,
        /** The image's registry is not configured in the fleet. */
        OUTSIDE
    }

    /** A status without information about the base. */
    static BaseStatus of(State state, String remark) {
        return new BaseStatus(state, "", "", "", OptionalInt.empty(), remark);
    }

    /** The version, its distance from the released version, and any remark, such as {@code 10.1.2, 3 behind}. */
    public String describe() {
        int by = behind.orElse(0);
        String distance = by > 0 ? ", " + by + " behind" : by < 0 ? ", " + -by + " ahead" : "";
        return version.isEmpty() ? remark : version + distance + (remark.isEmpty() ? "" : " (" + remark + ")");
    }
}
