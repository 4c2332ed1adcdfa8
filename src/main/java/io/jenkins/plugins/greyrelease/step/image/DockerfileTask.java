package io.jenkins.plugins.greyrelease.step.image;

import io.jenkins.plugins.greyrelease.image.build.BuildContext;
import io.jenkins.plugins.greyrelease.image.build.ImageDestination;
import io.jenkins.plugins.greyrelease.image.dockerfile.BuildCluster;
import io.jenkins.plugins.greyrelease.image.dockerfile.DockerBuild;
import io.jenkins.plugins.greyrelease.image.dockerfile.Dockerfile;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.BuildsSpec;
import io.jenkins.plugins.greyrelease.runtime.ProcessNames;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.KnownFleet;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.util.List;

/** Prepares the build of a Dockerfile. */
final class DockerfileTask {
    private DockerfileTask() {}

    /** @throws RefusedException if no cluster is configured for builds, or the run may not build in that cluster */
    static ImageRun.Work prepared(
            StepEnvironment host,
            BuildContext context,
            ImageDestination destination,
            BuildBaseImageArgs args,
            BaseSource.Docker source,
            TaskRunner.Rules rules) {
        BuildsSpec configured = configured(host, args, source);
        String cluster = args.cluster().orElse(configured.cluster());
        Fleet fleet = host.fleet();
        FleetMember member = fleet.member(cluster).orElseThrow(() -> {
            Fleet visible = KnownFleet.of(
                    fleet, List.of(cluster), names -> rules.problems(configured.namespace(), names, List.of()));
            return new RefusedException("cluster: no cluster is named '" + cluster + "'"
                    + ProcessNames.hint(cluster, visible.visibleNames()) + "; there are "
                    + String.join(", ", visible.visibleNames()));
        });
        if (!member.allows(configured.namespace())) {
            throw new RefusedException(
                    "cluster " + member.name() + " is not open to namespace " + configured.namespace()
                            + " (its 'namespaces': " + member.spec().namespaces() + "), where images are built");
        }
        List<String> problems = rules.problems(
                configured.namespace(),
                List.of(member.name()),
                args.cluster().isPresent() ? List.of() : args.pushes(host.registries()));
        if (!problems.isEmpty()) {
            throw new RefusedException(source.file() + ": Dockerfiles are built in namespace " + configured.namespace()
                    + " of cluster " + member.name() + ":\n" + String.join("\n", problems));
        }
        BuildCluster buildCluster = new BuildCluster(
                member,
                configured,
                host.registries(),
                host.scheduler(),
                host.ids(),
                host.run().id());
        DockerBuild build = new DockerBuild(
                context,
                buildCluster,
                destination,
                new DockerBuild.Request(
                        args.type(),
                        source.folder(),
                        Dockerfile.read(source.file(), source.text()),
                        args.tag(),
                        args.release(),
                        args.origin(),
                        args.allow()));
        return new ImageRun.Work(build::build, build::status);
    }

    private static BuildsSpec configured(StepEnvironment host, BuildBaseImageArgs args, BaseSource.Docker source) {
        String prefix = source.file() + ": Dockerfiles are built by a Job in a cluster, and ";
        BuildsSpec configured = host.fleet()
                .builds()
                .orElseThrow(
                        () -> new RefusedException(prefix + "none is configured for that: add 'builds' to the fleet ("
                                + ExternalServices.CONFIG_LOCATION + "; docs/images.md), or write an image.yaml"));
        configured.blockingErrors(args.cluster().isPresent()).ifPresent(problem -> {
            throw new RefusedException(prefix + "the place for it ('builds') " + problem.describe());
        });
        return configured;
    }
}
