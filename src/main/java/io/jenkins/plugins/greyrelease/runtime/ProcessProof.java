package io.jenkins.plugins.greyrelease.runtime;

/** Lets one process prove that another has exited. A process that has no such proof must wait instead. */
public interface ProcessProof {

    /** Proves nothing. */
    ProcessProof NONE = new ProcessProof() {
        @Override
        public String mark() {
            return "";
        }

        @Override
        public boolean ended(String mark) {
            return false;
        }
    };

    /** The token that this process publishes for other processes, or an empty string if its exit cannot be proven. */
    String mark();

    /** Whether the process that published this mark has definitely exited. */
    boolean ended(String mark);
}
