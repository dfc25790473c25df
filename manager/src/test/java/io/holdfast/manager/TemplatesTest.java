package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.GuestFacts;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.UsageSample;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

/** Templates with all disks, and the customization of the guests that are deployed from them. */
class TemplatesTest {
    private static final String ADDRESS =
            "'network': {'address': '192.0.2.7/24', 'gateway': '192.0.2.1', 'nameServers': ['192.0.2.2']}";
    private static final String ALARM = "alarm-guest-customization";

    @TempDir
    Path directory;

    private final TwinAgents agents = new TwinAgents();
    private final TestManager.Panel panel = new TestManager.Panel();
    private TestManager manager;
    private SmallCluster cluster;

    @BeforeEach
    void begin() {
        manager = TestManager.start(directory, agents, panel);
        cluster = SmallCluster.build(manager, agents, panel, 2, 0);
    }

    @AfterEach
    void end() {
        manager.close();
        agents.close();
    }

    private JsonNode send(int status, String method, String path, String body) {
        RestClient.Answer answer = manager.send(method, path, body.isEmpty() ? null : body.replace('\'', '"'));
        assertThat(answer.status()).as(String.valueOf(answer.body())).isEqualTo(status);
        return answer.body();
    }

    private JsonNode get(String path) {
        return manager.get(path).body();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1)).until(condition);
    }

    private void awaitVolumes() {
        until(() -> !get("/volumes").toString().contains("creating"));
    }

    private JsonNode template(String hardware) {
        JsonNode original = send(201, "POST", "/vms", """
                {'name': 'a', 'cpuCores': 3, 'memoryBytes': 67108864, 'nics': [{'network': 'business'}],
                 'priority': 'low', 'limits': {'diskIops': 50}, 'hardware': {%s},
                 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}, {'datastore': 'shared', 'sizeBytes': 2097152}]}
                """.formatted(hardware));
        awaitVolumes();
        send(201, "POST", "/volumes", "{'datastore': 'shared', 'name': 'golden', 'templateOf': 'a'}");
        awaitVolumes();
        return original;
    }

    private JsonNode deploy(int status, String name, String customization) {
        String body = "{'name': '%s', 'template': 'golden', 'customization': {%s}}";
        return send(status, "POST", "/vms", body.formatted(name, customization));
    }

    private void start(String vm) {
        send(202, "POST", "/vms/" + vm + "/actions/start", "");
        until(() -> get("/vms/" + vm).path("state").asText().equals("running"));
    }

    private void awaitCustomization(String vm, String state) {
        until(() -> get("/vms/" + vm + "/customization").path("state").asText().equals(state));
    }

    @Test
    void aTemplateHasAllDisksAndSettingsAndOutlivesItsVm() {
        JsonNode original = template("'firmware': 'uefi', 'tpm': true");
        send(204, "DELETE", "/vms/a?disks=true", "");
        assertThat(manager.get("/volumes?template=true").items()).hasSize(1);
        assertThat(get("/volumes/golden-disk1").at("/partOf/name").asText()).isEqualTo("golden");
        assertThat(send(409, "DELETE", "/volumes/golden-disk1", "").path("code").asText())
                .isEqualTo("reject-template-disk");
        send(422, "POST", "/vms", "{'name': 'b', 'template': 'golden-disk1'}");
        send(422, "POST", "/vms", "{'name': 'b', 'template': 'golden', 'firstDiskBytes': 512}");
        agents.copies.clear();

        JsonNode made = send(201, "POST", "/vms", "{'name': 'b', 'template': 'golden', 'firstDiskBytes': 4194304}");

        awaitVolumes();
        for (String same : List.of("/cpuCores", "/hardware", "/priority", "/limits", "/disks/1/address")) {
            assertThat(made.at(same)).as(same).isEqualTo(original.at(same)).isNotEqualTo(made.at("/nothing"));
        }
        assertThat(made.path("disks").findValuesAsText("sizeBytes")).containsExactly("4194304", "2097152");
        assertThat(made.at("/nics/0/mac")).isNotEqualTo(original.at("/nics/0/mac"));
        assertThat(agents.copies.stream().map(CopyVolume::getSourceVolume))
                .contains(
                        get("/volumes/golden").path("file").asText(),
                        get("/volumes/golden-disk1").path("file").asText());
        assertThat(agents.copies).filteredOn(CopyVolume::getMayShareBlocks).hasSize(2);
        assertThat(agents.copies).anyMatch(copy -> copy.getFirmware().getNewTpm());
        String first = "{'name': 'c', 'disks': [{'datastore': 'shared', 'image': 'golden'}]}";
        assertThat(send(201, "POST", "/vms", first).at("/warnings/0/code").asText())
                .isEqualTo("template-first-disk");
        awaitVolumes();

        send(201, "POST", "/vms/c/disks", "{'datastore': 'shared', 'volume': 'golden-disk1', 'readOnly': true}");
        assertThat(send(409, "DELETE", "/volumes/golden", "").path("code").asText())
                .isEqualTo("reject-volume-used");
        send(204, "DELETE", "/vms/c", "");
        send(204, "DELETE", "/volumes/golden", "");
        assertThat(agents.files).noneMatch(name -> name.startsWith("golden"));

        send(201, "POST", "/volumes", "{'datastore': 'shared', 'name': 'old', 'image': true, 'copyOf': 'b-disk0'}");
        awaitVolumes();
        JsonNode ofOneVolume = send(201, "POST", "/vms", "{'name': 'd', 'template': 'old'}");
        assertThat(ofOneVolume.path("disks")).hasSize(1);
        assertThat(ofOneVolume.path("hardware")).isEqualTo(original.path("hardware"));
    }

    @Test
    void aVmRunsWhileItsTemplateIsCopiedAndDeleted() {
        template("");
        agents.slow = Command::hasFillOverlay;
        JsonNode made = send(201, "POST", "/vms", "{'name': 'b', 'template': 'golden', 'copyWhileRunning': true}");
        assertThat(made.path("warnings").findValuesAsText("code")).doesNotContain("copied-first");
        start("b");
        assertThat(agents.replication.guests.getLast().getDisksList())
                .hasSize(2)
                .allMatch(Disk::getOverImage);
        assertThat(get("/volumes/b-disk0").path("stage").asText()).isEqualTo("creating");
        assertThat(get("/vms/b").toString()).doesNotContain("vm-reads-backup", "copyRests");
        assertThat(send(409, "POST", "/vms/b/snapshots", "{'name': 'early'}").toString())
                .contains("reject-volume-copying");
        send(204, "DELETE", "/volumes/golden", "");

        agents.finishSlowWork();
        awaitVolumes();
        assertThat(agents.filled).containsAll(made.path("disks").findValuesAsText("volume"));
    }

    @Test
    void theUnfinishedCopyOfADeletedVmGoesOnUnderAnother() {
        template("");
        agents.slow = Command::hasFillOverlay;
        send(201, "POST", "/vms", "{'name': 'b', 'template': 'golden', 'copyWhileRunning': true}");
        await().until(() -> get("/volumes/b-disk0").at("/progress/usable").asBoolean());
        assertThat(send(409, "GET", "/volumes/b-disk0/content", "").toString()).contains("Start that one");
        assertThat(get("/vms/b").path("copyRests").asBoolean()).isTrue();
        String rule = "/clusters/default/rules/b-hosts";
        assertThat(manager.putNew(
                                rule,
                                "{'kind': 'vm-host', 'strict': false, 'vms': ['b'], 'hosts': [{'host': 'host1'}]}")
                        .status())
                .isLessThan(300);
        send(204, "DELETE", "/vms/b", "");
        assertThat(get("/clusters/default/rules").toString()).doesNotContain("b-hosts");

        send(201, "POST", "/vms", """
                {'name': 'heir', 'cpuCores': 1, 'memoryBytes': 67108864,
                 'disks': [{'datastore': 'shared', 'volume': 'b-disk0'}]}""");
        start("heir");
        assertThat(agents.replication.guests.getLast().getDisks(0).getOverImage())
                .isTrue();
        agents.finishSlowWork();
        await().until(() -> get("/volumes/b-disk0").path("stage").asText().equals("ready"));
    }

    @Test
    void aCopyThatNeedsNoOverlayOrCanHaveNoneIsWholeWithoutAStart() {
        template("");
        agents.sharesBlocks = true;
        send(201, "POST", "/vms", "{'name': 'b', 'template': 'golden', 'copyWhileRunning': true}");
        JsonNode clone = send(201, "POST", "/vms", "{'name': 'c', 'copyOf': 'a', 'copyWhileRunning': true}");
        assertThat(clone.path("warnings").findValuesAsText("code")).contains("copied-first");
        awaitVolumes();
        assertThat(agents.filled).isEmpty();
    }

    @Test
    void aVmRemembersItsTemplateAndGetsItsTags() {
        template("");
        send(200, "PATCH", "/volumes/golden", "{'version': '2027.01', 'tags': ['nightly'], 'notes': 'Use silver'}");
        send(422, "PATCH", "/volumes/golden", "{'tags': ['two words']}");
        JsonNode made = send(
                201,
                "POST",
                "/vms",
                "{'name': 'b', 'template': 'golden', 'tags': ['web'], 'hardware': {'diskBus': 'sata'}}");
        assertThat(made.path("tags")).map(JsonNode::asText).containsExactly("nightly", "web");
        assertThat(made.at("/hardware/diskBus").asText()).isEqualTo("sata");
        assertThat(made.has("warnings")).isFalse();
        assertThat(Instant.parse(made.path("createdAt").asText()))
                .isAfter(Instant.parse(get("/vms/a").path("createdAt").asText()));

        JsonNode template = send(200, "PATCH", "/volumes/golden", "{'version': '2027.02', 'deprecated': true}")
                .path("template");
        assertThat(template.path("notes").asText()).isEqualTo("Use silver");
        assertThat(template.path("vmCount").asInt()).isOne();
        assertThat(send(201, "POST", "/vms", "{'name': 'c', 'template': 'golden'}")
                        .at("/warnings/0/code")
                        .asText())
                .isEqualTo("template-deprecated");
        awaitVolumes();
        send(201, "POST", "/vms", "{'name': 'd', 'copyOf': 'b'}");
        send(200, "PATCH", "/vms/b", "{'notes': 'changed'}");
        send(204, "DELETE", "/volumes/golden", "");

        assertThat(get("/vms/b").path("createdAt")).isEqualTo(made.path("createdAt"));
        assertThat(manager.get("/vms?template=golden&from=0").items())
                .map(vm -> vm.path("name").asText() + " "
                        + vm.at("/template/version").asText())
                .containsExactly("b 2027.01", "c 2027.02", "d 2027.01");
    }

    @Test
    void aCopyOfATemplateIsAWholeTemplateOfItsOwn() {
        template("'firmware': 'uefi'");
        send(200, "PATCH", "/volumes/golden", "{'version': '7'}");
        send(201, "POST", "/datastores", "{'name': 'new', 'sharedPath': {'path': '/srv/new'}}");
        send(201, "POST", "/volumes", "{'datastore': 'new', 'name': 'moved.1', 'copyOf': 'golden'}");
        assertThat(send(
                                201,
                                "POST",
                                "/volumes",
                                "{'datastore': 'shared', 'name': 'disk', 'copyOf': 'golden', 'image': false}")
                        .has("template"))
                .isFalse();
        awaitVolumes();
        send(204, "DELETE", "/volumes/golden", "");
        assertThat(manager.get("/volumes?datastore=new").items())
                .map(volume -> volume.path("name").asText())
                .containsExactlyInAnyOrder("moved.1", "moved-1-disk1", "moved-1-firmware");

        agents.copies.clear();
        JsonNode made = send(201, "POST", "/vms", "{'name': 'b', 'template': 'moved.1'}");
        awaitVolumes();
        assertThat(made.path("disks").findValuesAsText("sizeBytes")).containsExactly("1048576", "2097152");
        assertThat(made.at("/template/version").asText()).isEqualTo("7");
        assertThat(agents.copies)
                .map(copy -> copy.getSourceVolume() + copy.getFirmware().getVolume())
                .hasSize(3)
                .allMatch(file -> file.startsWith("moved"));
    }

    @Test
    void aCopyOfAnIsoGoesIntoADriveOrIsNotCalledMade() {
        template("");
        send(201, "POST", "/volumes", "{'datastore': 'shared', 'name': 'debian.iso', 'image': true, 'sizeBytes': 4}");
        agents.transfers.unattended = true;
        assertThat(manager.send(
                                "PUT",
                                "/volumes/debian.iso/content",
                                "disc",
                                "Content-Type",
                                "application/octet-stream")
                        .status())
                .isEqualTo(200);
        JsonNode copy =
                send(201, "POST", "/volumes", "{'datastore': 'shared', 'name': 'second', 'copyOf': 'debian.iso'}");
        awaitVolumes();
        assertThat(copy.path("file").asText()).endsWith(".iso");
        send(200, "POST", "/vms/a/actions/disc", "{'disc': {'datastore': 'shared', 'volume': 'second'}}");

        send(422, "POST", "/volumes", "{'datastore': 'shared', 'name': 'x', 'copyOf': 'second', 'encrypted': true}");
    }

    @Test
    void aTakenAddressIsRefusedAlsoSideBySide() throws Exception {
        template("");
        List<Callable<Integer>> deployments = IntStream.range(0, 4)
                .<Callable<Integer>>mapToObj(number -> () -> manager.post(
                                "/vms",
                                "{'name': 'p%d', 'template': 'golden', 'customization': {%s}}"
                                        .formatted(number, ADDRESS)
                                        .replace('\'', '"'))
                        .status())
                .toList();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            assertThat(threads.invokeAll(deployments))
                    .map(Future::resultNow)
                    .containsExactlyInAnyOrder(201, 409, 409, 409);
        }
        String cloud =
                "{'name': 'c', 'template': 'golden', %s 'cloudInit': {'userData': '#cloud-config', " + ADDRESS + "}}";
        assertThat(send(409, "POST", "/vms/preview", cloud.formatted(""))
                        .path("code")
                        .asText())
                .isEqualTo("address-taken");
        send(200, "POST", "/vms/preview", cloud.formatted("'disconnected': true,"));
        send(201, "POST", "/vms", cloud.formatted("'allowTakenAddress': true,"));
        deploy(409, "host", "'network': {'address': '10.0.0.1/24'}");

        start("a");
        GuestFacts says = GuestFacts.newBuilder().addAddresses("2001:db8::9").build();
        agents.sample(
                cluster.host(cluster.hostOf("a")),
                UsageSample.newBuilder()
                        .putGuests(get("/vms/a").path("id").asText(), says)
                        .build());
        deploy(409, "six", "'network': {'address': '2001:DB8:0::9/64'}");
    }

    @Test
    void aSuspendedOriginalIsListedApartFromItsStoppedCopy() {
        template("");
        send(201, "POST", "/vms", "{'name': 'b', 'template': 'golden'}");
        start("a");
        until(() -> manager.post("/vms/a/actions/suspend", "").status() < 300);
        until(() -> get("/vms/a").path("state").asText().equals("stopped"));

        assertThat(manager.get("/vms?state=suspended").items())
                .extracting(vm -> vm.path("name").asText())
                .containsExactly("a");
    }

    @Test
    void linuxIsCustomizedOnceAlsoByTheNextLeaderAndTroubleIsAnAlarm() {
        template("");
        for (String wrong : List.of(
                "'hostName': 'a b'",
                "'domain': 'a;b'",
                "'adminPassword': 'x'",
                "'network': {'address': '192.0.2.7/25', 'gateway': '192.0.2.129'}")) {
            assertThat(deploy(422, "b", wrong).path("code").asText()).startsWith("customization-");
        }
        String unplugged = "{'name': 'b', 'template': 'golden', 'nics': [], 'customization': {" + ADDRESS + "}}";
        assertThat(send(400, "POST", "/vms", unplugged).path("code").asText()).isEqualTo("address-without-adapter");
        start("a");
        until(() -> manager.post("/vms/preview", "{\"name\": \"b\", \"copyOf\": \"a\", \"customization\": {}}")
                .code()
                .equals("customization-no-guest-agent"));
        String mac = deploy(201, "b", "'hostName': 'web7.example.com', " + ADDRESS)
                .at("/nics/0/mac")
                .asText();
        manager.close();
        agents.detach();
        manager = TestManager.start(directory, agents, panel);
        until(() -> manager.post("/vms/b/actions/start", "").status() == 202);
        until(() -> get("/vms/b/customization").toString().contains("is being customized"));
        assertThat(agents.guestCommands).isEmpty();
        assertThat(connected("b")).as("it has the address of its original").isFalse();

        cluster.guestsAnswer();
        awaitCustomization("b", "done");
        agents.advance(Duration.ofSeconds(5));
        assertThat(agents.guestCommands)
                .extracting(command -> command.get(2).startsWith("links=down"))
                .containsExactly(true, false);
        assertThat(connected("b")).isTrue();
        assertThat(agents.guestCommands.element())
                .endsWith("web7", "example.com", mac, "192.0.2.7/24", "192.0.2.1", "192.0.2.2");
        assertThat(get("/alarms").toString()).doesNotContain(ALARM);

        agents.guestExitCode = 12;
        deploy(201, "c", "");
        start("c");
        awaitCustomization("c", "failed");
        until(() -> get("/alarms").toString().contains("netplan"));
        assertThat(connected("c")).isFalse();
        send(204, "DELETE", "/vms/c/customization", "");
        assertThat(connected("c")).isTrue();
        until(() -> !get("/alarms").toString().contains(ALARM));

        deploy(201, "e", "");
        send(204, "DELETE", "/vms/e/customization", "");
        assertThat(connected("e")).as("dismissed before its start").isTrue();

        agents.guestExitCode = 0;
        send(201, "POST", "/vms", "{'name': 'd', 'template': 'golden', 'disconnected': true, 'customization': {}}");
        start("d");
        awaitCustomization("d", "done");
        assertThat(connected("d")).as("as it was asked for").isFalse();
    }

    private boolean connected(String vm) {
        return get("/vms/" + vm).at("/nics/0/connected").asBoolean();
    }

    private String answer(String path) throws XPathExpressionException {
        String plain = String.valueOf(agents.seeds.get("Autounattend.xml")).replaceFirst(" xmlns=\"[^\"]*\"", "");
        return XPathFactory.newInstance().newXPath().evaluate(path, new InputSource(new StringReader(plain)));
    }

    @Test
    void windowsGetsAnAnswerFileWhosePasswordsAreNowhereElseAndGoWithIt() throws Exception {
        template("'windows': true");
        deploy(422, "a-name-too-long-for-windows", "");
        deploy(400, "b", "'domain': 'example.com'");
        String join = "'domain': 'example.com', 'domainUser': 'joiner', 'domainPassword': '<&Secret1', ";
        deploy(400, "b", "'localUser': 'anna'");
        deploy(422, "b", "'timeZone': 'Asia/Shanghai'");
        String local = "'localUser': 'anna', 'localPassword': 'Secret1', 'timeZone': 'W. Europe Standard Time', ";
        JsonNode made = deploy(201, "b", join + local + "'adminPassword': 'Secret2', " + ADDRESS);
        assertThat(answer("//settings[@pass='oobeSystem']//TimeZone")).isEqualTo("W. Europe Standard Time");
        assertThat(made.at("/hardware/timeZone").asText()).isEqualTo("Europe/Berlin");
        assertThat(answer("//LocalAccount[Name='anna'][Group='Administrators']/Password/Value"))
                .isEqualTo("Secret1");
        String iso = made.at("/hardware/disc/volume").asText();
        assertThat(agents.files).contains(iso);
        assertThat(get("/volumes?image=true").toString()).doesNotContain(iso);
        assertThat(answer("//settings[@pass='specialize']//ComputerName")).isEqualTo("b");
        assertThat(answer("//Identification/Credentials/Password")).isEqualTo("<&Secret1");
        assertThat(answer("//settings[@pass='oobeSystem']//AdministratorPassword/Value"))
                .isEqualTo("Secret2");
        assertThat(answer("//Interface/Identifier"))
                .isEqualToIgnoringCase(made.at("/nics/0/mac").asText().replace(':', '-'));
        assertThat(answer("//UnicastIpAddresses/IpAddress")).isEqualTo("192.0.2.7/24");
        assertThat(answer("count(//*[not(node())])")).isEqualTo("0");

        assertKeptSecret(made.at("/hardware/disc"));

        agents.guestExitCode = 10;
        cluster.guestsAnswer();
        List<StartVm> started = new CopyOnWriteArrayList<>();
        agents.refuses = command -> {
            if (command.hasStartVm()) {
                started.add(command.getStartVm());
            }
            return false;
        };
        start("b");
        assertThat(started.getLast().getHardware().getDevices().getTimeZone()).isEqualTo("Europe/Berlin");
        assertThat(started.getLast().getGenerationId()).hasSize(36);
        send(422, "PATCH", "/vms/b", "{'hardware': {'timeZone': 'Mars/Olympus'}}");
        until(() -> agents.guestCommands.size() > 1);
        assertThat(agents.files).as("while Setup runs").contains(iso);
        agents.refuses = Command::hasChangeDisc;
        agents.guestExitCode = 0;
        awaitCustomization("b", "done");
        agents.advance(Duration.ofSeconds(5));
        assertThat(get("/volumes/b-answers.iso").path("stage").asText())
                .as("while QEMU has it")
                .isEqualTo("ready");
        agents.refuses = _ -> false;
        until(() -> !agents.files.contains(iso));
        assertThat(get("/vms/b").at("/hardware/disc/volume").asText()).isEmpty();

        String unused = deploy(201, "c", "").at("/hardware/disc/volume").asText();
        awaitVolumes();
        awaitCustomization("c", "waiting");
        send(204, "DELETE", "/vms/c?disks=true", "");
        until(() -> !agents.files.contains(unused));
        assertThat(get("/audit").toString()).contains("domainPassword").doesNotContain("Secret1", "Secret2");
        try (Stream<Path> stored = Files.list(directory)) {
            for (Path file : stored.filter(Files::isRegularFile).toList()) {
                String content = Files.readString(file, StandardCharsets.ISO_8859_1);
                assertThat(content.contains("Secret1") || content.contains("Secret2"))
                        .as(file.toString())
                        .isFalse();
            }
        }
    }

    private void assertKeptSecret(JsonNode disc) {
        String datastore = disc.at("/datastore/name").asText();
        String file = "'datastore': '%s', 'volume': '%s'"
                .formatted(datastore, disc.path("volume").asText());
        String vm = "{'name': 'reader', 'cpuCores': 1, 'memoryBytes': 268435456, %s}";
        assertThat(List.of(
                        send(409, "GET", "/volumes/b-answers.iso/content", ""),
                        send(
                                409,
                                "POST",
                                "/volumes",
                                "{'name': 'copy', 'datastore': '" + datastore + "', 'copyOf': 'b-answers.iso'}"),
                        send(409, "POST", "/vms", vm.formatted("'hardware': {'disc': {" + file + "}}")),
                        send(409, "POST", "/vms", vm.formatted("'disks': [{" + file + ", 'readOnly': true}]")),
                        send(
                                409,
                                "POST",
                                "/vms",
                                vm.formatted(
                                        "'disks': [{'datastore': '" + datastore + "', 'image': 'b-answers.iso'}]"))))
                .allMatch(problem -> problem.path("code").asText().equals("customization-secret"));
    }

    private void finish(String path, String body) {
        agents.advance(Duration.ofSeconds(2));
        String task = manager.post(path, body).body().path("taskId").asText();
        until(() -> get("/tasks/" + task).hasNonNull("endedAt"));
    }

    private void revertBehindItsCustomization() {
        deploy(201, "b", "");
        awaitVolumes();
        finish("/vms/b/snapshots", "{\"name\": \"fresh\"}");
        start("b");
        cluster.guestsAnswer();
        awaitCustomization("b", "done");
        agents.guestCommands.clear();
        finish("/vms/b/snapshots", "{\"name\": \"later\"}");
        finish("/vms/b/snapshots/later/actions/revert?restart=true", "");
        agents.advance(Duration.ofSeconds(5));
        awaitCustomization("b", "done");
        assertThat(agents.guestCommands).isEmpty();
        finish("/vms/b/snapshots/fresh/actions/revert?restart=true", "");
    }

    @Test
    void revertedLinuxIsCustomizedAgain() {
        template("");
        revertBehindItsCustomization();
        until(() -> agents.guestCommands.size() == 2);
        awaitCustomization("b", "done");
        agents.advance(Duration.ofSeconds(5));
        assertThat(agents.guestCommands).hasSize(2);
        assertThat(agents.guestCommands.element().get(2)).startsWith("links=down");
        assertThat(connected("b")).isTrue();
    }

    @Test
    void revertedWindowsIsAnAlarm() {
        template("'windows': true");
        revertBehindItsCustomization();
        awaitCustomization("b", "failed");
        assertThat(connected("b")).isFalse();
        until(() -> get("/alarms").toString().contains(ALARM));
    }

    @Test
    void windowsIsConnectedOnlyWhenItHasItsOwnName() {
        template("'windows': true");
        deploy(201, "b", "");
        awaitVolumes();
        agents.guestExitCode = 10;
        start("b");
        agents.advance(Duration.ofMinutes(6));
        cluster.guestsAnswer();
        until(() -> agents.guestCommands.size() > 1);
        assertThat(connected("b")).as("while Setup runs").isFalse();

        agents.guestExitCode = 0;
        awaitCustomization("b", "done");
        assertThat(connected("b")).isTrue();
    }

    @Test
    void windowsGetsItsLinkInTimeToJoinADomainAndLosesItIfItWasNotGeneralized() {
        template("'windows': true");
        deploy(201, "b", "'domain': 'example.com', 'domainUser': 'joiner', 'domainPassword': 'Secret1'");
        awaitVolumes();
        start("b");
        assertThat(connected("b")).isFalse();
        agents.advance(Duration.ofSeconds(2));
        agents.advance(Duration.ofMinutes(5));
        until(() -> connected("b"));

        agents.guestExitCode = 14;
        cluster.guestsAnswer();
        awaitCustomization("b", "failed");
        assertThat(connected("b")).isFalse();
        send(204, "DELETE", "/vms/b/customization", "");
        assertThat(connected("b")).isTrue();
    }
}
