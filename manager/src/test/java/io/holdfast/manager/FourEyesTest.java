package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.BuiltCommandLine.Said;
import io.holdfast.manager.RestClient.Answer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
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
            POST /volumes/kept-disk0/actions/delete-snapshots | {'snapshots': ['before']}
            POST /vms/kept/snapshots/before/actions/revert |
            POST /volumes | {'datastore': 'shared', 'replaces': {'vm': 'kept', 'disk': 'disk0', 'discardMemory': true}}
            POST /volumes/kept-disk0/actions/move | {'datastore': 'shared', 'discardMemory': true}
            POST /datastores/shared/actions/evacuate | {'to': 'other', 'discardMemory': true}
            POST /vms/kept/actions/change-cluster | {'cluster': 'other', 'discardMemory': true}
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
        done(first, "PATCH /clusters/default", "{'antiSpoofing': {'business': true}}");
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
    void anEncryptionThatErasesAnOlderCopyTakesTwo() {
        vm("moved");
        assertThat(ask(first, "POST /vms/moved/actions/encrypt", null).code()).isNotEqualTo(WAITS);

        done(root, "POST /volumes", "{'datastore': 'shared', 'replaces': {'vm': 'moved', 'disk': 'disk0'}}");
        await().until(() -> root.get("/volumes/moved-disk0-old").status() == 200);

        assertThat(ask(first, "POST /vms/moved/actions/encrypt", null).code()).isEqualTo(WAITS);
    }

    @Test
    void keysOfATpmLeaveOnceAndForTheFirstPersonWhenASecondHasApproved() throws Exception {
        vm("desk");
        String export = "GET /vms/desk/ova/content?withTpm=true";
        JsonNode approval = held(export, null);
        assertThat(approval.at("/text/en").asText()).contains("with the keys in its TPM");
        String cookie =
                ask(first, export, null).headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(new String(Base64.getDecoder().decode(cookie.split("[=;]", -1)[1]), StandardCharsets.UTF_8))
                .as("what the console shows after its link")
                .contains("it takes two people", "Download it again when", "请再次下载");

        Said agreed =
                type(secondToken, "approval approve " + approval.path("id").asText());
        assertThat(agreed.code()).as("%s", agreed).isZero();
        Said saved = type(firstToken, "vm export desk " + home.resolve("desk.ova") + " --with-tpm");
        assertThat(saved.code()).as("%s", saved).isZero();
        await().until(() -> root.get("/audit")
                .items()
                .findValuesAsText("en")
                .contains("li.na exported desk as an OVA, with the keys in its TPM, with the consent of wang"));

        assertThat(ask(first, export, null).code()).isEqualTo(WAITS);
        Said plain = type(firstToken, "vm export desk " + home.resolve("plain.ova"));
        assertThat(plain.code()).as("%s", plain).isZero();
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
        assertThat(waits.err()).contains("Nothing was done yet", "delete the VM gone with its disks");
        assertThat(type(secondToken, "vm delete gone").code())
                .as("that is another request")
                .isEqualTo(4);
        Said agreed = type(secondToken, "vm delete gone --disks");
        assertThat(agreed.code()).as("%s", agreed).isZero();
        assertThat(root.get("/volumes/gone-disk0").status()).isEqualTo(404);
    }

    /** Sends a request that must wait, and returns its entry in the second person's list. */
    private static JsonNode held(String request, @Nullable String body) {
        Answer answer = ask(first, request, body);
        assertThat(answer.code()).isEqualTo(WAITS);
        String detail = answer.body().path("detail").asText();
        return second.get("/approvals")
                .items()
                .valueStream()
                .filter(each -> detail.contains(each.path("id").asText()))
                .findFirst()
                .orElseThrow();
    }

    private static Answer approve(RestClient who, JsonNode approval, @Nullable String body) {
        return ask(who, "POST /approvals/" + approval.path("id").asText() + "/actions/approve", body);
    }

    @Test
    void secondPersonReadsTheRequestAndApprovesItAndTheAuditNamesBoth() throws Exception {
        vm("read");
        String id = root.get("/vms/read").body().path("id").asText();
        JsonNode approval = held("DELETE /vms/" + id + "?disks=true", null);
        assertThat(approval.at("/text/zh").asText()).startsWith("li.na 申请").contains("read");
        assertThat(root.get("/alarms").items().findValuesAsText("id"))
                .anyMatch(alarm -> alarm.endsWith(approval.path("alarm").asText()));
        assertThat(type(secondToken, "approval list").out())
                .contains("li.na asks to delete the VM read with its disks");
        assertThat(approve(first, approval, null).code()).isEqualTo("approval-own");
        assertThat(approve(root, approval, null).code()).isEqualTo("root-alone");

        Said agreed =
                type(secondToken, "approval approve " + approval.path("id").asText());

        assertThat(agreed.code()).as("%s", agreed).isZero();
        assertThat(root.get("/volumes/read-disk0").status()).isEqualTo(404);
        assertThat(approve(second, approval, null).code()).isEqualTo("approval-unknown");
        assertThat(root.get("/audit?object=read").items().findValuesAsText("en"))
                .contains(
                        "li.na asked for approval to delete the VM read with its disks",
                        "wang deleted the VM read with its disks, approving the request of li.na");
    }

    @Test
    void approvalShowsWhatChangesAndCarriesOutExactlyThat() {
        done(
                first,
                "PUT /backup-policies/read",
                "{'repository': 'nas', 'tag': 'none', 'keepLast': 30, 'keepYearly': 7}");
        String fewer = "{'repository': 'nas', 'tag': 'none', 'keepLast': 6}";
        assertThat(first.putNew("/backup-policies/read", fewer).code()).isEqualTo("name-taken");
        JsonNode approval = held("PUT /backup-policies/read", fewer);
        assertThat(approval.path("settings").findValuesAsText("en"))
                .containsExactly("latest backups kept: 30 → 6", "yearly backups kept: 7 → 0");
        assertThat(approve(second, approval, null).body().path("keepLast").asInt())
                .isEqualTo(6);

        JsonNode bmc = held(
                "PATCH /hosts/host2",
                "{'bmc': {'address': '10.0.9.8', 'username': 'admin', 'password': 'top-secret'}}");
        assertThat(bmc.path("settings").findValuesAsText("en")).contains("BMC address: 10.0.9.8", "BMC password: …");
    }

    @Test
    void approvalIsForWhatWasSeenAndNeedsTheRole() throws Exception {
        vm("seen");
        vm("unseen");
        JsonNode plain = held("DELETE /vms/seen", null);
        JsonNode changed = held("DELETE /vms/seen?keepFirmware=true", null);
        assertThat(approve(second, plain, null).code()).isEqualTo("approval-unknown");
        assertThat(ask(second, "DELETE /vms/seen?keepFirmware=false", null).code())
                .isEqualTo(WAITS);
        for (String role : List.of("viewer", "operator@default/other")) {
            String name = role.substring(0, 6);
            String token = ask(root, "POST /tokens", "{'name': '" + name + "', 'roles': ['" + role + "']}")
                    .body()
                    .path("token")
                    .asText();
            try (RestClient other = new RestClient(root.manager.restPort(), token)) {
                assertThat(other.get("/approvals").items().findValuesAsText("mayReject"))
                        .doesNotContain("true");
                assertThat(ask(other, "DELETE /approvals/" + changed.path("id").asText(), null)
                                .status())
                        .isEqualTo(role.equals("viewer") ? 403 : 404);
            }
        }
        done(root, "POST /accounts", "{'name': 'zhao', 'roles': ['operator'], 'password': 'correct horse battery'}");
        String cookie = ask(root, "POST /session", "{'name': 'zhao', 'password': 'correct horse battery'}")
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow();
        try (RestClient operator = new RestClient(root.manager.restPort(), cookie.split("[=;]", -1)[1])) {
            assertThat(approve(operator, held("DELETE /hosts/host2", null), null)
                            .code())
                    .isEqualTo("role-missing");
        }
        done(first, "PATCH /vms/seen", "{'name': 'renamed'}");
        done(first, "PATCH /vms/unseen", "{'name': 'seen'}");
        assertThat(approve(second, changed, null).code()).isEqualTo("approval-outdated");
        assertThat(type(secondToken, "approval reject " + changed.path("id").asText())
                        .code())
                .isZero();
        assertThat(approve(second, changed, null).code()).isEqualTo("approval-unknown");
        assertThat(root.get("/vms/seen").status()).isEqualTo(200);
    }

    @Test
    void yesOfAPersonWhoIsSwitchedOffCountsNoMore() {
        vm("left");
        try (RestClient leaver = new RestClient(root.manager.restPort(), RolesTest.sessionOf(root, "leaver"))) {
            assertThat(ask(leaver, "DELETE /vms/left", null).code()).isEqualTo(WAITS);
        }
        done(root, "PATCH /accounts/leaver", "{'enabled': false}");
        assertThat(second.get("/approvals").body().toString()).doesNotContain("leaver");
        assertThat(ask(second, "DELETE /vms/left", null).code()).isEqualTo(WAITS);
    }

    @Test
    void secondPersonTypesTheRecoveryKeyAgain() throws Exception {
        JsonNode made = ask(first, "POST /encryption/recovery-key", null).body();
        String key = made.path("recoveryKey").asText();
        JsonNode approval = held("PUT /encryption/recovery-key", "{'recoveryKey': '" + key + "'}");
        assertThat(approval.toString()).contains(made.path("id").asText()).doesNotContain(key);
        String other = ask(second, "POST /encryption/recovery-key", null)
                .body()
                .path("recoveryKey")
                .asText();
        assertThat(approve(second, approval, null).code()).isEqualTo("field-required");
        assertThat(approve(second, approval, "{'recoveryKey': '" + other + "'}").code())
                .isEqualTo("approval-other-key");

        Path file = Files.writeString(home.resolve("saved-key"), key.toLowerCase(Locale.ROOT));
        Said agreed =
                type(secondToken, "approval approve " + approval.path("id").asText() + " --file " + file);

        assertThat(agreed.code()).as("%s", agreed).isZero();
        assertThat(root.get("/encryption").body().path("recoveryKeyId")).isEqualTo(made.path("id"));
    }

    @Test
    void secondPersonMayAlsoTypeTheSameCommand() throws Exception {
        vm("planned");
        done(first, "PUT /vms/planned/snapshot-plan", "{'everyMinutes': 1440, 'keep': 7}");
        done(first, "PUT /backup-policies/typed", "{'repository': 'nas', 'tag': 'none', 'keepLast': 30}");
        held("PUT /vms/planned/snapshot-plan", "{'everyMinutes': 120, 'keep': 2}");
        held(
                "PUT /backup-policies/typed",
                "{'repository': 'nas', 'tag': 'none', 'keepLast': 30, 'everyHours': 2, 'timeZone': 'Asia/Shanghai'}");
        held("POST /clusters/default/actions/release-brake", "{}");
        held(
                "POST /hosts/host1/confirm-isolation",
                "{'host': 'host1', 'reason': 'both feeds pulled', 'operator': 'Li'}");
        for (String command : List.of(
                "snapshot plan planned --hours 2 --keep 2",
                "vm-backup-policy set typed --every-hours 2 --time-zone Asia/Shanghai",
                "cluster release-brake default",
                "host confirm-isolation host1 --confirm host1 --reason 'both feeds pulled'")) {
            Said said = type(secondToken, command);
            assertThat(said.err()).as(command).doesNotContain("two people");
            assertThat(said.code()).as("%s: %s", command, said).isEqualTo(command.contains("isolation") ? 4 : 0);
        }
    }
}
