package io.jenkins.plugins.greyrelease.step.catalog;

import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Parameter;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What forms call steps and their parameters, and which parameters they show first. All others are advanced. */
public final class StepForms {
    /** Each step: what it does, and the parameters that most people set. */
    private static final Map<String, Form> STEPS = lines(
            """
            buildBaseImage: build a base image: type definition tag release
            buildImage: build an image: app type artifact tag
            harborSync: copy an image to registries: image to
            sonarGate: wait for a quality gate: project branch onFailure
            metricGate: compare two versions by their requests: metric measure onWorse
            logGate: compare two versions by their logs: pattern measure onWorse
            jiraChange: tie to a change ticket: issue require transition comment
            gitlabReport: tell GitLab where a commit runs: project
            manualApproval: wait for an approval: message approvers quorum timeout comment
            canaryBatch: release an app in batches: app image namespace clusters batches onFailure
            blueGreen: release an app all at once, after a check: app image namespace clusters
            trafficShift: divide requests between two versions: weight
            rollback: roll an app back: app namespace clusters to release
            hpaPolicy: write and check an autoscaler: app namespace clusters min max cpu
            pdbGuard: check disruption budgets: app namespace clusters fix
            nodeMaintenance: drain nodes: cluster nodes maxParallel dryRun
            nodeLabels: label nodes by a table: file columns clusters apply
            capacityAdvice: say what apps should request: namespace clusters report apply
            rackSpread: spread apps over racks: namespace clusters label apply
            isolatePod: isolate a pod for analysis: app pod namespace clusters keep
            clusterFailover: move apps to other clusters: from to namespaces back dryRun
            podExec: run a command in pods: app command namespace clusters image
            """,
            ": ",
            text -> new Form(
                    text.substring(0, text.lastIndexOf(": ")),
                    List.of(text.substring(text.lastIndexOf(": ") + 2).split(" "))));

    /** Labels of parameters; one that has another meaning in a step stands there with the step's name. */
    private static final Map<String, String> LABELS = lines("""
            allow=Files that may look like credentials
            app=Application
            apply=Apply the changes
            approved=Statuses that mean yes
            approvers=Approvers
            asUser=User
            apps=Applications
            artifact=Artifact
            back=Return
            bad=Counter for bad requests
            base=Base image
            batches=Batches
            branch=Branch
            capacity=Capacity while versions change
            cluster=Cluster
            clusterLabel=Label of clusters in Prometheus
            clusters=Clusters
            columns=Columns that become labels
            command=Command
            comment=Comment
            commit=Commit
            config=Configuration folder
            configInto=Folder for the configuration in the image
            container=Container
            cpu=CPU target
            created=Created at
            declined=Statuses that mean no
            definition=Definition
            delegates=Delegates
            downCooldown=Cooldown before scaling down
            drainTimeout=Timeout of a drain
            dryRun=Dry run
            emptyDir=Pods with emptyDir volumes
            every=Interval
            failOn=Findings that fail the step
            falseAlarms=False alarms in 100 releases
            fields=Other fields
            file=File
            fix=Create missing budgets
            force=Evict pods without a controller
            from=Clusters to leave
            allowDecrease=Allow a lower share in the last batch
            failOnUnstable=Fail the check if it marks the build as unstable
            gitops=Apps of Argo CD, Flux or Helm
            gracePeriod=Grace period
            hold=Keep the old pods for
            image=Image
            into=Folder for the artifact in the image
            issue=Change ticket
            keep=Time until it ends
            label=Label of the nodes
            labels=Image labels
            manifest=Manifest file
            max=Maximum pods
            maxFailedClusters=Clusters that may fail
            maxOutput=Kilobytes of output
            maxParallel=Clusters at the same time
            maxSeverity=Worst vulnerability allowed
            maxSurge=Max surge
            maxUnavailable=Max unavailable
            measure=Measure for
            memory=Memory target
            message=Question
            metric=What is compared
            metrics=Other metrics
            min=Minimum pods
            minReadySeconds=Min ready seconds
            minRequests=Minimum requests
            namespace=Namespace
            namespaceLabel=Namespace label
            namespaces=Namespaces
            nodes=Nodes
            note=Only note the numbers of pods
            onAbort=On abort
            onFailure=On failure
            onTimeout=On timeout
            onTooFew=On too few requests
            onUnavailable=On missing data
            onWorse=If the new version is worse
            panic=Flood threshold
            partly=Move the others if some cannot go
            patch=Patch of the pod template
            pattern=Pattern of bad lines
            plan=Saved plan
            platforms=Platforms
            pod=Pod
            podLabel=Pod label
            podSelector=Only pods with these labels
            preset=Names of metrics
            progressDeadline=Progress deadline
            project=Project
            pullRequest=Pull request
            quorum=Number of approvals
            readyTimeout=Timeout until nodes are Ready
            reboots=The block reboots the nodes
            registry=Registry
            release=Release it to applications
            reminders=Reminder interval
            requests=Counter for all requests
            report=Files for the report
            require=Required status
            revision=Commit of the source
            separateDuties=Separate duties
            serviceLabel=Service label
            share=Most pods on one rack (percent)
            shrink=If more pods run than the maximum
            signed=Require a signature
            slowerThan=Slower than
            soak=Soak time
            source=Source repository
            spread=Order of the batches
            statusLabel=Status label
            strict=Refuse batches beyond the total
            summary=Summary
            supersede=Supersede a release under way
            tag=Tag
            task=Analysis task
            timeout=Timeout
            to=Version
            tolerance=Tolerance
            traffic=Traffic
            transition=Transition
            transitionFields=Fields of transitions
            type=Application type
            upCooldown=Cooldown before scaling up
            via=Way of copying
            weight=Percentage of requests
            window=Release window
            windowLength=Length of the window
            windowZone=Time zone of the window
            without=Clusters to leave out
            zone=Time zone
            capacityAdvice.apply=Release the new requests of
            capacityAdvice.source=Source of metrics
            clusterFailover.apps=Only these applications
            clusterFailover.hold=Run in both clusters for
            clusterFailover.to=Clusters to go to
            gitlabReport.project=GitLab project
            harborSync.to=Destination registries
            isolatePod.force=Take a pod that is needed
            jiraChange.comment=Comment on the ticket
            jiraChange.project=Jira project
            jiraChange.type=Ticket type
            metricGate.source=Source of metrics
            nodeLabels.force=Accept risks to workloads
            nodeMaintenance.maxParallel=Nodes in one round
            podExec.maxParallel=Pods at the same time
            rackSpread.apply=Application that gets the constraint
            rollback.release=Release to undo
            sonarGate.project=SonarQube project
            """, "=", Function.identity());

    private StepForms() {}

    private record Form(String title, List<String> first) {}

    private static <T> Map<String, T> lines(String text, String separator, Function<String, T> value) {
        return text.lines()
                .map(line -> line.split(separator, 2))
                .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> value.apply(pair[1])));
    }

    /** What the step does, such as {@code release an app in batches}. */
    public static String title(StepSpec spec) {
        return STEPS.get(spec.name()).title();
    }

    /** The label of a parameter's field. */
    public static String label(StepSpec spec, Parameter parameter) {
        String label = LABELS.get(spec.name() + "." + parameter.name());
        return label == null ? LABELS.get(parameter.name()) : label;
    }

    /** The help of a parameter's field: also what counts if it is empty. */
    public static String help(Parameter parameter) {
        if (parameter.required()) {
            return parameter.help() + " Needed, here or as a default of the job.";
        }
        return parameter.otherwise().isEmpty()
                ? parameter.help()
                : parameter.help() + " If it is not given: " + parameter.otherwise() + ".";
    }

    /** Whether most people set it. */
    public static boolean isFirst(StepSpec spec, Parameter parameter) {
        return parameter.required() || STEPS.get(spec.name()).first().contains(parameter.name());
    }
}
