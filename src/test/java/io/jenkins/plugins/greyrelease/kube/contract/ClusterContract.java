package io.jenkins.plugins.greyrelease.kube.contract;

/**
 * Tests the cluster behaviour that releases rely on. Simulated and real clusters must both pass these tests.
 *
 * <p>Network and server failures are not covered.
 */
abstract class ClusterContract
        implements WriteContract,
                PodContract,
                DeletionContract,
                BudgetContract,
                WatchContract,
                HpaPolicyContract,
                JobContract,
                StatefulSetContract,
                DaemonSetContract {}
