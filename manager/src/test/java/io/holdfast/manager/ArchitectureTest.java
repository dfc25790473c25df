package io.holdfast.manager;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

// In a static field the imported classes would stay, and lengthen the collector's pauses in later tests.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchitectureTest {
    /** Without the table classes, which jOOQ generates. */
    private final JavaClasses product = new ClassFileImporter()
            .withImportOption(location -> !location.contains("/manager/schema/"))
            .importUrl(Manager.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void noPackagesDependOnEachOtherInACircle() {
        slices().matching("io.holdfast.(**)").should().beFreeOfCycles().check(product);
    }

    private static final String ROOT = "io.holdfast.manager.";
    /** From the bottom up. */
    private static final List<String> AREAS = List.of(
            "frame",
            "management",
            "storage",
            "infrastructure",
            "network",
            "availability",
            "compute",
            "monitoring",
            "protection",
            "interchange",
            "security");
    /** The frame calls these, so they count as part of it. */
    private static final Set<String> WITH_FRAME =
            Set.of("security.access", "security.audit", "security.keys", "security.pki");

    private static String packageBelowRoot(JavaClass type) {
        return type.getPackageName().substring(ROOT.length());
    }

    private static int levelOf(JavaClass type) {
        String name = packageBelowRoot(type);
        int level = WITH_FRAME.contains(name) ? 0 : AREAS.indexOf(name.replaceFirst("\\..*", ""));
        assertThat(level).as("the area of " + name).isNotNegative();
        return level;
    }

    private static boolean isBelowRoot(JavaClass type) {
        return type.getPackageName().startsWith(ROOT) && !type.getPackageName().startsWith(ROOT + "schema");
    }

    @Test
    void anAreaUsesOnlyTheAreasBelowIt() {
        Set<String> upwards = new TreeSet<>();
        for (JavaClass type :
                product.stream().filter(ArchitectureTest::isBelowRoot).toList()) {
            int level = levelOf(type);
            type.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                    .filter(used -> isBelowRoot(used) && levelOf(used) > level)
                    .forEach(used -> upwards.add(packageBelowRoot(type) + " -> " + packageBelowRoot(used)));
        }
        assertThat(upwards).isEmpty();
    }

    private static final Set<String> FRAME = Set.of("work", "leadership", "link", "engine", "store");
    private static final Pattern OWN_THREAD_OR_CLOCK =
            Pattern.compile("java\\.lang\\.Thread\\.(<init>|ofVirtual|ofPlatform|startVirtualThread)\\(.*"
                    + "|java\\.util\\.(Timer|concurrent\\.(Executors|ThreadPoolExecutor))\\..*"
                    + "|java\\.util\\.concurrent\\.CompletableFuture\\.(delayedExecutor|runAsync|supplyAsync)\\(.*"
                    + "|java\\.time\\.(Clock|InstantSource)\\.system.*|java\\.util\\.Date\\.<init>\\(\\)"
                    + "|java\\.lang\\.System\\.(nanoTime|currentTimeMillis)\\(\\)|java\\.time\\.\\w+\\.now\\(\\)");

    @Test
    void featuresTakeThreadsAndTimeFromTheFrame() {
        assertThat(product.stream()
                        .filter(each -> each.getPackageName().startsWith(ROOT)
                                && !FRAME.contains(each.getPackageName().replace(ROOT + "frame.", "")))
                        .filter(each -> each.getAccessesFromSelf().stream()
                                .anyMatch(access -> OWN_THREAD_OR_CLOCK
                                        .matcher(access.getTarget().getFullName())
                                        .matches()))
                        .map(each -> each.getName().replaceAll(".*\\.|\\$.*", ""))
                        .distinct()
                        .sorted())
                .isEmpty();
    }

    private static final Pattern OWN_SLEEP = Pattern.compile("java\\.lang\\.Thread\\.sleep\\(.*"
            + "|java\\.util\\.concurrent\\.TimeUnit\\.(sleep|timedWait|timedJoin)\\(.*"
            + "|java\\.util\\.concurrent\\.locks\\.LockSupport\\.park(Nanos|Until)\\(.*"
            + "|.*\\.wait\\(long.*");

    /** Those that are named wait for the database, a BMC, the supervisor, the network or a training run. */
    @Test
    void nothingSleepsButOnTheManagersClock() {
        assertThat(product.stream()
                        .filter(each -> each.getAccessesFromSelf().stream()
                                .anyMatch(access -> OWN_SLEEP
                                        .matcher(access.getTarget().getFullName())
                                        .matches()))
                        .map(each -> each.getName().replaceAll(".*\\.|\\$.*", ""))
                        .distinct())
                .as("Wait with Workers.sleep, so that tests can advance the time")
                .containsExactlyInAnyOrder(
                        "ManagerClock",
                        "Budget",
                        "ClusterLoop",
                        "DatabaseCopy",
                        "HostSessions",
                        "SupervisorWatch",
                        "TrainingRun");
    }

    /** They write other JSON: stored records, the stakes of an approval, messages to other products. */
    private static final String OTHER_JSON =
            ".*\\.(store\\..+|AuditTrail|SiteBackups|VmDefinition|OwnSettings|Stakes|Chat|Letter|CloudInit)";
    /** They write what many answers share, such as `items` and `taskId`; and the warning of a start. */
    private static final String SHARED_FIELDS = ".*\\.(Answers|Page|Tasks|VmRoutes)";

    @Test
    void answersOfTheApiAreWrittenByTheirTypes() {
        noClasses()
                .that()
                .haveNameNotMatching(OTHER_JSON)
                .and()
                .haveNameNotMatching(SHARED_FIELDS)
                .should()
                .accessTargetWhere(describe(
                        "a field by its name",
                        access -> access.getTargetOwner().isEquivalentTo(ObjectNode.class)
                                && access.getName().matches("put.*|set|with(Array|Object).*")))
                .check(product);
    }

    /** What puts the manager together. Everything else belongs into one of the packages below. */
    @Test
    void theRootPackageHasAtMostEightTypes() {
        assertThat(product.stream()
                        .filter(each -> each.getPackageName().equals("io.holdfast.manager") && each.isTopLevelClass())
                        .map(JavaClass::getSimpleName)
                        .filter(name -> !name.equals("package-info")))
                .isNotEmpty()
                .hasSizeLessThanOrEqualTo(8);
    }
}
