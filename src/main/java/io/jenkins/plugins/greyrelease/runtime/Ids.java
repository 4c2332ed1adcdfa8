package io.jenkins.plugins.greyrelease.runtime;

/** A source of random identifiers. Simulations inject a seeded implementation. */
public interface Ids {

    /**
     * Returns a new identifier of lower-case letters and digits that starts with a letter, suitable as the suffix of a
     * Kubernetes name.
     *
     * @param length the number of characters, 4 to 32
     */
    String next(int length);
}
