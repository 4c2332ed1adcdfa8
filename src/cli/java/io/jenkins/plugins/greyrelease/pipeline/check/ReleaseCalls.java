package io.jenkins.plugins.greyrelease.pipeline.check;

import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.capacity.CapacityAdviceArgs;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.dump.DumpOnFailureArgs;
import io.jenkins.plugins.greyrelease.step.node.RackSpreadArgs;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.codehaus.groovy.ast.ClassCodeVisitorSupport;
import org.codehaus.groovy.ast.ClassNode;
import org.codehaus.groovy.ast.expr.MapExpression;
import org.codehaus.groovy.ast.expr.MethodCallExpression;
import org.codehaus.groovy.ast.expr.PropertyExpression;
import org.codehaus.groovy.ast.expr.VariableExpression;
import org.codehaus.groovy.classgen.GeneratorContext;
import org.codehaus.groovy.control.CompilePhase;
import org.codehaus.groovy.control.SourceUnit;
import org.codehaus.groovy.control.customizers.CompilationCustomizer;

/**
 * Searches a pipeline's source code for calls to the steps that release an app. The result includes calls that the run
 * never reaches.
 */
public final class ReleaseCalls {
    private final Map<String, Source> sources = new TreeMap<>();

    /**
     * The arguments of a call. An argument is empty if it is computed at run time, in which case it could have any
     * value.
     */
    private record Call(Optional<String> namespace, Optional<String> app) {

        boolean mayRelease(String otherNamespace, String otherApp) {
            return namespace.map(otherNamespace::equals).orElse(true)
                    && app.map(otherApp::equals).orElse(true);
        }
    }

    /**
     * Returns a compiler customizer that collects the calls in each source file. The customizer must run before a
     * Declarative Pipeline is translated.
     *
     * @param shown maps the compiler's name of a source to its path
     */
    public CompilationCustomizer collector(UnaryOperator<String> shown) {
        return new CompilationCustomizer(CompilePhase.CONVERSION) {
            @Override
            public void call(SourceUnit unit, GeneratorContext context, ClassNode type) {
                sources.computeIfAbsent(shown.apply(unit.getName()), path -> new Source(unit))
                        .visitClass(type);
            }
        };
    }

    /**
     * Whether any collected call might release this app. A call inside a global variable of a shared library counts
     * only if the pipeline uses that variable.
     *
     * @param globals the names of the libraries' global variables
     */
    public boolean mayRelease(String namespace, String app, Set<String> globals) {
        Map<String, Source> unused = new TreeMap<>();
        Deque<Source> used = new ArrayDeque<>();
        sources.forEach((path, source) -> globals.stream()
                .filter(name -> path.endsWith("/vars/" + name + ".groovy"))
                .findFirst()
                .ifPresentOrElse(name -> unused.put(name, source), () -> used.add(source)));
        while (!used.isEmpty()) {
            Source source = used.remove();
            if (source.calls.stream().anyMatch(call -> call.mayRelease(namespace, app))) {
                return true;
            }
            source.names.stream().map(unused::remove).filter(Objects::nonNull).forEach(used::add);
        }
        return false;
    }

    /** Collects the calls to release steps in one source file, and all names that the file uses. */
    private static final class Source extends ClassCodeVisitorSupport {
        private final SourceUnit unit;
        private final List<Call> calls = new ArrayList<>();
        private final Set<String> names = new TreeSet<>();

        Source(SourceUnit unit) {
            this.unit = unit;
        }

        @Override
        protected SourceUnit getSourceUnit() {
            return unit;
        }

        @Override
        public void visitMethodCallExpression(MethodCallExpression call) {
            String name = call.getMethodAsString();
            if (name != null) {
                names.add(name);
                StepCatalog.named(name).ifPresent(step -> collect(step, call));
            }
            super.visitMethodCallExpression(call);
        }

        @Override
        public void visitVariableExpression(VariableExpression variable) {
            names.add(variable.getName());
            super.visitVariableExpression(variable);
        }

        @Override
        public void visitPropertyExpression(PropertyExpression property) {
            names.add(property.getProperty().getText());
            super.visitPropertyExpression(property);
        }

        private void collect(StepSpec step, MethodCallExpression call) {
            if (ReleaseRequest.isNew(step) || step == DumpOnFailureArgs.SPEC) {
                calls.add(new Call(namespace(call), literal(call, "app").map(app -> AppName.of(app)
                        .name())));
            } else if (step == CapacityAdviceArgs.SPEC || step == RackSpreadArgs.SPEC) {
                // These steps release the app that their 'apply' argument specifies. The argument can include a
                // namespace.
                SyntaxTrees.named(call, "apply")
                        .map(app -> SyntaxTrees.text(app).map(name -> name.substring(name.indexOf('/') + 1)))
                        .ifPresent(app -> calls.add(new Call(Optional.empty(), app)));
            }
        }

        private static Optional<String> namespace(MethodCallExpression call) {
            boolean allNamed = SyntaxTrees.plainArguments(call).stream()
                    .allMatch(argument -> argument instanceof MapExpression map
                            && map.getMapEntryExpressions().stream()
                                    .allMatch(entry -> SyntaxTrees.text(entry.getKeyExpression())
                                            .isPresent()));
            return allNamed && SyntaxTrees.named(call, "namespace").isEmpty()
                    ? Optional.of("default")
                    : literal(call, "namespace");
        }

        private static Optional<String> literal(MethodCallExpression call, String name) {
            return SyntaxTrees.named(call, name).flatMap(SyntaxTrees::text);
        }
    }
}
