package io.holdfast.manager;

import io.holdfast.core.health.PowerState;
import io.holdfast.protocol.agent.CpuAbilities;
import io.holdfast.protocol.agent.DiskFinding;
import io.holdfast.protocol.agent.Usage;
import io.holdfast.protocol.agent.UsageSample;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** For {@link EveryCommandTest}: clusters, hosts, rules, and what failures leave to be seen. */
final class ClusterTrials {
    private ClusterTrials() {}

    static void add(Trials trials) {
        rules(trials);
        cpus(trials);
        drills(trials);
        services(trials);
        hosts(trials);
        wholeCluster(trials);
        oldDatabase(trials);
        failures(trials);
        secondCluster(trials);
    }

    private static void rules(Trials trials) {
        trials.type("rule apart spread vm1 vm2 --soft", "spread");
        trials.type("rule together near twin fresh", "near");
        trials.type("rule hosts licence twin --on host1=10 --on host2", "licence");
        trials.type("rule depends order twin --on imported", "order");
        trials.type("rule list", "spread", "near", "licence", "order");
        trials.type("rule show licence", "host1");
        trials.type("rule remove spread", "spread");
        trials.type("policy preview ok-ok-fault=keep");
        trials.type("policy set ok-ok-fault=keep");
        trials.type("policy show", "ok-ok-fault");
        trials.type("policy show --vm vm1", "ok-ok-fault");
        trials.type("policy reset");
        trials.type("what-if host1", "host1").exits(0, 6);
        trials.type("forecast");
        trials.type("balance");
        trials.type("check", "host1").exits(6);
    }

    private static void cpus(Trials trials) {
        trials.type("cluster cpu", "host1");
        trials.then(typist -> tellCpu(typist, "avx2", "xsaves"));
        trials.type("cluster raise-cpu --all-vms", "EPYC", "7.2.22").untilTaken();
        trials.then(typist -> tellCpu(typist, "avx2"));
        trials.await("/clusters/default/cpu", "/hosts/2/lacks/0", "xsaves");
        trials.type("cluster cpu", "AMD", "xsaves");
        trials.type("cluster raise-cpu --allow-lower", "EPYC");
    }

    private static void tellCpu(Typist typist, String... features) {
        CpuAbilities.Builder cpu = CpuAbilities.newBuilder()
                .setVendor("AMD")
                .addModels("EPYC")
                .addAllFeatures(List.of(features))
                .setQemuVersion(7_002_022)
                .setLibvirtVersion(9_000_000);
        for (String name : List.of("host1", "host2", "host3")) {
            TwinHost host = typist.cluster.host(name);
            host.hardware = host.hardware.toBuilder().setCpu(cpu).build();
        }
    }

    private static void drills(Trials trials) {
        trials.type("drill allow vm1", "vm1");
        trials.type("drill run vm vm1 --dry-run", "vm1").untilTaken();
        trials.type("drill run vm vm1", "vm1");
        trials.type(
                "drill schedule vm vm1 --at " + LocalDate.now(ZoneOffset.UTC).plusDays(9) + "T03:00 --every-days 7");
        trials.keep("drill", "/clusters/default/drills", "/drills/0/id");
        trials.keep("schedule", "/clusters/default/drills", "/schedules/0/id");
        trials.type("drill list", "vm1");
        trials.type("drill show $drill", "vm1");
        trials.type("drill unschedule $schedule");
        trials.type("drill forbid vm1", "vm1");
    }

    private static void services(Trials trials) {
        trials.type("service set pay vm1 vm2=10.0.5.12 --http 8080/health --recovery 60", "pay");
        trials.await("/clusters/default/services/pay", "/state", "up");
        trials.type("vm ended vm2", "vm2").exits(6);
        trials.type("vm fence vm2 --after-its-end", "holdfast vm release vm2");
        trials.type("vm fence vm2", "vm2", "holdfast vm release vm2");
        trials.type("vm ended vm2", "vm2");
        trials.type("vm release vm2", "vm2");
        trials.awaitVm("vm2", "running");
        trials.type("service list", "pay", "http 8080/health");
        trials.type("service show pay", "10.0.5.12");
        trials.type("service remove pay", "pay");
    }

    private static void hosts(Trials trials) {
        trials.then(typist -> {
            String host = typist.cluster.hostOf("vm1");
            typist.values.put("host", host);
            Usage usage = Usage.newBuilder().setCpuCores(0.5).build();
            typist.agents.sample(
                    typist.cluster.host(host),
                    UsageSample.newBuilder()
                            .setHost(usage)
                            .putVms(typist.cluster.vmId("vm1"), usage)
                            .build());
        });
        trials.type("performance host $host");
        trials.type("performance vm vm1");
        trials.type("report", "shared");
        trials.type("report vms --since 7d", "vm1");
        trials.type("host set host1 --rack a1", "host1");
        trials.type("host set host1 --site north", "host1");
        trials.type("host set host2 --site south", "host2");
        trials.type("cluster set default --management-site 10.0.3.5=third --reserve-site false", "default");
        trials.type("cluster show default", "10.0.3.5=third");
        trials.type("rule sites home twin --on north=5,south --soft", "home");
        trials.type("rule show home", "north=5 south=0");
        trials.type("rule apart home twin imported --by-site --soft --replace", "home");
        trials.type("rule remove home", "home");
        trials.type("what-if --site north --plane link", "host1").exits(0, 6);
        trials.type("host set host2 --site north", "host2");
        trials.type("host list", "host1", "host3");
        trials.type("host show host1", "a1", "bmc-host1", "vmbr0");
        trials.type("host power-on host3", "host3");
        trials.then(typist -> typist.manager.measured("host1"));
        trials.type("host show host1", "ipmi", "5.1 s", "0.4 ms", "900 MiB/s");
        trials.type("host maintenance host3 on --no-drain", "host3");
        trials.type("host maintenance host3 on", "host3");
        trials.type("qualify host3 --no-watchdog --no-power-off", "host3").untilTaken();
        trials.type("qualify host3 --report", "host3");
        trials.type("host maintenance host3 off", "host3").untilTaken();
        trials.type("host lift-hold host3", "host3");
        trials.type("ha status", "manager-1");
        trials.type("spare list");
        trials.type("spare after 60");
        // Only a pair has spares.
        trials.type("spare remove 10.0.0.9", "10.0.0.9").exits(3);
    }

    private static void wholeCluster(Trials trials) {
        trials.then(typist -> typist.agents.supportReport = SupportBundleTest.packed("a line of the log"));
        trials.type("support bundle $here/support.zip", "support.zip");
        trials.type("cluster shutdown default --confirm other", "default").exits(4);
        trials.type("cluster shutdown default --confirm default", "systemctl poweroff");
        trials.await("/status", "/vms/running", "0");
        trials.type("cluster start", "default");
        trials.awaitVm("vm1", "running");
        trials.awaitVm("vm2", "running");
    }

    /** The manager gets a database back that does not know the last start of vm2. */
    private static void oldDatabase(Trials trials) {
        trials.then(typist -> typist.restartManager(
                stopped -> Files.copy(typist.state().resolve("holdfast.db"), typist.folder.resolve("old.db"))));
        trials.await("/status", "/hosts/connected", "3");
        trials.type("vm stop vm2 --force", "vm2");
        trials.awaitVm("vm2", "stopped");
        trials.type("vm start vm2", "vm2").untilTaken();
        trials.awaitVm("vm2", "running");
        trials.type("vm stop vm1 --force", "vm1");
        trials.awaitVm("vm1", "stopped");
        trials.then(typist -> typist.agents.findings.byVolume.put(
                "vm1.img", DiskFinding.newBuilder().setOwnerVmId("another").build()));
        trials.then(typist -> typist.restartManager(stopped -> Files.copy(
                typist.folder.resolve("old.db"),
                typist.state().resolve("holdfast.db"),
                StandardCopyOption.REPLACE_EXISTING)));
        trials.type("cluster adopt default --confirm default --without gone", "default")
                .untilTaken();
        trials.type("cluster set default --ha-mode active", "default").untilTaken();
        trials.await("/vms/vm1", "/unverified/arguments/1", "differs-owner");
        trials.type("vm show vm1", "holdfast vm accept");
        trials.type("vm start vm1", "holdfast vm accept").exits(4);
        trials.type("vm accept vm1", "vm1");
        trials.type("vm start vm1", "vm1").untilTaken();
        trials.awaitVm("vm1", "running");
    }

    /** A host dies with its BMC, so that only a person can say that it is off. */
    private static void failures(Trials trials) {
        trials.then(typist -> {
            String host = typist.cluster.hostOf("vm1");
            typist.values.put("host", host);
            typist.panel.set(typist.cluster.bmc(host), PowerState.UNREACHABLE);
            typist.cluster.host(host).powerOff();
        });
        trials.type("host confirm-isolation $host --confirm $host --reason 'both plugs pulled'", "$host")
                .untilTaken();
        trials.await("/status", "/activeFailovers", "0");
        trials.type("failover list", "$host");
        trials.type("failover show", "$host", "vm1");
        trials.keep("failover", "/failovers/latest", "/id");
        trials.keep("record", "/failover-records?failover=$failover", "/items/0/id");
        trials.type("failover records", "$record");
        trials.type("failover save --out $here", "$record");
        trials.type("verify $here/$record.hfr", "vm1");
        trials.type("alarm list", "$host");
        trials.type("alarm acknowledge alarm-host-down --comment 'new board'", "alarm-host-down");
        trials.type("alarm silence --host $host --for 2h");
        trials.type("alarm show alarm-host-down", "$host", "new board", "holdfast failover show");
        trials.keep("silence", "/silences", "/items/0/id");
        trials.type("alarm silences", "$silence", "$host");
        trials.type("alarm unsilence $silence", "$silence");
        trials.type("approval list");
        trials.type("alarm unacknowledge alarm-host-down", "alarm-host-down");
        trials.type("threshold set vm-cpu vm1 --limit 77 --lasting 10m", "vm1", "77");
        trials.type("threshold list", "snapshot-age", "vm1");
        trials.type("threshold reset vm-cpu vm1", "vm1");
        trials.type("event list", "$host");
        trials.type("availability", "vm1");
        trials.type("status", "manager-1");
        trials.type("cluster release-brake");
        trials.type("host replace $host --address 10.0.0.91 --out $here/replaced", "$host")
                .untilTaken();
    }

    private static void secondCluster(Trials trials) {
        trials.type("cluster add branch --reserve-hosts 0", "branch");
        trials.type("cluster set branch --starts-per-host 3", "branch");
        trials.type("cluster set branch --host-memory 3GiB --host-memory-per-vm 0", "branch");
        trials.type(
                "cluster set branch --move-network 10.0.9.0/24 --move-streams 8 --move-pause-millis 5000 --hardware-action evacuate",
                "branch");
        trials.await("/clusters/branch", "/hardwareAction", "evacuate");
        trials.type("cluster set branch --patience-millis 21000 --power-on-after-fence false", "branch");
        trials.await("/clusters/branch", "/powerOnAfterFence", "false");
        trials.type("cluster set branch --power-off-on-hang true", "branch");
        trials.await("/clusters/branch", "/powerOffOnHang", "true");
        trials.type("cluster show branch", "+ 2 %", "10.0.9.0/24", "5000 ms", "21000 ms");
        trials.type("cluster list", "default", "branch");
        trials.type("cluster show branch", "branch");
        trials.type("host add far --address 10.0.1.1 --cluster branch --network business=vmbr0:b0", "far");
        trials.type("host enrol far --out $here/far", "far");
        trials.type("host move far --cluster default").exits(4);
        trials.type("vm migrate vm1 --cluster branch --dry-run").exits(4);
        trials.type("template migrate --in-cluster branch --cluster default", "branch");
        trials.type("cluster retire branch --to default --dry-run", "far");
        trials.type("cluster remove branch").exits(4);
        trials.type("host remove far", "far");
        trials.type("cluster remove branch", "branch");
        trials.then(typist -> typist.values.put("host", typist.cluster.hostOf("vm1")));
        trials.type("host reboot $host", "$host");
        trials.type("host shutdown $host", "$host");
    }
}
