package io.jenkins.plugins.greyrelease.pipeline.steps;

import static io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec.step;

import io.jenkins.plugins.greyrelease.pipeline.spi.AssumedValue;
import io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec.Type;
import io.jenkins.plugins.greyrelease.pipeline.spi.CommandFiles;
import io.jenkins.plugins.greyrelease.pipeline.spi.GlobPattern;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepAnswer;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepFailure;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepHandler;
import io.jenkins.plugins.greyrelease.pipeline.spi.Workspace;
import io.jenkins.plugins.greyrelease.pipeline.spi.WrittenFile;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** The steps that access workspace files. In a rehearsal, their writes stay in memory. */
final class FileSteps {

    private FileSteps() {}

    static List<StepHandler> all() {
        return List.of(
                new SimpleStep(
                        step("dir")
                                .sole("path", Type.STRING)
                                .withBlock()
                                .needsNode()
                                .flow(),
                        (context, args) -> Bodies.once(
                                context, args.body(), context.scope().in(path(context, args, "path")))),
                SimpleStep.of(step("deleteDir").needsNode().flow(), FileSteps::deleteDir),
                SimpleStep.of(step("cleanWs").anyParameters().needsNode().flow(), FileSteps::deleteDir),
                SimpleStep.of(
                        step("pwd").optional("tmp", Type.BOOLEAN).needsNode().flow(), FileSteps::workingDirectory),
                SimpleStep.of(
                        step("readFile")
                                .sole("file", Type.STRING)
                                .optional("encoding", Type.STRING)
                                .needsNode()
                                .flow(),
                        (context, args) -> read(context, args.text("file", ""))),
                SimpleStep.of(
                        step("readTrusted").sole("path", Type.STRING).flow(),
                        (context, args) -> readFromRepository(context, args.text("path", ""))
                                .orElseGet(() ->
                                        context.answer(args.text("path", "")).output())),
                SimpleStep.of(
                        step("writeFile")
                                .required("file", Type.STRING)
                                .required("text", Type.STRING)
                                .optional("encoding", Type.STRING)
                                .needsNode()
                                .flow(),
                        FileSteps::write),
                SimpleStep.of(
                        step("fileExists").sole("file", Type.STRING).needsNode().flow(), FileSteps::exists),
                SimpleStep.of(
                        step("findFiles")
                                .soleOptional("glob", Type.STRING)
                                .optional("excludes", Type.STRING)
                                .needsNode()
                                .flow(),
                        FileSteps::find),
                SimpleStep.of(step("isUnix").needsNode().flow(), (context, args) -> isUnix(context)));
    }

    /** A rehearsal cannot know which agent Jenkins would choose, so it assumes a Unix agent. */
    private static Object isUnix(StepContext context) {
        return files(context).isReal()
                ? File.separatorChar == '/'
                : Objects.requireNonNullElse(context.answer("").value(), true);
    }

    static Workspace files(StepContext context) {
        return context.build().workspace();
    }

    private static String path(StepContext context, CallArguments args, String parameter) {
        return context.path(args.text(parameter, ""));
    }

    /**
     * Returns a file's text, or throws the failure that Jenkins would report. If the file is missing but a skipped
     * command might have created it, the content comes from rehearsal.yaml or is assumed to be empty.
     */
    static String read(StepContext context, String file) {
        WrittenFile written = new WrittenFile(context, file);
        if (files(context).exists(context.path(file))) {
            Optional<String> text = written.read();
            if (text.isPresent()) {
                return text.get();
            }
        }
        if (!files(context).isReal() && CredentialSteps.isPlaceholder(file)) {
            return file;
        }
        if (!context.build().mayHaveMoreFiles()) {
            throw new StepFailure(
                    "file '" + file
                            + "' does not exist in the workspace. A rehearsal does not run commands, so files that they would create are missing");
        }
        context.log("assumed: " + context.build().makerOfFiles() + " the file '" + file + "'");
        StepAnswer answer = context.answer(file);
        if (written.hasWriter()) {
            written.assume(
                    answer.assumed()
                            ? "The file is treated as empty"
                            : "The file content is taken from " + answer.source());
        }
        return answer.output();
    }

    /**
     * Checks that a file matches the Ant pattern, and fails otherwise. If a matching file could exist in a real build,
     * this method does not fail. It assumes that the file exists, and logs the assumption.
     *
     * @param failure Jenkins' error message
     */
    static void require(StepContext context, String pattern, String excludes, String failure) {
        Predicate<String> excluded = GlobPattern.ofAnt(excludes);
        if (files(context).isReal()
                || files(context).find(context.scope().directory(), pattern).stream()
                        .anyMatch(excluded.negate())) {
            return;
        }
        if (!context.build().mayHaveMoreFiles()) {
            throw new StepFailure(failure);
        }
        String what = pattern.contains("*") ? " files that match '" : " the file '";
        context.log("assumed: " + context.build().makerOfFiles() + what + pattern + "'");
    }

    /**
     * Reads a file relative to the repository root instead of the current directory. Returns empty if the file is
     * missing and the workspace has only part of the repository.
     */
    static Optional<String> readFromRepository(StepContext context, String file) {
        Optional<String> text = files(context).read(Workspace.resolve("", file));
        if (text.isEmpty() && files(context).isWhole()) {
            throw new StepFailure("file '" + file + "' does not exist in the repository");
        }
        if (text.isEmpty()) {
            context.log("assumed: the repository contains the file '" + file + "'");
        }
        return text;
    }

    /**
     * Runs {@code fileExists}. A missing file counts as existing if rehearsal.yaml says so, or if a skipped command
     * mentions the file.
     */
    private static Object exists(StepContext context, CallArguments args) {
        String file = args.text("file", "");
        if (files(context).exists(path(context, args, "file"))) {
            return true;
        }
        if (!context.build().mayHaveMoreFiles()) {
            return false;
        }
        boolean assumed = context.build().mayHaveMade(file);
        return Objects.requireNonNullElse(context.answer(file).value(), assumed);
    }

    /**
     * Finds files by Ant pattern. If no file matches but a skipped command might have created a matching file, returns
     * one placeholder file.
     */
    private static Object find(StepContext context, CallArguments args) {
        String directory = context.scope().directory();
        String pattern = args.text("glob", "**");
        Predicate<String> excluded = GlobPattern.ofAnt(args.text("excludes", ""));
        List<String> found = new ArrayList<>(files(context).find(directory, pattern));
        found.removeIf(excluded);
        if (found.isEmpty() && context.build().mayHaveMoreFiles()) {
            Object given = context.answer(pattern).value();
            if (given != null) {
                return given;
            }
            String assumed = pattern.split(",")[0].strip().replace("**/", "").replace("*", "assumed");
            context.log("assumed: " + context.build().makerOfFiles() + " " + assumed);
            files(context).write(Workspace.resolve(directory, assumed), "");
            found.add(assumed);
        }
        return found.stream()
                .map(path -> AssumedValue.of(
                        path,
                        Map.of(
                                "path",
                                path,
                                "name",
                                path.substring(path.lastIndexOf('/') + 1),
                                "directory",
                                false,
                                "length",
                                1,
                                "lastModified",
                                0)))
                .toList();
    }

    private static Object write(StepContext context, CallArguments args) {
        files(context).write(path(context, args, "file"), args.text("text", ""));
        CommandFiles.of(context).replaced(path(context, args, "file"));
        return null;
    }

    private static Object deleteDir(StepContext context, CallArguments args) {
        files(context).delete(context.scope().directory());
        return null;
    }

    private static Object workingDirectory(StepContext context, CallArguments args) {
        String directory = context.scope().directory();
        String root = files(context).root() + (args.flag("tmp", false) ? "@tmp" : "");
        return directory.isEmpty() ? root : root + "/" + directory;
    }
}
