package io.jenkins.plugins.greyrelease.release.held;

import io.jenkins.plugins.greyrelease.kube.contract.RealClusters;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Like {@code OnRealClusters}, for tests that also need Helm and kubectl. These tests run in parallel, because each
 * changes only its own namespace.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(
        named = RealClusters.KUBECONFIG,
        matches = ".+",
        disabledReason = "no real clusters are configured. See docs/dev/testbed.md")
@EnabledIfSystemProperty(
        named = RealShop.TOOLS,
        matches = ".+",
        disabledReason = "Helm and kubectl are not configured. Set -Dgrey.tools=$(testbed/tools)")
@ResourceLock(value = "real clusters", mode = ResourceAccessMode.READ)
@Execution(ExecutionMode.CONCURRENT)
@interface WithRealTools {}
