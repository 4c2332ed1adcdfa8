package io.jenkins.plugins.greyrelease.image.layer;

import java.io.IOException;

/**
 * Layers cannot be made from the files. The message gives the reason and a remedy. The exception is serialized from the
 * machine that has the files.
 */
public final class LayerException extends IOException {
    private static final long serialVersionUID = 1L;

    /** @param message for the user, in complete sentences */
    public LayerException(String message) {
        super(message);
    }
}
