package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.client.Kubeconfigs;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetReader;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a shell offers as names. Files are read only when a script for a shell is made. */
public final class KnownNames {
    /** Others would need quotes, each shell its own, and a script is no place for what a file says. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:/@+-]*");

    private KnownNames() {}

    /** Clusters of the fleet that is used where none is named. */
    public static final class Clusters implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return plain(clusters(usualFleet()).stream()).iterator();
        }
    }

    /** Registries of that fleet. */
    public static final class Registries implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return plain(fleet(usualFleet()).stream()
                            .flatMap(fleet -> fleet.registries().stream())
                            .map(FleetSpec.RegistrySpec::name))
                    .iterator();
        }
    }

    /** Contexts of the usual kubeconfig. */
    public static final class Contexts implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return contexts(Kubeconfigs.of(System.getenv(), Path.of(System.getProperty("user.home"))))
                    .iterator();
        }
    }

    /** Steps that work with clusters. */
    public static final class ClusterSteps implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return plain(Role.ALL.stream().flatMap(role -> role.steps().stream()))
                    .distinct()
                    .iterator();
        }
    }

    /** The clusters in this file; none if it cannot be read. */
    static List<String> clusters(Optional<Path> file) {
        return fleet(file).stream()
                .flatMap(fleet -> fleet.clusters().stream())
                .map(ClusterSpec::name)
                .toList();
    }

    /** The contexts that can be written in a shell without quotes; none if the files cannot be read. */
    static List<String> contexts(Kubeconfigs files) {
        try {
            return plain(files.contexts().stream()).toList();
        } catch (IllegalStateException e) {
            // as for a fleet
            return List.of();
        }
    }

    private static Stream<String> plain(Stream<String> names) {
        return names.filter(name -> PLAIN.matcher(name).matches());
    }

    private static Optional<Path> usualFleet() {
        return FleetOptions.usual(System.getenv("GREY_FLEET"), Path.of("fleet.yaml"));
    }

    private static Optional<FleetSpec> fleet(Optional<Path> file) {
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(FleetReader.read(file.get().toString(), TextFiles.read(file.get())));
        } catch (IOException | BadArgumentsException e) {
            // a shell that starts is no place to complain: the next command that needs the fleet says what is wrong
            return Optional.empty();
        }
    }
}
