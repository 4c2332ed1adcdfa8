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

/** Steps on the files of the workspace; what they write stays in memory. */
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
                SimpleStep.of(step("readTrusted").sole("path", Type.STRING).flow(), (context, args) -> ofRepository(
                                context, args.text("path", ""))
                        .orElseGet(() -> context.answer(args.text("path", "")).output())),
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

    /** Which agent a Jenkins would choose nobody knows; it is taken for one with a shell. */
    private static Object isUnix(StepContext context) {
        return files(context).isReal()
                ? File.separatorChar == '/'
                : Objects.requireNonNullElse(context.answer("").value(), true);
    }

    static Workspace files(StepContext context) {
        return context.build().workspace();
    }

    private static String path(StepContext context, CallArguments args, String parameter) {
        return Workspace.resolve(context.scope().directory(), args.text(parameter, ""));
    }

    /**
     * A file's text, or the failure that Jenkins would report. A file that a command may have made is answered, or
     * assumed to be empty.
     */
    static String read(StepContext context, String file) {
        WrittenFile written = new WrittenFile(context, file);
        if (files(context).exists(Workspace.resolve(context.scope().directory(), file))) {
            Optional<String> text = written.read();
            if (text.isPresent()) {
                return text.get();
            }
        }
        if (!files(context).isReal() && CredentialSteps.isPlaceholder(file)) {
            return file;
        }
        if (!context.build().mayHaveMoreFiles()) {
            throw new StepFailure("there is no file '" + file + "' in the workspace"
                    + " (a rehearsal runs no command that could have made it)");
        }
        context.log("assumed: " + context.build().makerOfFiles() + " the file '" + file + "'");
        StepAnswer answer = context.answer(file);
        if (written.hasWriter()) {
            written.assume(answer.assumed() ? "it is empty" : "its content is that of " + answer.source());
        }
        return answer.output();
    }

    /**
     * Fails where no file is there that a pattern of Ant fits, and none can be; where one may be, that is told.
     *
     * @param failure what Jenkins says then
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
        String what = pattern.contains("*") ? " files for '" : " the file '";
        context.log("assumed: " + context.build().makerOfFiles() + what + pattern + "'");
    }

    /** A file as it stands in the repository, whatever the build has done since; empty if that is not at hand. */
    static Optional<String> ofRepository(StepContext context, String file) {
        Optional<String> text = files(context).read(Workspace.resolve("", file));
        if (text.isEmpty() && files(context).isWhole()) {
            throw new StepFailure("there is no file '" + file + "' in the repository");
        }
        if (text.isEmpty()) {
            context.log("assumed: the repository has the file '" + file + "'");
        }
        return text;
    }

    /** A file that is not there may have been made by a command: an answer says so, or the command names it. */
    private static Object exists(StepContext context, CallArguments args) {
        String file = args.text("file", "");
        if (files(context).exists(path(context, args, "file"))) {
            return true;
        }
        if (!context.build().mayHaveMoreFiles()) {
            return false;
        }
        boolean made = context.build().mayHaveMade(file);
        return Objects.requireNonNullElse(context.answer(file).value(), made);
    }

    /** Files by a pattern of Ant. Where none is there but one may have been made, there is one. */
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
            String made = pattern.split(",")[0].strip().replace("**/", "").replace("*", "assumed");
            context.log("assumed: " + context.build().makerOfFiles() + " " + made);
            files(context).write(Workspace.resolve(directory, made), "");
            found.add(made);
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
