package io.jenkins.plugins.greyrelease.yaml;

/** Thrown when a text is neither valid YAML nor valid JSON, or exceeds the size limits. */
public final class YamlException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int document;
    private final int line;
    private final int column;

    YamlException(int document, int line, int column, String problem) {
        super(problem);
        this.document = document;
        this.line = line;
        this.column = column;
    }

    /** The number of the document in its file, from 1. */
    public int document() {
        return document;
    }

    /** The line number, from 1. */
    public int line() {
        return line;
    }

    /** The column number, from 1. */
    public int column() {
        return column;
    }
}
