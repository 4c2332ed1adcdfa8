package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.option.BaseCommand;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.manifest.ManifestJson;
import io.jenkins.plugins.greyrelease.runtime.BuildInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grey version}: prints the version and the commit. */
@Command(
        name = "version",
        mixinStandardHelpOptions = true,
        description = "Prints the version of grey, and the commit from which it was built.")
final class VersionCommand extends BaseCommand {

    @Option(names = "--json", description = "Prints JSON.")
    private boolean json;

    @Override
    public Integer call() {
        BuildInfo build = BuildInfo.current();
        out().println(json ? ManifestJson.MAPPER.valueToTree(build).toPrettyString() : "grey " + build);
        return ExitCodes.OK;
    }
}
