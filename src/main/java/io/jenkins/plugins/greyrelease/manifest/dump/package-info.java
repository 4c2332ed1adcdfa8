/**
 * Generates the {@code preStop} hook of {@code dumpOnFailure}, and adds it to a pod template.
 *
 * <p>Invariants of the hook, which {@code RandomHooksTest} checks with real shells:
 *
 * <ol>
 *   <li>A container leaves a dump only if its health check fails. A check that cannot run does not count as failed.
 *   <li>The check and the dump together end within the time limit, even if either of them hangs.
 *   <li>The files of a container never exceed {@link io.jenkins.plugins.greyrelease.manifest.dump.DumpLimits#bytes},
 *       whatever the dump command prints and however often the container restarts.
 *   <li>The container's own hook then runs exactly once, with its arguments, output and exit code unchanged.
 * </ol>
 *
 * <p>Invariants of the template, which {@code RandomDumpEditsTest} checks:
 *
 * <ol>
 *   <li>The time limit is at most half of what the container's own hook leaves of the shortest grace period.
 *   <li>The limits of all containers add up to about half of the volume's {@code sizeLimit}, and at most a quarter of
 *       the pod's ephemeral-storage limit. The kubelet evicts a pod that exceeds either of them.
 *   <li>The result depends only on the original template and the latest settings of each container. Repeating an edit
 *       changes nothing, hooks are never nested, and no cluster gets the hook or the probe of another cluster.
 *   <li>Only the hook, the volume, its mount, one variable and one annotation change. Removal restores the original.
 * </ol>
 */
package io.jenkins.plugins.greyrelease.manifest.dump;
