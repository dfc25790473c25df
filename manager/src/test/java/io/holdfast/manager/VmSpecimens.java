package io.holdfast.manager;

import io.holdfast.protocol.agent.CephStatus;
import io.holdfast.protocol.agent.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes VMs that are in a named condition, at a manager with played hosts. */
final class VmSpecimens {
    private final TaskWorld world;
    private final String storage;
    private final String condition;
    private final boolean runs;
    private int lun = 10;

    /** @param row such as {@code ceph/running/encrypted} */
    VmSpecimens(TaskWorld world, String row) {
        this.world = world;
        String[] parts = row.split("/", 3);
        storage = parts[0];
        runs = parts[1].equals("running");
        condition = parts[2];
        equip(world);
        if (condition.matches("replica|test-copy")) {
            equip(site());
        }
    }

    /** Where they are. */
    TaskWorld site() {
        return condition.matches("replica|test-copy") ? world.sites().b : world;
    }

    private void equip(TaskWorld site) {
        site.addRepository();
        site.must("POST", "/datastores", "{'name': 'other', 'sharedPath': {'path': '/srv/other'}}");
        String key = site.must("POST", "/encryption/recovery-key", "")
                .path("recoveryKey")
                .asText();
        site.must("PUT", "/encryption/recovery-key", "{'recoveryKey': '" + key + "'}");
        switch (storage) {
            case "ceph" -> {
                site.agents.ceph = CephStatus.newBuilder()
                        .setFsid("11111111-2222-3333-4444-555555555555")
                        .setReplicas(3)
                        .setMinReplicas(2)
                        .setFailureDomain("host")
                        .setPauseMillis(500)
                        .build();
                site.must(
                        "POST",
                        "/datastores",
                        "{'name': 'ceph', 'ceph': {'monitors': ['127.0.0.1'], 'pool': 'vms', 'username': 'holdfast', 'key': 'AQAAAAAAAAAAABAAgP8AdGVzdC1rZXktb25seQ=='}}");
            }
            case "iscsi" ->
                site.must(
                        "POST",
                        "/datastores",
                        "{'name': 'iscsi', 'iscsi': {'portal': '127.0.0.1:3260', 'target': 'iqn.2026-11.com.example:a', 'leaseLun': 1}}");
            default -> {}
        }
        List.of("host1", "host2").forEach(host -> addDevices(site, host));
        pass(3);
    }

    private void addDevices(TaskWorld site, String host) {
        Report.Builder told = Report.newBuilder();
        List<String> addresses = new ArrayList<>();
        for (int bus = 10; bus < 30; bus++) {
            told.getDevicesBuilder()
                    .addDevicesBuilder()
                    .setAddress("0000:" + bus + ":10.0")
                    .setVendorId("8086")
                    .setProductId("10ca")
                    .setNetworkFunction(true);
            addresses.add("'0000:" + bus + ":10.0'");
        }
        site.cluster.host(host).hardware = told.build();
        pass(2);
        site.cluster.host(host).hardware = Report.getDefaultInstance();
        site.must(
                "POST",
                "/hosts/" + host + "/actions/label-devices",
                "{'addresses': " + addresses + ", 'label': 'fast'}");
    }

    private void pass(int seconds) {
        world.agents.advance(Duration.ofSeconds(seconds));
    }

    private String disk() {
        return "{'datastore': '" + storage + "', 'sizeBytes': 1048576"
                + (storage.equals("iscsi") ? ", 'volume': '" + lun++ + "'}" : "}");
    }

    String otherHost(String vm) {
        return site().hostOf(vm).equals("host1") ? "host2" : "host1";
    }

    /** Gives its name. It has two disks, an adapter, and on request the snapshot "old" if it can have one. */
    String make(boolean withSnapshot) {
        String vm = world.name();
        String path = "/vms/" + vm;
        String more = switch (condition) {
            case "encrypted" -> ", 'encrypted': true";
            case "tpm" -> ", 'hardware': {'firmware': 'uefi', 'tpm': true}";
            case "device" -> ", 'hardware': {'passthrough': ['fast']}";
            case "cold-only" -> ", 'liveMigration': false";
            default -> "";
        };
        world.must(
                "POST",
                "/vms",
                "{'name': '%s', 'cpuCores': 1, 'memoryBytes': 67108864, 'nics': [{'network': 'business'}], 'disks': [%s, %s]%s}"
                        .formatted(vm, disk(), disk(), more));
        if (condition.equals("shared-disk")) {
            world.must(
                    "POST",
                    path + "/disks",
                    "{'datastore': 'shared', 'sizeBytes': 1048576, 'sharing': 'multi-writer'}");
        } else if ((withSnapshot && !storage.equals("iscsi")) || condition.matches("snapshots|half-reverted")) {
            world.finish("POST", path + "/snapshots", "{'name': 'old'}");
        }
        if (runs || condition.matches("suspended|fenced")) {
            world.finish("POST", path + "/actions/start", "");
            world.until(vm, () -> world.state(vm).equals("running"));
        }
        String made = enter(vm, path);
        pass(2);
        return made;
    }

    private String enter(String vm, String path) {
        switch (condition) {
            case "suspended" -> world.finish("POST", path + "/actions/suspend", "");
            case "unmanaged" -> world.must("PATCH", path, "{'desired': 'ignored'}");
            case "fenced" -> world.must("POST", path + "/actions/fence", "{'waitMillis': 20000}");
            case "shutting-down" -> {
                world.agents.guestsShutDown = false;
                world.must("POST", path + "/actions/stop", "{'kill': false}");
            }
            case "half-reverted" -> {
                world.agents.findings.diskWorkFailure = "input/output error";
                world.ended(world.must("POST", path + "/snapshots/old/actions/revert", "")
                        .path("taskId")
                        .asText());
                world.agents.findings.diskWorkFailure = "";
            }
            case "disk-export" -> world.must("POST", path + "/disk-exports", "{'client': 'first'}");
            case "backup" -> {
                world.agents.repository.slow = true;
                String job = world.must("POST", path + "/backups", "{'repository': 'nas'}")
                        .path("id")
                        .asText();
                world.until("the backup", () -> world.agents.repository.underWay.containsKey(job));
            }
            case "migrating" -> {
                world.agents.movesEnd = false;
                world.must("POST", path + "/actions/move", "{'host': '" + otherHost(vm) + "', 'live': true}");
            }
            case "disk-migrating" -> {
                world.agents.mirrorsCatchUp = false;
                world.send(
                        "POST",
                        "/volumes",
                        "{'datastore': 'other', 'replaces': {'vm': '" + vm + "', 'disk': 'disk1'}}");
            }
            case "replicated", "replica", "test-copy" -> {
                world.sites();
                world.must("PUT", "/recovery-plans/" + vm, "{'site': 'b', 'groups': [{'vms': ['" + vm + "']}]}");
                world.sites().awaitRpo(vm);
                return condition.equals("test-copy") ? testCopy(vm) : vm;
            }
            default -> {}
        }
        return vm;
    }

    private String testCopy(String vm) {
        site().must("POST", "/recovery-plans/" + vm + "/actions/test-failover", "{'keepSeconds': 3600}");
        Supplier<Optional<String>> copy = () -> site().get("/vms")
                .path("items")
                .valueStream()
                .filter(its -> its.path("state").asText().equals("running"))
                .map(its -> its.path("name").asText())
                .filter(name -> name.contains(vm))
                .findFirst();
        world.until("the copy", () -> copy.get().isPresent());
        return copy.get().orElseThrow();
    }

    /** Frees its room, and its place in the queues. */
    void retire(String vm) {
        world.agents.repository.slow = false;
        site().send("POST", "/vms/" + vm + "/actions/stop", "{'force': true}");
        site().send("DELETE", "/recovery-plans/" + vm + "?force=true", "");
        pass(2);
    }
}
