package io.jenkins.plugins.greyrelease.pipeline.spi;

/**
 * A position in a Groovy source.
 *
 * @param file the name of the source in messages
 * @param line starts at 1; 0 if unknown
 * @param column starts at 1; 0 if unknown
 */
public record Position(String file, int line, int column) {

    public static final Position UNKNOWN = new Position("Jenkinsfile", 0, 0);

    /** {@code file:line:column}, without the parts that are unknown. */
    @Override
    public String toString() {
        return line == 0 ? file : column == 0 ? file + ":" + line : file + ":" + line + ":" + column;
    }
}
