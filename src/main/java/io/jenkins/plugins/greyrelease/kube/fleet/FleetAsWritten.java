package io.jenkins.plugins.greyrelease.kube.fleet;

import java.util.List;

/**
 * A fleet that was loaded leniently, including its invalid entries.
 *
 * @param spec all non-empty entries; a caller that uses an invalid one gets the reason as an error. Invalid
 *     notification destinations are omitted.
 * @param problems all problems, each prefixed with its path ({@code clusters[0].name: })
 */
public record FleetAsWritten(FleetSpec spec, List<String> problems) {
    public FleetAsWritten {
        problems = List.copyOf(problems);
    }
}
