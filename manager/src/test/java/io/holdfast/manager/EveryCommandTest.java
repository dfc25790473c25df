package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.sun.net.httpserver.HttpServer;
import io.holdfast.manager.ScopedPeople.Person;
import io.holdfast.manager.security.keys.PlayedKeyServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nothing ships untried: every command of the command line is typed at a whole manager, in both languages, as text and
 * with {@code --json}. What the commands have printed is in {@code target/typed-*.txt} afterwards.
 */
class EveryCommandTest {
    private static final String LAB = "lab/src/main/java/io/holdfast/lab/";
    private static final String LAB_TESTS = "lab/src/test/java/io/holdfast/lab/";

    /**
     * @param runs how a story of {@code .ci/stories.txt} comes to type the file
     * @param file a page whose blocks {@code lab installation} types, or a class of the lab
     * @param words by which that file types the command
     */
    private record Story(String runs, String file, String words) {}

    private static final String DEBIAN_13 = "InstallationTest#*Debian13*";
    private static final String DEBIAN_12 = "InstallationTest#*Debian12*";
    private static final String CEPH = "installation --then docs/guides/ceph.md";
    private static final String NODES = "lab run nodes";

    /** Commands that change a server or need a pair. */
    private static final Map<String, Story> TYPED_IN_THE_LAB = Map.ofEntries(
            Map.entry(
                    "selftest", new Story("lab run selftest", LAB + "everyday/SelftestStory.java", "selftest --json")),
            Map.entry("setup", new Story(DEBIAN_12, "docs/guides/installing.md", "install.sh setup --yes")),
            Map.entry("join", new Story(DEBIAN_12, "docs/guides/installing.md", "install.sh join 10.")),
            Map.entry("upgrade", new Story(DEBIAN_12, LAB + "installation/Installation.java", "holdfast upgrade /")),
            Map.entry(
                    "backup schedule",
                    new Story(DEBIAN_12, "docs/guides/restore-manager.md", "\nholdfast backup schedule /")),
            Map.entry("backup key", new Story(DEBIAN_12, "docs/guides/restore-manager.md", "\nholdfast backup key")),
            Map.entry(
                    "backup create",
                    new Story(DEBIAN_12, "docs/guides/restore-manager.md", "\nholdfast backup create")),
            Map.entry(
                    "backup restore",
                    new Story(DEBIAN_12, "docs/guides/restore-manager.md", "\nholdfast backup restore /")),
            Map.entry("datastore create", new Story(CEPH, "docs/guides/ceph.md", "\nholdfast datastore create ceph")),
            Map.entry("datastore expand", new Story(CEPH, LAB + "installation/InstalledCeph.java", "change(\"expand ")),
            Map.entry(
                    "datastore replace",
                    new Story("lab run ceph-life", LAB + "setups/CephLifeStory.java", "datastore replace")),
            Map.entry(
                    "cluster sync-time",
                    new Story("lab run offline", LAB + "setups/OfflineStory.java", "cluster sync-time")),
            Map.entry(
                    "datastore rotate-keys",
                    new Story("lab run ceph-keys", LAB + "setups/CephKeysStory.java", "datastore rotate-keys")),
            Map.entry("datastore shrink", new Story(CEPH, LAB + "installation/InstalledCeph.java", "change(\"shrink ")),
            Map.entry("ha enable", new Story("HaEnableTest", LAB_TESTS + "HaEnableTest.java", "\"ha\", \"enable\"")),
            Map.entry("ha disable", new Story("HaEnableTest", LAB_TESTS + "HaEnableTest.java", "\"ha\", \"disable\"")),
            Map.entry(
                    "ha upgrade",
                    new Story("InstalledPairTest", LAB_TESTS + "InstalledPairTest.java", "\"ha\", \"upgrade\"")),
            Map.entry(
                    "ha switch-over",
                    new Story(DEBIAN_13, LAB + "installation/Installation.java", "holdfast ha switch-over")),
            Map.entry("ha add-node", new Story(NODES, LAB + "management/NodesStory.java", "\"ha add-node ")),
            Map.entry("ha remove-node", new Story(NODES, LAB + "management/NodesStory.java", "\"ha remove-node ")),
            Map.entry("arbiter enable", new Story(NODES, LAB + "management/NodesStory.java", "\"arbiter enable ")),
            Map.entry("arbiter disable", new Story(NODES, LAB + "management/NodesStory.java", "\"arbiter disable")),
            Map.entry(
                    "arbiter status",
                    new Story("HaEnableTest", LAB_TESTS + "HaEnableTest.java", "\"arbiter\", \"status\"")),
            Map.entry("spare add", new Story(NODES, LAB + "management/NodesStory.java", "\"spare add ")));

    @SuppressWarnings("NullAway.Init")
    private static BuiltCommandLine commandLine;

    @TempDir
    Path folder;

    @BeforeAll
    static void load() throws IOException {
        commandLine = new BuiltCommandLine();
    }

    @AfterAll
    static void unload() throws IOException {
        commandLine.close();
    }

    private static Trials dailyWork() {
        Trials trials = new Trials();
        VmTrials.add(trials);
        AccessTrials.add(trials);
        ClusterTrials.add(trials);
        AccessTrials.certificates(trials);
        return trials;
    }

    @Test
    void everyCommandHasATrial() throws Exception {
        List<String> commands = commandLine.commands();
        Set<String> tried = new HashSet<>(TYPED_IN_THE_LAB.keySet());
        // These need a waiting request, so FourEyesTest types them.
        tried.addAll(List.of("approval approve", "approval reject"));
        Stream.of(dailyWork(), VmTrials.fromVsphere(), SiteCommandsTest.trials())
                .flatMap(trials -> trials.lines().stream())
                .forEach(line -> commands.stream()
                        .filter(command -> (line + " ").startsWith(command + " "))
                        .max(Comparator.comparingInt(String::length))
                        .ifPresent(tried::add));

        assertThat(commands).contains("vm list", "import", "import vm").containsAll(TYPED_IN_THE_LAB.keySet());
        assertThat(commands.stream().filter(command -> !tried.contains(command)))
                .as("""
                        Commands that no test types. Add a line such as
                            trials.type("snapshot list web", "a word that it prints");
                        to VmTrials, AccessTrials or ClusterTrials, at a place where there is something to show.
                        A command that changes a server is typed in a story of the lab: name it in TYPED_IN_THE_LAB.
                        """)
                .isEmpty();
    }

    @Test
    void theStoriesOfTheLabHaveTheirCommandsAndAreListed() throws IOException {
        String stories = Files.readString(Path.of("../.ci/stories.txt"));
        assertThat(stories.replaceAll("(?m)^#.*", ""))
                .contains(TYPED_IN_THE_LAB.values().stream().map(Story::runs).toList());
        assertThat(TYPED_IN_THE_LAB)
                .allSatisfy((command, story) -> assertThat(Path.of("..", story.file()))
                        .content(StandardCharsets.UTF_8)
                        .contains(story.words()));
    }

    @Test
    void dailyWorkIsTyped() throws Exception {
        withServers(values -> typeInEveryForm("daily", dailyWork(), values));
    }

    @Test
    void dailyWorkGetsASecondPerson() throws Exception {
        withServers(values -> typeWithFourEyes(commandLine, folder, "daily", dailyWork(), values));
    }

    /** Whatever root may not do alone, two administrators can do with the same command. */
    static void typeWithFourEyes(
            BuiltCommandLine commandLine, Path folder, String story, Trials trials, Map<String, String> values)
            throws Exception {
        Path transcript = Path.of("target/typed-" + story + "-four-eyes.txt");
        try (Typist typist = new Typist(commandLine, folder.resolve("four-eyes"), "en", true, true, transcript)) {
            typist.values.putAll(values);
            typist.take(trials);
            assertThat(typist.approved).isPositive();
        }
    }

    @Test
    void dailyWorkKeepsToScopedRoles() throws Exception {
        withServers(values -> {
            Path transcript = Path.of("target/typed-daily-scoped.txt");
            try (Typist typist = new Typist(commandLine, folder.resolve("scoped"), "en", true, false, transcript)) {
                ScopedPeople people = new ScopedPeople(typist);
                typist.scoped = people;
                typist.values.putAll(values);
                assertAll(
                        () -> typist.take(dailyWork()),
                        () -> assertThat(people.faults).isEmpty(),
                        () -> assertThat(people.haveChanged)
                                .containsExactly(
                                        Person.CLUSTER_FENCER,
                                        Person.TAG_OPERATOR,
                                        Person.FOLDER_OPERATOR,
                                        Person.CLUSTER_OPERATOR,
                                        Person.CLUSTER_ADMINISTRATOR));
            }
        });
    }

    private interface Typing {
        void with(Map<String, String> values) throws Exception;
    }

    private void withServers(Typing typing) throws Exception {
        HttpServer web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        web.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        web.start();
        GreenMail mail = new GreenMail(new ServerSetup(0, "127.0.0.1", "smtp").dynamicPort());
        mail.start();
        try (RealDirectory directory = new RealDirectory(folder.resolve("ldap"));
                PlayedKeyServer kmip = new PlayedKeyServer(folder);
                OpenIdProvider provider = new OpenIdProvider()) {
            typing.with(Map.of(
                    "web",
                    "http://127.0.0.1:" + web.getAddress().getPort(),
                    "smtp",
                    "127.0.0.1:" + mail.getSmtp().getPort(),
                    "ldap",
                    "ldaps://localhost:" + directory.tlsPort,
                    "pem",
                    folder.resolve("ldap").toString(),
                    "kmip",
                    kmip.address(),
                    "kmipca",
                    kmip.ca().toString(),
                    "kmipclient",
                    kmip.certificate().toString(),
                    "kmipkey",
                    kmip.key().toString(),
                    "issuer",
                    provider.issuer()));
        } finally {
            web.stop(0);
            mail.stop();
        }
    }

    @Test
    void theImportFromVsphereIsTyped() throws Exception {
        try (VsphereSimulator vsphere = new VsphereSimulator()) {
            vsphere.source("poweredOff");
            typeInEveryForm(
                    "vsphere",
                    VmTrials.fromVsphere(),
                    Map.of("vcenter", vsphere.address, "thumbprint", vsphere.thumbprint));
        }
    }

    private void typeInEveryForm(String story, Trials trials, Map<String, String> values) {
        typeInEveryForm(commandLine, folder, story, trials, values);
    }

    /** Side by side, each with a manager of its own: most of the time goes by in waiting for hosts. */
    static void typeInEveryForm(
            BuiltCommandLine commandLine, Path folder, String story, Trials trials, Map<String, String> values) {
        List<Executable> ends = new ArrayList<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (String language : List.of("en", "zh")) {
                for (String form : List.of("text", "json")) {
                    String name = String.join("-", story, language, form);
                    Path transcript = Path.of("target/typed-" + name + ".txt");
                    Future<?> typing = threads.submit(() -> {
                        try (Typist typist = new Typist(
                                commandLine, folder.resolve(name), language, form.equals("json"), false, transcript)) {
                            typist.values.putAll(values);
                            typist.take(trials);
                        }
                        return name;
                    });
                    ends.add(typing::get);
                }
            }
        }
        assertAll(ends);
    }
}
