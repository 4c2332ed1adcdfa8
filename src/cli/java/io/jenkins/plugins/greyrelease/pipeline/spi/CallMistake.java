package io.jenkins.plugins.greyrelease.pipeline.spi;

/**
 * A mistake in a call that Jenkins finds when it gets there, and not before the run: what ran until then has run, and
 * {@code post} follows.
 */
public interface CallMistake {

    /** There is no such step; in Jenkins too, {@code catch (Exception e)} does not catch this. */
    final class NoStep extends Error implements CallMistake {
        public NoStep(String message) {
            super(message);
        }
    }

    /** The step cannot take the arguments. */
    final class BadArguments extends IllegalArgumentException implements CallMistake {
        public BadArguments(String message) {
            super(message);
        }
    }
}
