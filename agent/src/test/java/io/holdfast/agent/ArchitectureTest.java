package io.holdfast.agent;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.holdfast.agent.network.HostNetworks;
import io.holdfast.agent.system.Program;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.DatastoreOrBuilder;
import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

// In a static field the imported classes would stay, and lengthen the collector's pauses in later tests.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchitectureTest {
    private final JavaClasses product = classesBeside(Agent.class);

    private static JavaClasses classesBeside(Class<?> type) {
        return new ClassFileImporter()
                .importUrl(type.getProtectionDomain().getCodeSource().getLocation());
    }

    @Test
    void theLeaseRulesDependOnNothingAndNeverAskAClock() {
        classes()
                .that()
                .resideInAPackage("..agent.rule")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "..agent.rule",
                        "java.lang",
                        "java.lang.runtime",
                        "java.lang.invoke",
                        "java.util",
                        "org.jspecify..")
                .check(product);
        noClasses()
                .that()
                .resideInAPackage("..agent.rule")
                .should()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .check(product);
    }

    @Test
    void theLeaseKeeperNeedsNeitherLibvirtNorGrpc() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "..agent.keeper",
                        "..agent.lease",
                        "..agent.rule",
                        "..agent.system",
                        "..agent.state",
                        "..agent.storage..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("..agent.libvirt", "..agent.link", "..agent.vm..", "..agent.fence", "io.grpc..")
                .check(product);
    }

    /** The button alone misses a guest that still boots, and one that listens only to its guest agent. */
    @Test
    void onlyShutdownRequestsPressesAGuestsPowerButton() {
        noClasses()
                .that()
                .doNotHaveSimpleName("ShutdownRequests")
                .should()
                .callMethod(Hypervisor.class, "shutdown", String.class)
                .check(product);
    }

    /** A host with a new card has no address until then. */
    @Test
    void replacedAdaptersGetTheirNetworksBeforeTheAgentIsMade() {
        assertThat(product.get(AgentMain.class).getCodeUnitCallsFromSelf().stream()
                        .filter(call -> call.getTargetOwner().isEquivalentTo(HostNetworks.class)
                                || call.getTargetOwner().isEquivalentTo(Agent.class))
                        .sorted(Comparator.comparingInt(JavaCall::getLineNumber))
                        .map(JavaCall::getName))
                .containsSubsequence("followReplacedAdapters", "<init>");
    }

    @Test
    void onlyDriversAskForTheKindOfADatastore() {
        noClasses()
                .that()
                .resideOutsideOfPackage("..agent.storage.*")
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "it tells the kind of a datastore",
                        access -> access.getTargetOwner().isAssignableTo(DatastoreOrBuilder.class)
                                && access.getName().matches("getLocationCase|(has|get)(" + kinds() + ").*")))
                .check(product);
    }

    /** As the protocol's accessors spell them, so that a new kind is covered too. */
    private static String kinds() {
        return Stream.of(Datastore.LocationCase.values())
                .map(kind -> "(?i:" + kind.name().replace("_", "") + ")")
                .collect(Collectors.joining("|"));
    }

    @Test
    void onlyOneClassStartsProcesses() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(Program.class)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(ProcessBuilder.class)
                .orShould()
                .accessTargetWhere(DescribedPredicate.describe(
                        "it is Runtime.exec",
                        access -> access.getTargetOwner().isEquivalentTo(Runtime.class)
                                && access.getName().equals("exec")))
                .check(product);
    }

    @Test
    void noPackageHasMoreThanFortyTypes() {
        assertThat(product.stream()
                        .filter(type ->
                                type.isTopLevelClass() && !type.getSimpleName().equals("package-info"))
                        .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting())))
                .allSatisfy((name, types) -> assertThat(types).as(name).isLessThanOrEqualTo(40));
    }

    @Test
    void noPackagesDependOnEachOtherInACircle() {
        slices().matching("io.holdfast.(**)").should().beFreeOfCycles().check(product);
    }

    @Test
    void everyTestClassHasANameThatIsRun() {
        classes()
                .that()
                .containAnyMethodsThat(
                        DescribedPredicate.describe("are tests", method -> method.isAnnotatedWith(Test.class)))
                .should()
                .haveSimpleNameEndingWith("Test")
                .check(classesBeside(ArchitectureTest.class));
    }
}
