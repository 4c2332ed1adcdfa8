package io.jenkins.plugins.greyrelease.image.build;

import io.jenkins.plugins.greyrelease.image.Platform;
import io.jenkins.plugins.greyrelease.image.layer.LayerOrder;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The definition of a base image, from the {@code image.yaml} in a directory of the repository. Read with
 * {@link BaseDefinitionReader}.
 *
 * @param from the image to build on, or {@code scratch} for none
 * @param platforms such as {@code linux/amd64}; if empty, the base's platform, or {@link Platforms#DEFAULT} if it has
 *     several
 * @param layers the layers to make from the directory's files, with paths relative to the directory
 * @param writable absolute paths of directories that the image's user may write
 * @param into the absolute directory for application artifacts; empty if not specified
 */
public record BaseDefinition(
        String from,
        List<Platform> platforms,
        LayerOrder layers,
        Settings settings,
        List<String> writable,
        Optional<String> into) {

    /** The name of the empty base. */
    public static final String SCRATCH = "scratch";

    public BaseDefinition {
        platforms = List.copyOf(platforms);
        writable = List.copyOf(writable);
    }

    /**
     * The container settings of an image. Empty values are inherited from the base.
     *
     * @param environment added to the base's variables
     * @param user a name or id, with or without a group
     * @param labels added to the base's labels
     * @param entrypoint replaces the base's entrypoint and clears its command
     * @param command the arguments of the entrypoint
     * @param workdir an absolute path
     * @param ports such as {@code 8080} or {@code 53/udp}
     */
    public record Settings(
            SortedMap<String, String> environment,
            Optional<String> user,
            SortedMap<String, String> labels,
            List<String> entrypoint,
            List<String> command,
            Optional<String> workdir,
            List<String> ports) {

        public Settings {
            entrypoint = List.copyOf(entrypoint);
            command = List.copyOf(command);
            ports = List.copyOf(ports);
        }
    }
}
