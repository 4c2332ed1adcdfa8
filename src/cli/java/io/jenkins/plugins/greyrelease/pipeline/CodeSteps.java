package io.jenkins.plugins.greyrelease.pipeline;

import io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec;
import io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec.Type;
import io.jenkins.plugins.greyrelease.pipeline.spi.Position;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepFailure;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepHandler;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepRegistry;
import java.util.Map;
import java.util.Optional;

/** The steps that load more code: {@code load} and {@code library}. */
final class CodeSteps {

    private CodeSteps() {}

    static StepRegistry addTo(StepRegistry steps, PipelineEngine engine) {
        return steps.with(new Load(engine), new Library(engine), new LibraryResource(engine));
    }

    /** {@code load 'file.groovy'}: runs the file and returns its result. */
    private record Load(PipelineEngine engine) implements StepHandler {

        @Override
        public CallSpec spec() {
            return CallSpec.step("load").sole("path", Type.STRING).needsNode().flow();
        }

        @Override
        public void start(StepContext context, Map<String, Object> args, StepBody none) {
            String path = String.valueOf(args.get("path"));
            Optional<String> text = context.build().workspace().read(context.path(path));
            if (text.isEmpty() && context.build().mayHaveMoreFiles()) {
                context.log(
                        "assumed: " + path
                                + " exists. The file is not available locally, and calls to the methods that it defines are skipped");
                context.answer(path);
                context.succeed(engine.names().object(path.replaceAll(".*/|\\.groovy$", "")));
                return;
            }
            if (text.isEmpty()) {
                throw new StepFailure("load: file '" + path + "' does not exist in the workspace");
            }
            StepBody body = new CodeBody(
                    engine.script(engine.compiler().compile(text.get(), path))::run, new Position(path, 0, 0));
            context.run(body, context.scope(), "", result -> {
                if (result.failure().isPresent()) {
                    context.fail(result.failure().get());
                } else {
                    context.succeed(result.value());
                }
            });
        }
    }

    /** {@code library 'name@version'}: ignores the version and loads the library from its local directory. */
    private record Library(PipelineEngine engine) implements StepHandler {

        @Override
        public CallSpec spec() {
            return CallSpec.step("library")
                    .sole("identifier", Type.STRING)
                    .optional("changelog", Type.BOOLEAN)
                    .optional("retriever", Type.ANY)
                    .flow();
        }

        @Override
        public void start(StepContext context, Map<String, Object> args, StepBody none) {
            String identifier = String.valueOf(args.get("identifier"));
            engine.libraries().load(identifier);
            String name = Libraries.name(identifier);
            if (engine.libraries().missing().contains(name)) {
                context.log(Libraries.advice(name));
                context.answer(identifier);
            }
            context.succeed(engine.libraries().classes(name));
        }
    }

    /** {@code libraryResource 'path'}: reads a text file from a shared library. */
    private record LibraryResource(PipelineEngine engine) implements StepHandler {

        @Override
        public CallSpec spec() {
            return CallSpec.step("libraryResource")
                    .sole("resource", Type.STRING)
                    .optional("encoding", Type.STRING)
                    .flow();
        }

        @Override
        public void start(StepContext context, Map<String, Object> args, StepBody none) {
            String path = String.valueOf(args.get("resource"));
            Optional<String> text = engine.libraries().resource(path);
            if (text.isEmpty() && engine.libraries().missing().isEmpty()) {
                throw new StepFailure("resources/" + path + " does not exist in any loaded shared library");
            }
            context.succeed(text.orElseGet(() -> context.answer(path).output()));
        }
    }
}
