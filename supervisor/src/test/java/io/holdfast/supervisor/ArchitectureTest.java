package io.holdfast.supervisor;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

// In a static field the imported classes would stay, and lengthen the collector's pauses in later tests.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchitectureTest {
    private final JavaClasses product = new ClassFileImporter()
            .importUrl(
                    SupervisorMain.class.getProtectionDomain().getCodeSource().getLocation());

    /** The decisions, and the making of configuration files, stay functions: no clock, thread, random, file or log. */
    @Test
    void decisionsTouchNothingOutside() {
        noClasses()
                .that()
                .resideInAPackage("io.holdfast.supervisor.rule")
                .or()
                .haveNameMatching("io\\.holdfast\\.supervisor\\.node\\.(TemplateRenderer|NodePlan)(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.io..",
                        "java.nio..",
                        "java.net..",
                        "java.util.concurrent..",
                        "org.slf4j..",
                        "java.lang.foreign..")
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.Random")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .check(product);
    }

    @Test
    void noPackagesDependOnEachOtherInACircle() {
        slices().matching("io.holdfast.(**)").should().beFreeOfCycles().check(product);
    }
}
