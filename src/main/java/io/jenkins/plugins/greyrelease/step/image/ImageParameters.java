package io.jenkins.plugins.greyrelease.step.image;

import io.jenkins.plugins.greyrelease.image.build.SourceOrigin;
import io.jenkins.plugins.greyrelease.image.layer.ImageNamePatterns;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.Argument;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.Parameter;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.regex.Pattern;

/** The parameters shared by the steps that build images. */
final class ImageParameters {
    private static final Pattern REGISTRY_AND_PROJECT =
            Pattern.compile("[A-Za-z0-9](?:[A-Za-z0-9._:-]{0,253})(?:/[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*)*");

    static final Parameter<String> TAG = Parameter.text("tag", "Tag")
            .required()
            .help("The version. Versions stay what they are: another image needs another.")
            .matching(
                    NamePatterns.TAG,
                    "must be a tag: letters, digits, '_', '.' and '-', at most 128, not beginning with '.'"
                            + " or '-'");
    static final Parameter<String> REGISTRY = Parameter.text("registry", "Registry")
            .ifAbsent("the first configured one that has no upstream")
            .help("Where it goes: the name of a configured registry, with a project behind a slash if it needs one,"
                    + " such as 'test/shop'.")
            .matching(
                    REGISTRY_AND_PROJECT,
                    "must be the name of a registry, with a project behind a slash if it needs one");
    static final Parameter<String> SOURCE =
            Parameter.text("source", "Source repository").help("Where the source lies, for the image's labels.");
    static final Parameter<String> REVISION =
            Parameter.text("revision", "Commit of the source").help("The commit, for the image's labels.");
    static final Parameter<Instant> CREATED = Parameter.text("created", "Created at")
            .ifAbsent("1970-01-01T00:00:00Z")
            .help("When the image counts as created: the commit's time, so that the same commit gives the same"
                    + " image. ISO 8601, or seconds since 1970.")
            .parsedBy(ImageParameters::created);

    private ImageParameters() {}

    /** Declares a parameter that is part of a repository path. */
    static Parameter<String> repository(String name, String label) {
        return Parameter.text(name, label)
                .matching(
                        NamePatterns.REPOSITORY,
                        "must be lower-case letters and digits, with '.', '_', '-' between them and '/' between"
                                + " parts");
    }

    /** Declares a parameter that is an absolute path in the image. */
    static Parameter<String> imagePath(String name, String label) {
        return Parameter.text(name, label).check(ImageNamePatterns::isAbsolute, ImageNamePatterns.ABSOLUTE);
    }

    /** Parses a workspace path and removes trailing slashes. Returns empty if the argument was not given. */
    static Optional<String> workspacePath(Argument argument) {
        Optional<String> path = argument.text();
        path.filter(text -> !ImageNamePatterns.isInside(text))
                .ifPresent(text -> argument.bad("must be a path in the workspace, relative and without '..'"));
        return path.map(text -> text.replaceFirst("/+$", ""));
    }

    /** The source that the image is built from. */
    static SourceOrigin origin(ArgumentReader reader) {
        return new SourceOrigin(reader.find(SOURCE), reader.find(REVISION), reader.get(CREATED));
    }

    private static Instant created(Argument argument) {
        Optional<String> text = argument.text();
        if (text.isEmpty()) {
            return Instant.EPOCH;
        }
        try {
            return text.get().matches("\\d{1,11}")
                    ? Instant.ofEpochSecond(Long.parseLong(text.get()))
                    : OffsetDateTime.parse(text.get()).toInstant();
        } catch (DateTimeException e) {
            argument.bad("must be a time such as 2026-05-04T10:00:00+02:00 (git log -1 --format=%cI), or seconds");
            return Instant.EPOCH;
        }
    }
}
