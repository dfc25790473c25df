package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.holdfast.agent.state.FirmwareContent;
import io.holdfast.agent.state.FirmwareImage;
import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.GrowDisk;
import io.holdfast.protocol.agent.GuestDevices.DiskBus;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.MirrorDisk;
import io.holdfast.protocol.agent.MirrorStatus;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.PlugDevice;
import io.holdfast.protocol.agent.ReceiverStatus;
import io.holdfast.protocol.agent.Receiving;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.agent.ReplicaWork;
import io.holdfast.protocol.agent.SenderStatus;
import io.holdfast.protocol.agent.Sending;
import io.holdfast.protocol.agent.ShutDownVm;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.UnplugDevice;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplicationTest extends ReplicationRig {
    private static final String SPOOLS = "/var/lib/libvirt/qemu/domain-*";
    private static final int BLOCKS = 2000;

    @Test
    void eachPointIsOneInstantOfAllDisksAlsoWhenItsProcessesAreKilled() throws Exception {
        guestRuns();
        send(DISKS);
        long compared = fresh().getComparedBytes();
        FutureTask<String> writer = writeInTurn();
        Set<Integer> seen = new HashSet<>();
        for (int i = 0; i < 3; i++) {
            fresh();
            seen.add(writesIn(hold("drill-" + i).getTag()));
        }
        assertThat(fresh().getComparedBytes()).isEqualTo(compared);

        agent.agent()
                .children()
                .filter(child -> child.info().command().orElse("").endsWith("daemon"))
                .forEach(ProcessHandle::destroyForcibly);
        assertThat(ended().getEndCause()).isEqualTo(EndCause.END_CAUSE_CRASHED);
        receive(ReplicaWork.newBuilder().setHome(1));
        shell("timeout 120 bash -c 'until compgen -G \"" + SPOOLS + "/cut-spool1\"; do sleep 0.01; done' >/dev/null");
        agent.kill();
        manager.forgetReport();
        agent.start();
        ended();
        receive(ReplicaWork.newBuilder().setHome(1));
        assertThat(fresh().getComparedBytes()).isZero();
        seen.add(writesIn(hold("later").getTag()));
        shell("touch new-enough");
        writer.get();
        assertThat(seen).hasSizeGreaterThan(1);
        fresh();
        equal();

        ReplicaPoint old = hold("drill-1");
        int writes = writesIn(old.getTag());
        assertThat(settle(old.getId()))
                .startsWith("settled: " + old.getId())
                .contains(" abc disk0,disk1 ", old.getTag());
        assertThat(writesIn("")).isEqualTo(writes);
        order.clear();
        status();
        await().atMost(SOON).until(() -> !qemu("query-named-block-nodes").contains("holdfast-replica"));
        assertThat(qemu("query-named-block-nodes") + qemu("query-jobs")).doesNotContain("cut-");
        await().atMost(SOON).until(() -> !host.run("ss", "-ltn").contains(":7423"));
    }

    @Test
    void dailyAndNamedPointsOutliveHourlyOnesAndTheirReceiver() throws Exception {
        guestRuns();
        send(DISKS);
        String daily = fresh().getPoint().getId();
        Receiving.Builder taking =
                order.getReceivingsBuilder(0).setKeepEverySeconds(1).setKeep(1).setKeepDays(1000);
        String dailyTag = kept(point -> point.getId().equals(daily)).getTag();
        write(0, "-P 7 1M 4k");
        fresh();
        taking.getEditBuilder().setName("patch");
        ReplicaPoint named = kept(point -> point.getName().equals("patch"));
        taking.clearEdit();
        write(0, "-P 8 1M 4k");
        String last = fresh().getPoint().getId();
        kept(point -> point.getId().equals(last));
        stop(REPLICA, replicaRun, false);
        receive(ReplicaWork.newBuilder().setHome(1));
        kept(point -> point.getTag().equals(dailyTag));

        taking.getEditBuilder().setTag(dailyTag);
        await().atMost(SOON).until(() -> !status().toString().contains(dailyTag));
        taking.setKeep(0).setKeepDays(0);
        await().atMost(SOON).until(() -> status().getReceivers(0).getKeptList().equals(List.of(named)));
        assertThat(settle(named.getId())).startsWith("settled: " + named.getId());
        shell("qemu-io -c 'read -q -P 7 1M 4k' new-disk0");
        assertThat(host.run("qemu-img", "snapshot", "-l", store + "/new-disk0"))
                .contains(named.getTag())
                .doesNotContain(dailyTag);
    }

    @Test
    void onlyWhatHasChangedCrossesTheLink() throws Exception {
        stop(REPLICA, replicaRun, false);
        shell(
                "qemu-io -c 'write -P 1 9G 2M' disk0 >/dev/null; qemu-io -c 'write -P 1 9G 1028k' -c 'write 5G 4k' new-disk0 >/dev/null");
        receive(ReplicaWork.newBuilder().setHome(1));
        guestRuns();
        long sent = send(DISKS).getSentBytes();
        SenderStatus first = fresh();
        assertThat(first.getSentBytes() - sent).isBetween(MIB - 4096L, 1L * MIB);
        FileTime written = Files.getLastModifiedTime(store.resolve("new-journal"));
        assertThat(fresh().getPoint().getId()).isEqualTo(first.getPoint().getId());
        assertThat(Files.getLastModifiedTime(store.resolve("new-journal"))).isEqualTo(written);

        write("-P 2 8M 4k");
        String backup = held("a");
        write("-P 3 60k 8k");
        assertThat(fresh().getSentBytes() - first.getSentBytes()).isBetween(24L << 10, 36L << 10);
        release();
        done(backup);
        equal();

        // More than the journal takes, on a slow link, and a backup that needs QEMU's only NBD server.
        order.getLinksBuilder(0).setBytesPerSecond(2 * SLOW_LINK);
        status();
        write(0, "-P 4 1G 20M");
        write(0, "-z 9G 64M");
        await().atMost(SOON).until(() -> status().getSenders(0).getStage() == SenderStatus.Stage.CATCHING_UP);
        ReceiverStatus behind = status().getReceivers(0);
        assertThat(behind.getKept(0).getId()).isEqualTo(behind.getPoint().getId());
        backUp("b");
        order.getLinksBuilder(0).clearBytesPerSecond();
        assertThat(fresh().getComparedBytes()).isEqualTo(first.getComparedBytes());
        equal();
    }

    @Test
    void aVmThatIsOffSendsItsLastWritesAndItsFirmware() throws Exception {
        FirmwareContent keys = new FirmwareContent(ByteString.copyFromUtf8("uefi"), ByteString.copyFromUtf8("tpm"));
        FirmwareImage.create(store.resolve("new.raw"), keys);
        shell("qemu-img convert -O qcow2 new.raw firmware");
        guestRuns();
        send(DISKS);
        long compared = fresh().getComparedBytes();
        manager.ask(
                Command.newBuilder()
                        .setShutDownVm(ShutDownVm.newBuilder().setVmId(VM).setRun(run)),
                SOON);
        write("-P 5 1M 12k");
        host.run("virsh", "destroy", "--graceful", VM);
        order.getSendingsBuilder(0).setOff(true).addDisks(disk("firmware", DiskFormat.DISK_FIRMWARE));
        SenderStatus last = fresh();
        assertThat(last.getPoint().getOff()).isTrue();
        assertThat(last.getComparedBytes()).isEqualTo(compared);
        equal();
        assertThat(firmware("new-firmware")).isEqualTo(keys);

        guestRuns();
        write("-P 6 2M 4k");
        stop(VM, run, true);
        await().atMost(SOON).until(() -> status().getSenders(0).getProblem().contains("has been started since"));
        order.getSendingsBuilder(0).setRun(run);
        assertThat(fresh().getComparedBytes()).isGreaterThan(compared);
        equal();
        order.getReceivingsBuilder(0).setPeer("manager");
        await().atMost(SOON)
                .until(() -> status().getSenders(0).getProblem().contains("not receive this VM from this site"));
    }

    @Test
    void pointsFollowDisksThatComeGrowMoveAndGo() throws Exception {
        // An odd run has SCSI disks, which leave without the guest's help.
        run += run % 2;
        shell("qemu-io -f raw -c 'write -P 1 8M 4k' disk1 >/dev/null");
        assertThat(start(StartVm.newBuilder().addDisks(DISKS.getFirst()))).isEmpty();
        Disk seed = DISKS.getLast().toBuilder().setReadOnly(true).build();
        send(List.of(DISKS.getFirst(), seed));
        assertThat(fresh().getPoint().getDiskIdsList()).containsExactly("disk0");
        PlugDevice.Builder plug =
                PlugDevice.newBuilder().setVmId(VM).setRun(run).setDisk(seed);
        plug.getDevicesBuilder().setDiskBus(DiskBus.VIRTIO_SCSI);
        obeys(Command.newBuilder().setPlugDevice(plug));
        long compared = fresh().getComparedBytes();

        Disk grown = DISKS.getFirst().toBuilder().setSizeBytes(1L << 40).build();
        obeys(Command.newBuilder()
                .setGrowDisk(GrowDisk.newBuilder().setVmId(VM).setRun(run).setDisk(grown)));
        write(0, "-P 2 1000G 4k");
        await().atMost(SOON).until(() -> status().getSenders(0).getProblem().contains("its replica so far"));
        stop(REPLICA, replicaRun, false);
        shell("qemu-img resize -q new-disk0 1T");
        receive(ReplicaWork.newBuilder().setHome(1));
        assertThat(fresh().getComparedBytes()).isEqualTo(compared);
        equal();

        obeys(Command.newBuilder()
                .setUnplugDevice(
                        UnplugDevice.newBuilder().setVmId(VM).setRun(run).setDisk(seed)));
        assertThat(fresh().getPoint().getDiskIdsList()).containsExactly("disk0");
        Disk moved = grown.toBuilder().setVolume("new-place").build();
        MirrorDisk.Builder mirror =
                MirrorDisk.newBuilder().setVmId(VM).setRun(run).setSource(grown).setTarget(moved);
        move(mirror, MirrorStatus.Found.CAUGHT_UP);
        write(0, "-P 3 0 4k");
        move(mirror.setStep(MirrorDisk.Step.SWITCH), MirrorStatus.Found.SWITCHED);
        move(mirror.setStep(MirrorDisk.Step.RESUME), MirrorStatus.Found.OVER);
        await().atMost(SOON).until(() -> status().getSenders(0).getProblem().contains("has not named"));
        order.getSendingsBuilder(0).clearDisks().addDisks(moved);
        fresh();
        shell("qemu-img compare -qU new-place new-disk0");
    }

    @Test
    void aPointOfARunningVmHasItsUefiVariables() throws Exception {
        shell("qemu-img create -q -f qcow2 firmware 8M");
        List<Disk> disks = List.of(DISKS.getLast(), disk("firmware", DiskFormat.DISK_FIRMWARE));
        Hardware.Builder uefi = Hardware.newBuilder().setUefi(true).setMachine(Machine.Q35);
        assertThat(start(StartVm.newBuilder().addAllDisks(disks).setHardware(uefi)))
                .isEmpty();
        host.run("virsh", "suspend", VM);
        send(disks);
        await().atMost(SOON)
                .until(() ->
                        fresh().getPoint().getId().equals(fresh().getPoint().getId()));
        await().atMost(SOON).until(() -> firmware("new-firmware").equals(firmware("firmware")));
        assertThat(firmware("new-firmware")).isNotEqualTo(FirmwareContent.NEW);
    }

    @Test
    void anEncryptedVmReachesOnlyAnEncryptedReplicaAndLeavesNoPlainTextOnItsWay() throws Exception {
        encryptDisks();
        guestRuns();
        write("-P 77 1M 1M");
        send(disks);
        await().atMost(SOON).until(() -> status().getSenders(0).getProblem().contains("its replica is not"));
        stop(REPLICA, replicaRun, false);
        for (String id : List.of("disk0", "disk1", "firmware", "journal")) {
            encrypted(id, "new-" + id, DiskFormat.DISK_QCOW2, id.equals("disk0") ? 10L << 30 : 16L * MIB);
        }
        replicaSuffix = KEY + "qcow2";
        receive(ReplicaWork.newBuilder().setHome(1));
        long compared = fresh().getComparedBytes();
        ReplicaPoint old = hold("old");
        shell("cp " + disks.getFirst().getVolume() + " new-old");

        // On this link the spools stay open.
        order.getLinksBuilder(0).setBytesPerSecond(SLOW_LINK);
        status();
        write(0, "-P 77 9G 8M");
        String spools = "$(find /proc/" + agent.agent().pid() + "/fd -lname '*cut-spool0 (deleted)' 2>/dev/null)";
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(Program.of("sh", "-c", "cp " + spools + " " + store + "/new-spool")
                                .run()
                                .failed())
                        .isFalse());
        noPlainTextIn("new-spool");
        order.getLinksBuilder(0).clearBytesPerSecond();

        write("-P 3 60k 8k");
        assertThat(fresh().getComparedBytes()).isEqualTo(compared);
        equalDecrypted();

        write("-P 77 5M 12k");
        stop(VM, run, true);
        order.getSendingsBuilder(0).setOff(true);
        await().atMost(SOON).until(() -> fresh().getPoint().getOff());
        equalDecrypted();
        noPlainTextIn("new*");
        assertThat(settle(old.getId())).startsWith("settled: " + old.getId());
        sameContent("new-old", "new-disk0" + replicaSuffix);
    }

    @Test
    void aNewPlanTakesUpAReplicaAfterAFailback() throws Exception {
        stop(REPLICA, replicaRun, false);
        receive(ReplicaWork.newBuilder().setPlan("old").setHome(3));
        guestRuns();
        write("-P 1 0 4k");
        send(DISKS);
        order.getSendingsBuilder(0).setHome(3);
        long compared = fresh().getComparedBytes();
        ReplicaPoint old = hold("old");

        stop(REPLICA, replicaRun, false);
        write("-P 2 0 4k");
        receive(ReplicaWork.newBuilder().setPlan("new").setHome(1));
        order.getSendingsBuilder(0).setHome(1);
        assertThat(fresh().getComparedBytes()).isEqualTo(compared);
        equal();
        assertThat(settle(old.getId())).startsWith("settled: " + old.getId());
    }

    @Test
    void aDiskThatWasLentWhileItsVmWasOffIsCompared() throws Exception {
        guestRuns();
        send(DISKS);
        fresh();
        manager.ask(
                Command.newBuilder()
                        .setShutDownVm(ShutDownVm.newBuilder().setVmId(VM).setRun(run)),
                SOON);
        host.run("virsh", "destroy", "--graceful", VM);
        Sending.Builder sending = order.getSendingsBuilder(0).setOff(true);
        assertThat(fresh().getPoint().getOff()).isTrue();

        // With the link down, and as on a SAN: the time of the last write tells nothing.
        String receiver = sending.getReceiver();
        sending.clearReceiver();
        status();
        shell("touch -r disk1 new-time; qemu-io -f raw -c 'write -q -P 1 0 4k' disk1; touch -r new-time disk1");
        sending.putPluggedWallMillis(DISKS.getLast().getDiskId(), 1);
        assertThat(status().getSenders(0).getPoint().getOff()).isFalse();
        sending.setReceiver(receiver);
        assertThat(fresh().getPoint().getOff()).isTrue();
        equal();

        // No order tells of this one.
        shell("qemu-io -c 'write -q -P 2 0 4k' disk0");
        long compared = fresh().getComparedBytes();
        equal();
        assertThat(fresh().getComparedBytes()).isEqualTo(compared);
    }

    @Test
    void aLargeBacklogIsCutBeforeItsInterval() throws Exception {
        guestRuns();
        send(DISKS);
        fresh();
        order.getSendingsBuilder(0).setIntervalMillis(3_600_000);
        // Together they are more than the journal takes.
        for (int part = 1; part <= 3; part++) {
            String before = status().getSenders(0).getPoint().getId();
            write(0, "-P 1 " + part + "G 6M");
            await().atMost(SOON)
                    .until(() -> !status().getSenders(0).getPoint().getId().equals(before));
        }
        order.getSendingsBuilder(0).setIntervalMillis(200);
        fresh();
        equal();
    }

    private void equalDecrypted() throws Exception {
        for (Disk disk : disks) {
            sameContent(disk.getVolume(), "new-" + disk.getDiskId() + replicaSuffix);
        }
    }

    private FirmwareContent firmware(String volume) throws Exception {
        shell("qemu-img convert -U -O raw " + volume + " new.raw");
        return FirmwareImage.newest(store.resolve("new.raw")).content();
    }

    private void move(MirrorDisk.Builder step, MirrorStatus.Found found) {
        await().atMost(SOON)
                .until(() -> obeys(Command.newBuilder().setMirrorDisk(step))
                                .getMirror()
                                .getFound()
                        == found);
    }

    private CommandResult obeys(Command.Builder command) {
        CommandResult result = manager.ask(command, SOON);
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
        return result;
    }

    /** Write n goes to disk n % 2, and follows the end of the one before. Each lap over the blocks has its number. */
    private FutureTask<String> writeInTurn() {
        String script = """
                for ((n = 0; ; n++)); do
                  [ -e %s/new-enough ] && break
                  for disk in %s %s; do
                    echo "qemu-monitor-command %s --hmp 'qemu-io -d $disk \\"write -q -P $((n / %5$d + 1)) $((n * 17 %% %5$d * 4))k 4k\\"'"
                  done
                  sleep 0.02
                done | virsh >/dev/null
                """.formatted(store, device(0), device(1), VM, BLOCKS);
        FutureTask<String> writer = new FutureTask<>(() -> {
            String said = host.run("bash", "-c", script);
            write("-z 8M 4k");
            return said;
        });
        Thread.ofPlatform().daemon().start(writer);
        return writer;
    }

    /** How many writes a kept point has, or the replica itself. It must have none after one that it lacks. */
    private int writesIn(String tag) throws Exception {
        List<byte[]> disks = new ArrayList<>();
        for (Disk disk : DISKS) {
            shell("qemu-img convert -U " + (tag.isEmpty() ? "" : "-l " + tag) + " new-" + disk.getDiskId()
                    + " new.raw");
            try (InputStream in = Files.newInputStream(store.resolve("new.raw"))) {
                disks.add(in.readNBytes(BLOCKS * 4096));
            }
        }
        int[] laps = IntStream.range(0, 2 * BLOCKS)
                .map(n -> disks.get(n % 2)[n / 2 * 17 % BLOCKS * 4096])
                .toArray();
        assertThat(IntStream.range(1, laps.length).filter(n -> laps[n] > laps[n - 1]))
                .as("writes out of order")
                .isEmpty();
        return IntStream.of(laps).sum();
    }
}
