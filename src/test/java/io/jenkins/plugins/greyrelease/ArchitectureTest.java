package io.jenkins.plugins.greyrelease;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static com.tngtech.archunit.library.plantuml.rules.PlantUmlArchCondition.Configuration.consideringOnlyDependenciesInAnyPackage;
import static com.tngtech.archunit.library.plantuml.rules.PlantUmlArchCondition.adhereToPlantUmlDiagram;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.runtime.LiveScheduler;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;

/**
 * Checks the code against the diagram {@code design.puml}, and restricts which classes may use the clock or random
 * numbers.
 */
class ArchitectureTest {
    /** The product's classes, except for the generated API clients. */
    private static final JavaClasses CODE = MainClasses.of("io.jenkins.plugins.greyrelease")
            .that(resideOutsideOfPackages("..harbor.api..", "..jira.api.."));

    @Test
    void dependenciesFollowTheLayerDiagram() {
        classes()
                .should(adhereToPlantUmlDiagram(
                        ArchitectureTest.class.getResource("/design.puml"),
                        consideringOnlyDependenciesInAnyPackage("io.jenkins.plugins.greyrelease..")))
                .check(CODE);
    }

    @Test
    void thePluginDoesNotDependOnTheCommand() {
        DescribedPredicate<JavaClass> inCommand =
                DescribedPredicate.describe("are in src/cli", type -> MainClasses.isInCommand(type.getName()));
        noClasses()
                .that(DescribedPredicate.not(inCommand))
                .should()
                .dependOnClassesThat(inCommand)
                .because("src/cli is not packaged into the plugin")
                .check(CODE);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.jenkins.plugins.greyrelease.(**)")
                .should()
                .beFreeOfCycles()
                .check(CODE);
    }

    @Test
    void onlyStrategiesDependOnWorkloadKinds() {
        noClasses()
                .that()
                .resideInAPackage("..greyrelease.release..")
                .and()
                .resideOutsideOfPackages("..release.workload.deployment..", "..release.workload.inplace..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.fabric8.kubernetes.api.model.apps..")
                .orShould()
                .accessFieldWhere(DescribedPredicate.describe(
                        "it is the Kind of a workload",
                        access -> access.getTargetOwner().isEquivalentTo(Kind.class)
                                && access.getName().matches("DEPLOYMENT|REPLICA_SET|STATEFUL_SET|DAEMON_SET")))
                .check(CODE);
    }

    @Test
    void theEngineReachesStrategiesOnlyThroughTheirInterface() {
        noClasses()
                .that()
                .resideInAPackage("..greyrelease.release..")
                .and()
                .resideOutsideOfPackages(
                        "..release.workload.deployment..",
                        "..release.workload.inplace..",
                        "..release.workload.registry..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("..release.workload.deployment..", "..release.workload.inplace..")
                .check(CODE);
    }

    @Test
    void invariantsShareNoCodeWithTrafficShifting() {
        noClasses()
                .that()
                .resideInAnyPackage("..rehearsal.invariants..", "..simulator.gateway..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "..release.traffic..",
                        "..release.decide..",
                        "..release.preflight..",
                        "..release.workload.deployment..",
                        "..release.workload.inplace..")
                .because("a bug in how the release reads a route must not also affect the check for it")
                .check(CODE);
    }

    @Test
    void timeIsInjected() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(LiveScheduler.class)
                .should()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(LocalDateTime.class, "now")
                .orShould()
                .callMethod(Clock.class, "systemUTC")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(Thread.class, "sleep", long.class)
                .because("a simulation runs the same code in virtual time")
                .check(CODE);
    }

    @Test
    void randomnessIsSeeded() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(RandomIds.class)
                .should()
                .callMethod(UUID.class, "randomUUID")
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .callConstructor(Random.class)
                .orShould()
                .callConstructor(SecureRandom.class)
                .orShould()
                .callMethod(ThreadLocalRandom.class, "current")
                .because("the same seed must give the same run")
                .check(CODE);
    }

    @Test
    void exceptionsHaveAMessageOrCause() {
        DescribedPredicate<JavaCall<?>> hasNoArguments = DescribedPredicate.describe(
                "of an exception without a message or cause",
                call -> call instanceof JavaConstructorCall
                        && call.getTargetOwner().isAssignableTo(Throwable.class)
                        && call.getTarget().getRawParameterTypes().isEmpty()
                        // Exempt IncompatibleClassChangeError, because the compiler generates a call of its constructor
                        // for an exhaustive switch.
                        && !call.getTargetOwner().isEquivalentTo(IncompatibleClassChangeError.class));
        noClasses().should().callConstructorWhere(hasNoArguments).check(CODE);
    }
}
