package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.protocol.agent.ChangeSwitch;
import io.holdfast.protocol.agent.FilterRule;
import io.holdfast.protocol.agent.PortGroupConfig;
import io.holdfast.protocol.agent.StartVm;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore and a clone carry each setting of a VM over, or name it. */
class NothingIsLostTest extends BackupRoutesRig {
    private static final String SWITCH = "/clusters/default/switches/vms";
    private static final String GENERAL =
            "{'action': 'deny', 'direction': 'out', 'protocol': 'udp'}, %s {'action': 'deny', 'direction': 'in', 'protocol': 'any'}";
    private static final String OWN =
            "{'action': 'allow', 'direction': 'in', 'protocol': 'tcp', 'ports': '443', 'vm': 'web'},";
    private static final String BOUND = "{'vm': 'web', 'address': '192.0.2.7'}";

    /** What each VM has for itself, and what is no setting. */
    private static final Set<String> ITS_OWN = Set.of(
            "id.value",
            "name",
            "displayName",
            "ownershipIndex",
            "requested",
            "shutdown",
            "next",
            "slots",
            "generation",
            "origin",
            "loans",
            "biosUuid",
            "nics.mac",
            "disks.datastore.value",
            "disks.volume",
            "disks.format");

    /** The warning that names a field where it is not carried over. */
    private static final Map<String, String> NAMED_BY = Map.of(
            "ha.policy",
            "policy-rows",
            "schedule",
            "schedule",
            "replica",
            "replication",
            "hardware.disc",
            "discs",
            "hardware.devices.drivers",
            "discs",
            "tags",
            "tags",
            "notes",
            "notes",
            "contact",
            "notes");

    /** The same for stored records that name a VM. Empty: it tells of a run or of a disk, and is no setting. */
    private static final Map<String, String> RECORDS = Map.ofEntries(
            Map.entry("FirewallRule", "firewall"),
            Map.entry("Address", "addresses"),
            Map.entry("VmHost", "rules"),
            Map.entry("Together", "rules"),
            Map.entry("Apart", "rules"),
            Map.entry("DependsOn", "rules"),
            Map.entry("Member", "services"),
            Map.entry("Snapshot", "snapshots"),
            Map.entry("SnapshotPlan", "snapshot-plan"),
            Map.entry("GuestFence", "hold"),
            Map.entry("Vm", ""),
            Map.entry("Firmware", ""),
            Map.entry("Variables", ""),
            Map.entry("Restore", ""),
            Map.entry("Mirror", ""),
            Map.entry("Replacement", ""),
            Map.entry("HostWork", ""),
            Map.entry("ProcessEnded", ""),
            Map.entry("RetainedRun", ""),
            Map.entry("RemovedVm", ""),
            Map.entry("Departure", ""),
            Map.entry("Arrival", ""),
            Map.entry("Placement", ""),
            Map.entry("Recovery", ""),
            Map.entry("Move", ""),
            Map.entry("VmOutcome", ""));

    private State state() {
        return manager.manager.clusters().states().getFirst();
    }

    private Vm vm(String name) {
        return state().vms().values().stream()
                .filter(vm -> vm.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static String definition(String rules, String addresses) {
        return "{'uplinks': ['eno3'], 'portGroups': [{'name': 'office', 'vlan': 20, 'antiSpoofing': true, 'firewall': ["
                + rules + "], 'addresses': [" + addresses + "]}]}";
    }

    private void putSwitch(String rules, String addresses) {
        send(202, "PUT", SWITCH, definition(rules, addresses));
        until(() ->
                manager.get(SWITCH).body().findValuesAsText("state").stream().allMatch("applied"::equals));
    }

    /** Puts web behind a firewall, and gives the port group as it is then. */
    private JsonNode guard() {
        putSwitch(GENERAL.formatted(OWN), BOUND);
        assertThat(manager.post("/vms/web/nics", "{\"network\": \"office\"}").status())
                .isLessThan(300);
        return portGroup();
    }

    private JsonNode portGroup() {
        return manager.get(SWITCH).body().at("/definition/portGroups/0");
    }

    private JsonNode restore(String backup, String body) {
        return send(202, "POST", NAS + "/backups/" + backup + "/actions/restore", body);
    }

    private static List<String> warnings(JsonNode answer) {
        return answer.path("warnings").findValuesAsText("code").stream()
                .map(code -> code.replaceFirst("behind-|backup-", ""))
                .toList();
    }

    /** Each field by its path. A record that may be absent counts as one field. */
    private static Map<String, List<Object>> fields(Vm vm) throws ReflectiveOperationException {
        Map<String, List<Object>> all = new TreeMap<>();
        collect("", vm, all);
        return all;
    }

    private static void collect(String path, @Nullable Object value, Map<String, List<Object>> all)
            throws ReflectiveOperationException {
        if (ITS_OWN.contains(path)) {
            return;
        }
        if (value instanceof Record record && !NAMED_BY.containsKey(path)) {
            for (RecordComponent field : record.getClass().getRecordComponents()) {
                collect(
                        (path.isEmpty() ? "" : path + ".") + field.getName(),
                        field.getAccessor().invoke(record),
                        all);
            }
        } else if (value instanceof List<?> list && !list.isEmpty() && list.getFirst() instanceof Record) {
            for (Object each : list) {
                collect(path, each, all);
            }
        } else {
            all.computeIfAbsent(path, _ -> new ArrayList<>()).add(String.valueOf(value));
        }
    }

    /** A new field fails here until this VM sets it, and then until it is carried over or named. */
    @Test
    void aCopyWithNewMacAddressesGetsCloudInitDataOfItsOwn() {
        send(201, "POST", "/vms", """
                {'name': 'cloud', 'cpuCores': 1, 'memoryBytes': 67108864, 'nics': [{'network': 'business'}],
                 'disks': [{'datastore': 'shared', 'sizeBytes': 2097152}],
                 'cloudInit': {'userData': '#!/bin/sh', 'network': {'address': '192.0.2.7/24'}}}""");
        String backup = ended(
                send(202, "POST", "/vms/cloud/backups", "{'repository': 'nas'}")
                        .path("id")
                        .asText(),
                "done");
        int volumes = state().volumes().size();
        assertThat(manager.post(NAS + "/backups/" + backup + "/actions/restore", "{\"name\": \"web\"}")
                        .status())
                .isEqualTo(409);
        until(() -> state().volumes().size() == volumes);

        assertThat(warnings(restore(backup, "{'name': 'copy'}"))).containsExactly("new-seed");
        Vm copy = vm("copy");
        assertThat(agents.seeds.get("meta-data")).contains(copy.id().value(), "copy");
        assertThat(agents.seeds.get("network-config"))
                .contains(copy.nics().getFirst().mac(), "dhcp4")
                .doesNotContain("192.0.2.7");
        send(202, "POST", "/vms/copy/actions/start", "");
        until(() -> manager.get("/vms/copy").body().path("state").asText().equals("running"));

        assertThat(warnings(send(201, "POST", "/vms", "{'name': 'clone', 'copyOf': 'cloud'}")))
                .containsExactly("new-seed");
        assertThat(agents.seeds.get("network-config"))
                .contains(vm("clone").nics().getFirst().mac(), "dhcp4");
    }

    @Test
    void eachFieldIsCarriedOverOrNamed() throws Exception {
        guard();
        send(201, "POST", "/folders", "{'name': 'Shop'}");
        send(201, "POST", "/vms", """
                {'name': 'plain', 'cpuCores': 1, 'memoryBytes': 67108864, 'nics': [{'network': 'business'}],
                 'hardware': {'machine': 'pc', 'drive': false}, 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}""");
        send(201, "POST", "/vms", """
                {'name': 'full', 'cpuCores': 2, 'memoryBytes': 268435456, 'folder': '/Shop',
                 'nics': [{'network': 'office', 'connected': false, 'model': 'rtl8139'}],
                 'disks': [{'datastore': 'shared', 'sizeBytes': 2097152}],
                 'boot': {'kernel': '/k', 'initrd': '/i', 'commandLine': 'quiet'},
                 'hardware': {'machine': 'q35', 'firmware': 'secure-boot', 'tpm': true, 'secureBoot2023': true,
                   'bootOrder': ['network', 'disk'], 'bootDisks': ['disk0'], 'cpuModel': 'host-model', 'windows': true,
                   'diskBus': 'sata', 'diskBuses': {'disk0': 'virtio-blk'}, 'nicModel': 'e1000e', 'timeZone': 'China Standard Time',
                   'disc': {'datastore': 'shared', 'volume': 'a.iso'}, 'drivers': {'datastore': 'shared', 'volume': 'b.iso'},
                   'tuning': {'fast': false, 'hugePages': true, 'numaNodes': 2, 'maxCpuCores': 4, 'maxMemoryBytes': 2415919104}}}""");
        send(200, "PATCH", "/vms/full", """
                {'priority': 'low', 'maxRestarts': 5, 'maxRelocations': 4, 'failback': %s, 'nextWhen': 'delay',
                 'delayMillis': 7000, 'liveMigration': false, 'heartbeatWaitMillis': 9000, 'hungAfterMillis': 77000,
                 'hungAction': 'reset', 'shutdownGraceMillis': 8000, 'mayPowerOff': true, 'patienceMillis': 4000,
                 'tags': ['shop'], 'notes': 'Ask first', 'contact': 'Anna', 'nestedVirtualization': true,
                 'schedule': {'stop': '19:00'}, 'cpuShares': 300, 'cpuReservationMillicores': 500,
                 'limits': {'diskIops': 50, 'diskBytesPerSecond': 1000000, 'networkBytesPerSecond': 2000000}}""".formatted(!vm("plain").ha().failback()));
        send(200, "PATCH", "/vms/full/policy", "{'actions': {'ok-ok-fault': 'migrate-or-restart'}}");
        Commits.store(
                manager.manager.clusters().all().iterator().next(),
                "ChangeVm",
                List.of(
                        new Request.ChangeVm(vm("full").runningOn("7.2")),
                        new Request.Site(new SiteRequest.OpenHome("p", "shop", 1, true)),
                        new Request.Site(new SiteRequest.Join("p", vm("full").id()))));
        Map<String, List<Object>> full = fields(vm("full"));
        Map<String, List<Object>> plain = fields(vm("plain"));
        assertThat(full.keySet().stream().filter(path -> Objects.equals(full.get(path), plain.get(path))))
                .as("fields that this test does not set")
                // A replicated VM can't have it, so PassthroughRoutesTest follows it.
                .containsExactly("hardware.devices.passthrough");

        String backup = ended(
                send(202, "POST", "/vms/full/backups", "{'repository': 'nas'}")
                        .path("id")
                        .asText(),
                "done");
        Map<String, JsonNode> answers = Map.of(
                "restored", restore(backup, "{'name': 'restored'}"),
                "clone", send(201, "POST", "/vms", "{'name': 'clone', 'copyOf': 'full'}"));

        assertThat(vm("restored").origin()).isEqualTo(vm("full").origin()).isNotEqualTo(Vm.Origin.UNKNOWN);
        for (String name : answers.keySet()) {
            Map<String, List<Object>> made = fields(vm(name));
            assertThat(warnings(answers.get(name)))
                    .as(name)
                    .containsExactlyInAnyOrderElementsOf(full.keySet().stream()
                            .filter(path -> !Objects.equals(full.get(path), made.get(path)))
                            .map(path -> NAMED_BY.getOrDefault(path, "a warning for " + path))
                            .distinct()
                            .toList());
        }
        anOvaCarriesTheSame(full);
    }

    private void anOvaCarriesTheSame(Map<String, List<Object>> full) throws ReflectiveOperationException {
        JsonNode read = exportedAndRead("full", "");
        importAs("imported", read);

        Map<String, List<Object>> made = fields(vm("imported"));
        Map<String, String> noteOf = new TreeMap<>(Map.of("hardware.machineVersion", "machineVersion 7.2"));
        List.of("replica", "hardware.disc", "hardware.devices.drivers", "schedule")
                .forEach(path -> noteOf.put(path, "behind-" + NAMED_BY.get(path)));
        List.of("kernel", "initrd", "commandLine").forEach(part -> noteOf.put("boot." + part, "own-kernel"));
        assertThat(full.keySet().stream().filter(path -> !Objects.equals(full.get(path), made.get(path))))
                .allSatisfy(path -> assertThat(read.path("notes").toString())
                        .contains(noteOf.getOrDefault(path, "a note for " + path)));
    }

    private JsonNode importAs(String name, JsonNode read) {
        ObjectNode body = ((ObjectNode) read.path("settings")).put("name", name);
        body.setAll(read.<ObjectNode>deepCopy().retain("cpuCores", "memoryBytes", "hardware"));
        body.set("nics", read.path("cards"));
        body.putArray("disks").addObject().put("datastore", "shared").put("sizeBytes", 2097152);
        return send(201, "POST", "/vms", body.toString());
    }

    @Test
    void anOvaBringsIdentityAndPlansBackAndBothEndsNameTheRest() {
        guard();
        send(200, "PATCH", "/vms/web", "{'schedule': {'start': '07:00', 'timeZone': 'Asia/Shanghai'}}");
        send(200, "PUT", "/vms/web/snapshot-plan", "{'everyMinutes': 60, 'keep': 2}");
        Vm before = vm("web");
        assertThat(manager.get("/vms/web/ova").body().findValuesAsText("code"))
                .containsExactlyInAnyOrder("behind-schedule", "behind-firewall", "behind-addresses");
        byte[] ova = exported("web", "");
        assertThat(read(ova).path("notes").findValuesAsText("code"))
                .contains("appliance-taken-uuid", "behind-schedule");
        send(204, "DELETE", "/vms/web", "");

        JsonNode read = read(ova);
        assertThat(read.path("notes").findValuesAsText("code"))
                .containsExactlyInAnyOrder(
                        "behind-schedule", "behind-firewall", "behind-addresses", "appliance-new-tpm");
        JsonNode made = importAs("web", read);
        assertThat(made.path("biosUuid").asText()).isEqualTo(before.id().value());
        assertThat(vm("web").schedule()).isNull();
        assertThat(vm("web").nics()).isEqualTo(before.nics());
        assertThat(text("/vms/web/snapshot-plan")).contains("\"everyMinutes\":60", "\"keep\":2");
        assertThat(read(exported("web", "")).toString()).contains(before.id().value() + " is in use");
    }

    @Test
    void aVmThatIsRestoredInItsPlaceKeepsItsBiosUuid() {
        String uuid = vm("web").guestUuid();
        String backup = ended(backUp(), "done");
        send(204, "DELETE", "/vms/web", "");
        assertThat(restore(backup, "{'name': 'other'}").toString()).doesNotContain("biosUuid");
        restore(backup, "{}");
        assertThat(vm("web").id().value()).isNotEqualTo(uuid);
        assertThat(vm("web").guestUuid()).isEqualTo(uuid);
    }

    @Test
    void noTwoVmsHaveOneBiosUuid() {
        String uuid = "0a1b2c3d-0000-4000-8000-00000000000f";
        String body =
                "{'name': '%s', 'cpuCores': 1, 'memoryBytes': 67108864, 'biosUuid': '%s', 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}";
        send(201, "POST", "/vms", body.formatted("kept", uuid));
        send(409, "POST", "/vms", body.formatted("second", uuid));
        send(409, "POST", "/vms", body.formatted("second", vm("web").id().value()));
        assertThat(manager.post("/vms", body.formatted("second", "1,serial=2").replace('\'', '"'))
                        .body()
                        .toString())
                .contains("biosUuid");
        String backup = ended(
                send(202, "POST", "/vms/kept/backups", "{'repository': 'nas'}")
                        .path("id")
                        .asText(),
                "done");
        send(201, "POST", "/vms", "{'name': 'clone', 'copyOf': 'kept'}");
        until(() -> !text("/volumes").contains("creating"));
        send(200, "PATCH", "/vms/kept", "{'name': 'renamed'}");
        restore(backup, "{}");
        assertThat(Stream.of("clone", "kept", "renamed").map(name -> vm(name).biosUuid()))
                .containsExactly("", "", uuid);

        until(() -> !text("/volumes").contains("creating"));
        send(204, "DELETE", "/vms/kept", "");
        send(204, "DELETE", "/vms/renamed", "");
        restore(backup, "{'name': 'other'}");
        List<StartVm> arrivals = arrivals();
        restore(backup, "{'startAtOnce': true}");
        until(() -> !arrivals.isEmpty());
        assertThat(arrivals.getFirst().getBiosUuid()).isEqualTo(uuid);
    }

    /** A new kind of record that names a VM fails here until it has its answer. */
    @Test
    void eachRecordThatNamesAVmIsNamed() throws IOException {
        Set<String> naming = new TreeSet<>();
        Set<Type> seen = new HashSet<>();
        for (Field field : StoredState.class.getDeclaredFields()) {
            namesVm(field.getGenericType(), seen, naming);
        }
        assertThat(naming).containsExactlyInAnyOrderElementsOf(RECORDS.keySet());
        assertThat(Files.readString(StoredFactsTest.PAGE))
                .contains(naming.stream().map(name -> "`" + name + "`").toList());

        guard();
        send(
                200,
                "PUT",
                "/clusters/default/rules/home",
                "{'kind': 'vm-host', 'vms': ['web'], 'hosts': [{'host': 'host1'}]}");
        send(
                200,
                "PUT",
                "/clusters/default/services/books",
                "{'vms': [{'vm': 'web'}], 'probe': {'kind': 'tcp', 'port': 1}}");
        send(200, "PUT", "/vms/web/snapshot-plan", "{'everyMinutes': 60, 'keep': 2}");
        manager.post("/vms/web/snapshots", "{\"name\": \"before\"}");
        until(() -> text("/vms/web/snapshots").contains("ready"));
        assertThat(manager.post("/vms/web/actions/fence", "{\"hold\": true}").status())
                .isLessThan(300);
        String backup = ended(backUp(), "done");
        List<String> all = RECORDS.values().stream()
                .filter(code -> !code.isEmpty())
                .distinct()
                .toList();

        JsonNode copy = restore(backup, "{'name': 'copy'}");
        assertThat(warnings(copy)).containsExactlyInAnyOrderElementsOf(all);
        assertThat(copy.toString()).contains("home", "books", "office", "192.0.2.7");
        assertThat(warnings(send(201, "POST", "/vms", "{'name': 'clone', 'copyOf': 'web'}")))
                .containsExactlyInAnyOrderElementsOf(all);
        assertThat(portGroup().findValuesAsText("vm")).containsOnly("web", "");
    }

    /** Whether this type is a VM's id, or holds some. Collects the records that have such a field. */
    private static boolean namesVm(Type type, Set<Type> seen, Set<String> naming) {
        if (type instanceof ParameterizedType generic) {
            return Stream.of(generic.getActualTypeArguments())
                    .map(each -> namesVm(each, seen, naming))
                    .toList()
                    .contains(true);
        }
        if (type != VmId.class && type instanceof Class<?> kind && seen.add(kind)) {
            for (Class<?> one : kind.isSealed() ? kind.getPermittedSubclasses() : new Class<?>[0]) {
                namesVm(one, seen, naming);
            }
            for (RecordComponent field : kind.isRecord() ? kind.getRecordComponents() : new RecordComponent[0]) {
                if (namesVm(field.getGenericType(), seen, naming)) {
                    naming.add(kind.getSimpleName());
                }
            }
        }
        return type == VmId.class;
    }

    @Test
    void restoredVmGetsTheRulesThatItHadLastEvenFromAnOlderVersionsBackup() {
        guard();
        String backup = ended(backUp(), "done");
        edit(backup, text -> text.replaceFirst(",\"belongings\".*", "}"));
        putSwitch(GENERAL.formatted(OWN.replace("443", "8443")), BOUND);
        JsonNode before = portGroup();
        send(204, "DELETE", "/vms/web", "");

        assertThat(warnings(restore(backup, "{}"))).containsExactly("unrecorded");

        assertThat(portGroup()).isEqualTo(before);
        String id = vm("web").id().value();
        until(() -> {
            PortGroupConfig onHost = Objects.requireNonNull(
                            cluster.host("host1").switches.confirmed.get("vms"))
                    .getPortGroups(0);
            return onHost.getRules(1).getVmId().equals(id)
                    && onHost.getAddresses(0).getVmId().equals(id);
        });
    }

    @Test
    void rulesThatTheSwitchHasForgottenComeBackInTheirPlaces() {
        JsonNode before = guard();
        String backup = ended(backUp(), "done");
        send(204, "DELETE", "/vms/web", "");
        putSwitch(GENERAL.formatted(""), "");

        assertThat(warnings(restore(backup, "{'network': 'business'}"))).containsExactly("firewall", "addresses");
        until(() -> !text("/volumes").contains("creating"));
        send(204, "DELETE", "/vms/web", "");
        assertThat(warnings(restore(backup, "{'unverified': true}"))).containsExactly("firewall", "addresses");
        until(() -> !text("/volumes").contains("creating"));
        send(204, "DELETE", "/vms/web", "");
        assertThat(warnings(restore(backup, "{}"))).containsExactly("filters-back");

        assertThat(portGroup()).isEqualTo(before);
    }

    /** What hosts are told with each start and each live migration, from now on. */
    private List<StartVm> arrivals() {
        List<StartVm> all = new CopyOnWriteArrayList<>();
        agents.refuses = command -> {
            if (command.hasStartVm() || command.hasPrepareIncoming()) {
                all.add(
                        command.hasStartVm()
                                ? command.getStartVm()
                                : command.getPrepareIncoming().getVm());
            }
            return false;
        };
        return all;
    }

    private static void assertFiltered(StartVm start) {
        assertThat(start.getFiltersList()).singleElement().satisfies(filter -> {
            assertThat(filter.getPortGroup().getRulesList())
                    .extracting(FilterRule::getVmId)
                    .containsExactly("", start.getVmId(), "");
            assertThat(filter.getPortGroup().getAddresses(0).getCidr()).isEqualTo("192.0.2.7");
        });
    }

    private void refuseSwitchChanges() {
        Stream.of("host1", "host2").forEach(host -> cluster.host(host).switches.failsAt = ChangeSwitch.Step.APPLY);
    }

    @Test
    void vmThatStartsAtOnceBringsItsFilterToAHostThatLacksTheChange() {
        guard();
        String backup = ended(backUp(), "done");
        send(204, "DELETE", "/vms/web", "");
        putSwitch(GENERAL.formatted(""), "");
        refuseSwitchChanges();
        List<StartVm> arrivals = arrivals();

        restore(backup, "{'startAtOnce': true}");
        until(() -> cluster.vm("web").path("state").asText().equals("running")
                && !text("/volumes").contains("creating"));
        String other = cluster.vm("web").at("/host/name").asText().equals("host1") ? "host2" : "host1";
        send(202, "POST", "/vms/web/actions/move", "{'host': '" + other + "'}");

        until(() -> arrivals.size() == 2);
        arrivals.forEach(NothingIsLostTest::assertFiltered);
    }

    @Test
    void stoppedRolloutKeepsNoRuleFromARestoredVmAndStaysStopped() {
        guard();
        String backup = ended(backUp(), "done");
        send(204, "DELETE", "/vms/web", "");
        refuseSwitchChanges();
        send(202, "PUT", SWITCH, definition(GENERAL.formatted(""), ""));
        until(() -> text("/alarms").contains("alarm-switch-rollout"));
        Stream.of("host1", "host2").forEach(host -> cluster.host(host).switches.failsAt = null);
        List<String> why = rolloutAlarm();
        List<StartVm> arrivals = arrivals();

        assertThat(warnings(restore(backup, "{'startAtOnce': true}"))).containsExactly("filters-back");

        until(() -> !arrivals.isEmpty());
        assertFiltered(arrivals.getFirst());
        assertThat(rolloutAlarm()).isEqualTo(why);
    }

    private List<String> rolloutAlarm() {
        return Objects.requireNonNull(state().alarms().get("ALARM_SWITCH_ROLLOUT/vms"))
                .arguments();
    }

    @Test
    void secondSiteGetsTheRulesAndHearsWhatItLacks(@TempDir Path secondSite) {
        guard();
        send(200, "PATCH", "/vms/web", "{'schedule': {'stop': '19:00'}}");
        ended(backUp(), "done");
        moveTo(secondSite);
        putSwitch("", "");
        send(200, "PUT", "/recovery-plans/shop", "{'repository': 'nas', 'groups': [{'vms': ['web']}]}");
        refuseSwitchChanges();
        List<StartVm> arrivals = arrivals();

        assertThat(job("/recovery-plans/shop/actions/recover", "{'confirm': 'shop'}", "done"))
                .contains("power schedule", "rules for all VMs of office differ");

        assertThat(portGroup().toString()).contains("443", "192.0.2.7");
        assertThat(arrivals.getFirst().getFiltersList().toString()).contains("443", "192.0.2.7");
    }

    @Test
    void settingOfANewerVersionAndAFolderThatIsGoneAreNamed() {
        String folder =
                send(201, "POST", "/folders", "{'name': 'Shop'}").path("id").asText();
        send(200, "PATCH", "/vms/web", "{'folder': '/Shop'}");
        String backup = ended(backUp(), "done");
        edit(
                backup,
                text -> text.replace("\"tpm\"", "\"sealedMemory\":true,\"tpm\"")
                        .replace("\"belongings\":{", "\"belongings\":{\"alibi\":[]"));
        send(204, "DELETE", "/vms/web", "");
        send(204, "DELETE", "/folders/" + folder, "");

        JsonNode answer = restore(backup, "{}");

        assertThat(warnings(answer)).containsExactlyInAnyOrder("unknown", "folder");
        assertThat(answer.toString()).contains("hardware.sealedMemory", "alibi");
    }

    private void edit(String backup, UnaryOperator<String> change) {
        agents.repository.backups.computeIfPresent(
                backup,
                (_, take) -> take.toBuilder()
                        .setDefinition(change.apply(take.getDefinition()))
                        .build());
    }
}
