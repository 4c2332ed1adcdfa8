package hudson.model;

import java.io.File;

/** A fake job that has only a name and a root directory. */
public final class JobDouble extends Job<JobDouble, RunDouble> {
    private final String name;
    private final File directory;

    public JobDouble(String name, File directory) {
        super(null, name);
        this.name = name;
        this.directory = directory;
    }

    public String name() {
        return name;
    }

    @Override
    public File getRootDir() {
        return directory;
    }
}
