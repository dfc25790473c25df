package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.manager.BuiltCommandLine.Said;
import io.holdfast.manager.RestClient.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With {@code four-eyes=on}, nobody destroys data or weakens a proof alone. */
class FourEyesTest {
    private static final String WAITS = "second-person";
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");
    private static final TwinAgents AGENTS = new TwinAgents();

    private static TestManager root;
    private static RestClient first;
    private static RestClient second;
    private static BuiltCommandLine commandLine;
    private static Path home;
    private static String firstToken;
    private static String secondToken;

    @BeforeAll
    static void begin(@TempDir Path directory) throws Exception {
        home = directory;
        root = TestManager.startWithFourEyes(directory, AGENTS);
        SmallCluster.build(root, AGENTS, new TestManager.Panel(), 2, 0);
        firstToken = RolesTest.sessionOf(root, "li.na");
        secondToken = RolesTest.sessionOf(root, "wang");
        first = new RestClient(root.manager.restPort(), firstToken);
        second = new RestClient(root.manager.restPort(), secondToken);
        commandLine = new BuiltCommandLine();
        done(
                root,
                "PUT /backup-repositories/nas",
                "{'location': '/mnt/nas', 'appendOnly': true, 'password': '" + TwinRepository.PASSWORD + "'}");
        done(root, "PUT /backup-policies/kept", "{'repository': 'nas', 'tag': 'none', 'keepLast': 30, 'keepDaily': 0}");
        vm("kept");
        done(root, "POST /vms/kept/snapshots", "{'name': 'before'}");
        await().until(() -> root.get("/vms/kept/snapshots")
                .items()
                .path(0)
                .path("stage")
                .asText()
                .equals("ready"));
        done(root, "PUT /vms/kept/snapshot-plan", "{'everyMinutes': 1440, 'keep': 7}");
    }

    @AfterAll
    static void end() throws Exception {
        commandLine.close();
        first.close();
        second.close();
        root.close();
        AGENTS.close();
    }

    private static Answer ask(RestClient who, String request, @Nullable String body) {
        String[] words = request.split(" ");
        return who.send(words[0], words[1], body == null ? null : body.replace('\'', '"'));
    }

    private static void done(RestClient who, String request, @Nullable String body) {
        Answer answer = ask(who, request, body);
        assertThat(answer.status()).as("%s: %s", request, answer.body()).isLessThan(300);
    }

    private static void vm(String name) {
        done(
                root,
                "POST /vms",
                "{'name': '" + name
                        + "', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}");
    }

    private static Said type(String token, String line) throws Exception {
        return commandLine.run(
                AGENTS.clock,
                Map.of(
                        "HOME",
                        home.toString(),
                        "HOLDFAST_TOKEN",
                        token,
                        "HOLDFAST_SERVER",
                        "http://127.0.0.1:" + root.manager.restPort()),
                WORD.matcher(line)
                        .results()
                        .map(word -> word.group(word.group(1) == null ? 0 : 1))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            DELETE /vms/kept |
            DELETE /volumes/kept-disk0 |
            DELETE /vms/kept/snapshots/before |
            POST /vms/kept/snapshots/before/actions/revert |
            PUT /vms/kept/snapshot-plan | {'everyMinutes': 1440, 'keep': 6}
            PUT /vms/kept/snapshot-plan | {'everyMinutes': 15, 'keep': 7}
            PUT /backup-policies/kept | {'repository': 'nas', 'tag': 'none', 'keepLast': 30, 'keepDaily': 0, 'everyHours': 1}
            PUT /backup-policies/kept | {'repository': 'nas', 'tag': 'none', 'keepLast': 30, 'keepDaily': 0, 'start': '02:00'}
            PUT /backup-repositories/nas | {'location': '/mnt/nas', 'password': 'top-secret'}
            PUT /backup-repositories/nas | {'location': '/mnt/other', 'appendOnly': true, 'password': 'top-secret'}
            DELETE /backup-repositories/nas |
            POST /clusters | {'name': 'bold', 'acceptWithoutWatchdog': true}
            PATCH /clusters/default | {'acceptWithoutWatchdog': true}
            PATCH /clusters/default | {'brake': {'sharePercent': 100}}
            PATCH /clusters/default | {'brake': {'minimumHosts': 200}}
            PATCH /clusters/default | {'brake': {'windowMillis': 1000}}
            PATCH /clusters/default | {'lease': {'profile': 'custom', 'renewMillis': 500, 'lossMillis': 3000, 'killMillis': 500, 'watchdogMillis': 3000, 'inFlightMillis': 0, 'expiryMillis': 60000}}
            PATCH /datastores/shared | {'inFlightMillis': 0}
            PATCH /datastores/shared | {'sharedPath': {'path': '/srv/new'}}
            POST /datastores/shared/actions/forget | {'confirm': 'shared'}
            POST /datastore-imports | {'name': 'old', 'ceph': {'key': 'top-secret'}, 'formerHostsOff': true}
            PATCH /hosts/host1 | {'address': '10.0.0.99'}
            PATCH /hosts/host1 | {'bmc': {'address': '10.0.9.9', 'username': 'admin', 'password': 'top-secret'}}
            """)
    void onePersonWaits(String request, @Nullable String body) {
        assertThat(ask(first, request, body).code()).isEqualTo(WAITS);
        assertThat(root.get("/alarms").body().toString()).doesNotContain("top-secret");
    }

    @Test
    void whatKeepsAsMuchOrMoreTakesOnePerson() {
        done(
                first,
                "PATCH /clusters/default",
                "{'startsPerHost': 3, 'acceptWithoutWatchdog': false, 'brake': {'windowMillis': 90000}}");
        done(first, "PATCH /hosts/host2", "{'rack': 'r1'}");
        done(first, "PUT /backup-policies/more", "{'repository': 'nas', 'tag': 'none'}");
        done(
                first,
                "PUT /backup-policies/more",
                "{'repository': 'nas', 'tag': 'none', 'everyHours': 1, 'keepYearly': 1}");
        done(first, "POST /volumes", "{'datastore': 'shared', 'name': 'half', 'sizeBytes': 512, 'upload': true}");
        done(first, "DELETE /volumes/half", null);
        assertThat(ask(first, "DELETE /vms/nothing", null).status()).isEqualTo(404);
    }

    @Test
    void bothMustSendTheSameBody() {
        String adopt = "POST /clusters/default/actions/adopt";
        String off = "{'cluster': 'default', 'poweredOff': [%s]}";
        assertThat(ask(first, adopt, off.formatted("'host1'")).code()).isEqualTo(WAITS);
        assertThat(ask(second, adopt, off.formatted("'host1', 'host2'")).code()).isEqualTo(WAITS);
        assertThat(ask(first, adopt, off.formatted("'host2', 'host1'")).code()).startsWith("reject-");

        done(first, "POST /clusters", "{'name': 'east'}");
        String east = "PATCH /clusters/east";
        assertThat(ask(first, east, "{'brake': {'sharePercent': 40, 'minimumHosts': 3}}")
                        .code())
                .isEqualTo(WAITS);
        assertThat(ask(second, east, "{'brake': {'sharePercent': 90, 'minimumHosts': 3}}")
                        .code())
                .isEqualTo(WAITS);
        done(second, east, "{'brake':{'minimumHosts':3,'sharePercent':40}}");
    }

    @Test
    void yesIsForTheThingAndNotForItsName() {
        vm("one");
        vm("other");
        assertThat(ask(first, "DELETE /vms/one", null).code()).isEqualTo(WAITS);
        done(second, "PATCH /vms/one", "{'name': 'former'}");
        done(second, "PATCH /vms/other", "{'name': 'one'}");
        assertThat(ask(second, "DELETE /vms/one", null).code()).isEqualTo(WAITS);
        done(second, "DELETE /vms/former", null);
    }

    @Test
    void refusalLeavesTheFirstYes() {
        vm("owner");
        assertThat(ask(first, "DELETE /volumes/owner-disk0", null).code()).isEqualTo(WAITS);
        assertThat(ask(second, "DELETE /volumes/owner-disk0", null).code()).isEqualTo("reject-volume-used");
        ask(first, "DELETE /vms/owner", null);
        done(second, "DELETE /vms/owner", null);
        done(second, "DELETE /volumes/owner-disk0", null);
    }

    @Test
    void twoCommandsDeleteAVmWithItsDisks() throws Exception {
        vm("gone");
        Said waits = type(firstToken, "vm delete gone --disks");
        assertThat(waits.code()).as("%s", waits).isEqualTo(4);
        assertThat(waits.err()).contains("Nothing was done yet", "holdfast vm delete gone --disks");
        assertThat(type(secondToken, "vm delete gone").code())
                .as("that is another request")
                .isEqualTo(4);
        Said agreed = type(secondToken, "vm delete gone --disks");
        assertThat(agreed.code()).as("%s", agreed).isZero();
        assertThat(root.get("/volumes/gone-disk0").status()).isEqualTo(404);
    }

    @Test
    void secondPersonTypesWhatTheAlarmShows() throws Exception {
        vm("planned");
        done(first, "PUT /vms/planned/snapshot-plan", "{'everyMinutes': 1440, 'keep': 7}");
        done(first, "PUT /backup-policies/typed", "{'repository': 'nas', 'tag': 'none', 'keepLast': 30}");
        List<Answer> waiting = List.of(
                ask(first, "PUT /vms/planned/snapshot-plan", "{'everyMinutes': 120, 'keep': 2}"),
                ask(
                        first,
                        "PUT /backup-policies/typed",
                        "{'repository': 'nas', 'tag': 'none', 'keepLast': 30, 'everyHours': 2, 'timeZone': 'Asia/Shanghai', 'bytesPerSecond': 2097152}"),
                ask(first, "POST /clusters/default/actions/release-brake", "{}"),
                ask(
                        first,
                        "POST /hosts/host1/confirm-isolation",
                        "{'host': 'host1', 'reason': 'both feeds pulled', 'operator': 'Li'}"));
        for (Answer answer : waiting) {
            assertThat(answer.code()).isEqualTo(WAITS);
            String command = answer.body().path("detail").asText().split("\"")[1];
            assertThat(root.get("/alarms").body().toString()).contains(command);
            Said said = type(secondToken, command.substring("holdfast ".length()));
            assertThat(said.err()).as(command).doesNotContain("two people");
            assertThat(said.code()).as("%s: %s", command, said).isEqualTo(command.contains("isolation") ? 4 : 0);
        }
    }
}
