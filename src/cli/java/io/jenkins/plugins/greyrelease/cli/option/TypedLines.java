package io.jenkins.plugins.greyrelease.cli.option;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Lines that a person types as answers, one question after the other. A line that does not answer its question lets it
 * be asked again. At a terminal, what was typed before a question answers nothing.
 *
 * <p>Threads: asked from any. One daemon thread reads while somebody is asked; answers are given on it.
 */
public final class TypedLines {
    private final BufferedReader in;
    private final Forgetting forgetting;
    private final Queue<Asked<?>> waiting = new ArrayDeque<>();
    /** The question that was shown last, and still waits for its line. */
    private Asked<?> shown;
    /** Whether there is a thread, and whether it waits for a line. */
    private boolean reading;

    private boolean listening;

    /** Throws away what was typed and not read yet. */
    interface Forgetting {
        void forget() throws IOException;
    }

    private record Asked<T>(Runnable put, Function<String, Optional<T>> read, CompletableFuture<Optional<T>> answer) {

        /** Whether the line answers it; null: no more input. */
        boolean take(String line) {
            Optional<T> found = line == null ? Optional.empty() : read.apply(line);
            if (line != null && found.isEmpty()) {
                return false;
            }
            answer.complete(found);
            return true;
        }
    }

    private TypedLines(BufferedReader in, Forgetting forgetting) {
        this.in = in;
        this.forgetting = forgetting;
    }

    /** Typed by a person: what is there before a question is none of its answers. */
    static TypedLines typed(InputStream in, Forgetting ahead) {
        BufferedReader reader = reader(in);
        return new TypedLines(reader, () -> {
            ahead.forget();
            while (reader.ready()) {
                reader.read();
            }
        });
    }

    /** From a terminal, if it is one; what a script hands in is there from the beginning, a line for each question. */
    public static TypedLines of(InputStream in) {
        return in == System.in && Consoles.attended()
                ? typed(new TerminalInput(in), TypedAhead::forget)
                : new TypedLines(reader(in), () -> {});
    }

    private static BufferedReader reader(InputStream in) {
        return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    /**
     * Asks.
     *
     * @param put shows the question, each time that it is asked
     * @param read what a line means; empty: it is no answer
     * @return the answer; empty: there is no more input. It fails with an {@link IOException} if nothing can be read;
     *     cancelling it withdraws the question
     */
    public <T> CompletableFuture<Optional<T>> ask(Runnable put, Function<String, Optional<T>> read) {
        Asked<T> asked = new Asked<>(put, read, new CompletableFuture<>());
        synchronized (this) {
            waiting.add(asked);
            if (!reading) {
                reading = true;
                Thread thread = new Thread(this::read, "grey-release-terminal");
                thread.setDaemon(true);
                thread.start();
            }
            show();
        }
        asked.answer().whenComplete((answer, failure) -> {
            if (asked.answer().isCancelled()) {
                takenBack(asked);
            }
        });
        return asked.answer();
    }

    private synchronized void takenBack(Asked<?> asked) {
        waiting.remove(asked);
        show();
    }

    /** The first question, if its turn has come and it was not shown yet. */
    private synchronized void show() {
        if (listening && waiting.peek() != shown) {
            shown = waiting.peek();
            if (shown != null) {
                shown.put().run();
            }
        }
    }

    private void read() {
        while (asked()) {
            try {
                forgetting.forget();
                listen(true);
                String line = in.readLine();
                Asked<?> first = listen(false);
                if (first != null && first.take(line)) {
                    answered(first);
                }
            } catch (IOException e) {
                Asked<?> first = listen(false);
                if (first != null) {
                    first.answer().completeExceptionally(e);
                    answered(first);
                }
            }
        }
    }

    private synchronized boolean asked() {
        reading = !waiting.isEmpty();
        return reading;
    }

    /** The question that the next line answers, or that this one did; null: it was withdrawn. */
    private synchronized Asked<?> listen(boolean now) {
        listening = now;
        shown = null;
        show();
        return waiting.peek();
    }

    private synchronized void answered(Asked<?> asked) {
        waiting.remove(asked);
    }
}
