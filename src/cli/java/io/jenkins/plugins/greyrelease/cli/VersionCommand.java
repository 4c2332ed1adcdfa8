package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.option.BaseCommand;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.OutputOption;
import io.jenkins.plugins.greyrelease.runtime.BuildInfo;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grey version}: prints the version and the commit. */
@Command(
        name = "version",
        mixinStandardHelpOptions = true,
        description = "Prints the version of grey, and the commit from which it was built.")
final class VersionCommand extends BaseCommand {

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        BuildInfo build = BuildInfo.current();
        if (output.isJson()) {
            output.setResult(new TreeMap<>(Map.of("version", build.version(), "commit", build.commit())));
        } else {
            out().println("grey " + build);
        }
        return ExitCodes.OK;
    }
}
