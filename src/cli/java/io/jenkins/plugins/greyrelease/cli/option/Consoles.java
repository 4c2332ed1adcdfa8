package io.jenkins.plugins.greyrelease.cli.option;

import java.io.Console;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;

/** Whether somebody sits at a terminal, and how big it is. */
public final class Consoles {
    /** Narrower ones would have hardly a word in each line. */
    private static final int NARROWEST = 20;

    private static final int USUAL = 80;
    /** What the parser needs. */
    private static final int LEAST_FOR_HELP = 55;

    private static final int MOST_FOR_HELP = 100;

    private Consoles() {}

    /** Lines and columns of a terminal. */
    public record Size(int rows, int columns) {
        /** Where nothing limits them: a file, or another command. */
        public static final Size UNLIMITED = new Size(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** The size to write for now; {@code $COLUMNS} says another width, also without a terminal. */
    public static Size size() {
        Size terminal = attended() ? asked() : Size.UNLIMITED;
        String columns = System.getenv().getOrDefault("COLUMNS", "");
        int width = columns.matches("[1-9]\\d{1,4}") ? Integer.parseInt(columns) : terminal.columns();
        return new Size(terminal.rows(), Math.max(NARROWEST, width));
    }

    /** Columns for help: as many as there are, as far as lines stay easy to read. */
    public static int helpWidth() {
        int columns = size().columns();
        return columns == Size.UNLIMITED.columns() ? USUAL : Math.max(LEAST_FOR_HELP, Math.min(columns, MOST_FOR_HELP));
    }

    private static Size asked() {
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String[] said = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                    .strip()
                    .split(" ");
            boolean known = said.length == 2 && !said[0].equals("0") && !said[1].equals("0");
            return known ? new Size(Integer.parseInt(said[0]), Integer.parseInt(said[1])) : Size.UNLIMITED;
        } catch (IOException e) {
            // there is no such command, as on Windows: lines are as long as they are
            return Size.UNLIMITED;
        }
    }

    /**
     * Whether both input and output belong to a terminal. Java 22 to 24 have a console without one as well, and tell
     * them apart by a method that Java 17 lacks.
     */
    public static boolean attended() {
        Console console = System.console();
        if (console == null) {
            return false;
        }
        try {
            return (boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (NoSuchMethodException e) {
            // before Java 22 there is a console only where there is a terminal
            return true;
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("cannot find out whether there is a terminal", e);
        }
    }
}
