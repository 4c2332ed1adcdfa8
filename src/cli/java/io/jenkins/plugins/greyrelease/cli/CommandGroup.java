package io.jenkins.plugins.greyrelease.cli;

import picocli.CommandLine;

/** The groups in which {@code grey --help} lists the commands, in order. */
enum CommandGroup {
    GETTING_STARTED("Getting started"),
    RELEASE("Release an app"),
    CONTROL("Control a release in progress"),
    INSPECT("Inspect"),
    OPERATE("Operate clusters"),
    /** The commands of this group share one line, without their summaries. */
    OTHER("Other"),
    HIDDEN("");

    private final String title;

    CommandGroup(String title) {
        this.title = title;
    }

    /** A subcommand of {@code grey}. */
    record Entry(CommandGroup group, Class<?> type, String summary) {
        String name() {
            return type.getAnnotation(CommandLine.Command.class).name();
        }
    }

    String title() {
        return title;
    }

    /** @param summary at most 25 characters, so that two commands fit into a line */
    Entry with(Class<?> command, String summary) {
        return new Entry(this, command, summary);
    }

    /** Adds a command to a group that shows no summaries. */
    Entry with(Class<?> command) {
        return with(command, "");
    }
}
