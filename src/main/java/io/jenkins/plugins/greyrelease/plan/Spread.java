package io.jenkins.plugins.greyrelease.plan;

/** The ways to distribute batches over clusters. */
public enum Spread {
    /** One cluster after another, each with all batches. */
    SEQUENCE,
    /** Each batch is split over all clusters in proportion to their size. */
    EVEN,
    /** Batches count pods of the whole fleet and fill the clusters in order. */
    FILL
}
