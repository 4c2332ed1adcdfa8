package io.jenkins.plugins.greyrelease.deploy;

import io.jenkins.plugins.greyrelease.runtime.Machine;
import java.io.IOException;
import java.util.Map;

/** The machine and the workspace in which a {@link ProgramRun} takes place. The methods block. */
public interface ProgramHost {

    /** @param variables the additions to the step's environment */
    Machine machine(Map<String, String> variables);

    /** Creates a temporary directory that only its owner can read, and returns the absolute path. */
    String createDirectory() throws IOException, InterruptedException;

    /** Writes a file in UTF-8, and creates missing parent directories. */
    void write(String path, String text) throws IOException, InterruptedException;

    /** Deletes a directory with its content, if it exists. */
    void delete(String directory) throws IOException, InterruptedException;
}
