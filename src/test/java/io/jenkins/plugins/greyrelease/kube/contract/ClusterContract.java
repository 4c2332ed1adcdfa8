package io.jenkins.plugins.greyrelease.kube.contract;

/**
 * The behaviours that releases rely on, which every cluster implementation must have, simulated or real.
 *
 * <p>It does not cover network or server failures.
 */
abstract class ClusterContract
        implements WriteContract,
                PodContract,
                DeletionContract,
                BudgetContract,
                WatchContract,
                HpaPolicyContract,
                JobContract {}
