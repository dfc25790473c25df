package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.api.Api;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A filer's share is copied to another server. No guest reaches the copy, until a person gives it to all hosts. */
@ExtendWith(SharedLab.class)
final class DatastoreCopyTest {
    private static final String VM = "ledger";
    private static final long LIMIT_MILLIS = 60_000;

    private final Path filer = LabPaths.INSIDE.root().resolve("filer");
    private final Path mirror = LabPaths.INSIDE.root().resolve("mirror");
    private final Path next = LabPaths.INSIDE.root().resolve("next-filer");

    private static Typed.Said holdfast(String... arguments) {
        return Typed.cli(SharedLab.lab().manager().address(), arguments);
    }

    private static void done(String... arguments) {
        Typed.Said said = holdfast(arguments);
        assertThat(said.code()).as(said.all()).isZero();
    }

    private static void refused(String words, String... arguments) {
        Typed.Said said = holdfast(arguments);
        assertThat(said.code()).as(said.all()).isNotZero();
        assertThat(said.all().replaceAll("\\s+", " ")).contains(words);
    }

    private static Api.Vm vm() {
        return SharedLab.lab().client().vm(VM);
    }

    private static void awaitAlarms(int count) {
        Waiting.until(
                () -> SharedLab.lab().client().get("/alarms").findValues("code").stream()
                                .filter(code -> code.toString().contains("alarm-datastore-copies"))
                                .count()
                        == count,
                200,
                LIMIT_MILLIS,
                () -> "the alarms are " + SharedLab.lab().client().get("/alarms"));
    }

    private static void move(LabHost host) {
        Waiting.until(() -> holdfast("vm", "move", VM, host.name()).code() == 0, 500, LIMIT_MILLIS, () -> "no move");
        Waiting.until(
                () -> {
                    Api.Vm now = vm();
                    return now.state().equals("running") && now.host().name().equals(host.name());
                },
                200,
                LIMIT_MILLIS,
                () -> SharedLab.cluster().describe(VM));
    }

    /** With other times, every keeper opens its lease areas anew, as after its restart. */
    private static void reopenLeases(Map<String, Object> lease) {
        SharedLab.lab().client().patch("/clusters/" + Cluster.CLUSTER, Map.of("lease", lease));
    }

    @AfterEach
    void usualTimes() {
        reopenLeases(Map.of("profile", LabOptions.DEFAULT_PROFILE));
    }

    @Test
    void noVmCrossesToACopyUntilTheDatastoreGetsItsAddress() throws IOException {
        done(
                "datastore",
                "add",
                "filer",
                "--path",
                Files.createDirectories(filer).toString());
        done("vm", "create", VM, "--cpu", "1", "--memory", "64MiB", "--disk", "filer:1GiB", "--start");
        LabHost home = SharedLab.lab().host(vm().host().name());
        List<LabHost> others = SharedLab.lab().hosts().stream()
                .filter(host -> !host.equals(home))
                .toList();
        LabHost astray = others.getFirst();
        // Every host renews there before the copy is made.
        move(astray);
        move(others.getLast());
        home.run("cp", "-a", filer.toString(), mirror.toString());
        move(home);
        long run = vm().run();

        // At once, so that the agent refuses if the manager knows nothing yet.
        astray.run("mount", "--bind", mirror.toString(), filer.toString());
        holdfast("vm", "move", VM, astray.name());
        awaitAlarms(1);
        refused("two copies", "vm", "move", VM, astray.name());
        assertThat(holdfast("alarm", "list").all()).contains("two copies");

        reopenLeases(Map.of(
                "profile",
                "custom",
                "renewMillis",
                500,
                "lossMillis",
                5000,
                "killMillis",
                500,
                "watchdogMillis",
                3000,
                "inFlightMillis",
                1000,
                "expiryMillis",
                12_000));
        // The alarm's last argument names the hosts of each copy.
        Waiting.until(
                () -> SharedLab.lab().client().get("/alarms").toString().matches(".*\"-?\\d \\S+ \\d \\d+ .*"),
                200,
                LIMIT_MILLIS,
                () -> "the hosts are not told apart: "
                        + SharedLab.lab().client().get("/alarms"));
        awaitAlarms(1);
        refused("two copies", "vm", "move", VM, astray.name());
        refused("two copies", "vm", "move", VM, astray.name(), "--cold");
        assertThat(vm().run()).isEqualTo(run);
        assertThat(vm().state()).isEqualTo("running");
        move(others.getLast());

        astray.run("umount", "--lazy", filer.toString());
        usualTimes();
        awaitAlarms(0);
        move(astray);

        newAddress(home);
        lostAndBack(home);
    }

    private void newAddress(LabHost host) {
        refused("Stop it first", "datastore", "set", "filer", "--path", mirror.toString());
        stop();
        refused("older", "datastore", "set", "filer", "--path", mirror.toString());
        host.run("cp", "-a", filer.toString(), next.toString());
        host.run("rm", "-r", filer.toString());
        refused("datastore set filer", "datastore", "import", "other", "--path", next.toString(), "--former-hosts-off");
        refused("datastore forget filer", "datastore", "remove", "filer");
        done("datastore", "set", "filer", "--path", next.toString());
        done("vm", "start", VM);
        Waiting.until(
                () -> vm().state().equals("running"),
                200,
                LIMIT_MILLIS,
                () -> SharedLab.cluster().describe(VM));
        LabHost there = SharedLab.lab().host(vm().host().name());
        assertThat(there.run("virsh", "domblklist", there.domain(VM))).contains(next.toString());
        awaitAlarms(0);
        refused("Stop it first", "datastore", "forget", "filer", "--confirm", "filer");
        stop();
    }

    private void lostAndBack(LabHost host) {
        Path disk = next.resolve(vm().disks().getFirst().volume());
        host.run("mv", next.toString(), filer.toString());
        refused(VM, "datastore", "forget", "filer");
        done("vm", "delete", VM);
        refused("forget", "volume", "delete", VM + "-disk0");
        done("datastore", "forget", "filer", "--confirm", "filer");
        host.run("mv", filer.toString(), next.toString());
        assertThat(holdfast("volume", "list").all()).doesNotContain(VM);
        assertThat(disk).exists();
    }

    private static void stop() {
        done("vm", "stop", VM, "--force");
        Waiting.until(() -> !vm().host().exists(), 200, LIMIT_MILLIS, () -> VM + " does not stop");
    }
}
