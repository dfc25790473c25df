package io.holdfast.agent.replication;

import io.holdfast.agent.backup.DirtyBitmaps;
import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.lease.DatastoreLease;
import io.holdfast.agent.replication.blocks.Extents;
import io.holdfast.agent.state.FirmwareContent;
import io.holdfast.agent.vm.DiskTurns;
import io.holdfast.agent.vm.FirmwareVolume;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.RunFirmware;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.Sending;
import io.holdfast.protocol.replica.DiskState;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Brings the replica of a running VM one step on: by a cut if the changes allow it, else by a catch-up. */
final class RunningSource {
    /** A renewal that has ended so lately shows that the storage answers. */
    private static final int FRESH_MILLIS = 400;

    private static final int RENEWAL_WAIT_MILLIS = 1000;

    /** How a round has ended. */
    enum Result {
        POINT,
        CAUGHT_UP,
        /** The VM starts, moves or ends, or other work has its disks. */
        NO_TURN
    }

    private final VmCommands.Parts parts;
    private final GuestQemu qemu;
    private final CutPace pace;

    RunningSource(VmCommands.Parts parts, GuestQemu qemu, CutPace pace) {
        this.parts = parts;
        this.qemu = qemu;
        this.pace = pace;
    }

    /** @param caughtUp in the round before. Another catch-up might leave no less */
    Result send(Round round, boolean caughtUp) throws IOException {
        if (!(turn(round.order()).orElse(null) instanceof DiskTurns.Turn turn)) {
            return Result.NO_TURN;
        }
        try (turn;
                Closeable _ = qemu::tidy) {
            qemu.tidy();
            round.instant();
            List<LiveDisk> disks = look(round);
            Optional<String> firmware = firmware(round.order()).map(RunningSource::name);
            long backlog = disks.stream().mapToLong(LiveDisk::backlogBytes).sum();
            round.figures().backlog(backlog);
            pace.round(backlog, round.replica().getJournalBytes(), Waits.nowMillis());
            boolean tracked = disks.stream().allMatch(LiveDisk::tracked);
            List<String> ids = new ArrayList<>(
                    Replica.ids(disks.stream().map(LiveDisk::state).toList()));
            firmware.ifPresent(_ -> ids.add(FirmwareVolume.DISK_ID));
            if (tracked
                    && backlog == 0
                    && firmware.stream().allMatch(name -> hasFirmware(round, name))
                    && round.describes(ids)) {
                turn.close();
                round.confirm();
                return Result.POINT;
            }
            qemu.requireNoCopy();
            if (tracked && (caughtUp || round.fitsJournal(backlog)) && cut(round, disks, turn)) {
                return Result.POINT;
            }
            qemu.tidy();
            catchUp(round, disks, turn);
            return Result.CAUGHT_UP;
        }
    }

    private Optional<DiskTurns.Turn> turn(Sending order) throws IOException {
        for (String datastore : parts.localRuns()
                .find(order.getVmId())
                .map(LocalRun::datastores)
                .orElse(Set.of())) {
            awaitRenewal(
                    parts.leases().find(datastore).orElseThrow(() -> new IOException("a lease of the VM is gone")));
        }
        return parts.localRuns().turns().tryAlone(order.getVmId(), order.getRun());
    }

    /**
     * A cut on a storage that pauses freezes the whole guest. Where renewals are rare, one that is not late will do.
     */
    private static void awaitRenewal(DatastoreLease lease) throws IOException {
        long periodMillis = lease.times().renewNanos() / 1_000_000;
        long begun = Waits.nowMillis();
        while (true) {
            LeaseStatus.Builder status = lease.status();
            long since = status.getAgeMillis() - status.getLastWriteMillis();
            long due = periodMillis - status.getAgeMillis();
            boolean waited = Waits.nowMillis() + Math.max(0, due) - begun >= RENEWAL_WAIT_MILLIS;
            if (status.getAgeMillis() >= 0 && since <= FRESH_MILLIS + (waited ? periodMillis : 0)) {
                return;
            }
            if (waited) {
                throw new IOException("a datastore of the VM does not answer");
            }
            Waits.sleep(Math.max(0, due) + 100);
        }
    }

    private List<LiveDisk> look(Round round) throws IOException {
        List<LiveDisk> disks = new ArrayList<>();
        for (Map.Entry<String, DirtyBitmaps.Node> each :
                qemu.disks(round.order()).entrySet()) {
            round.requireRoom(each.getKey(), each.getValue().sizeBytes());
            LiveDisk disk = LiveDisk.of(each.getValue(), round.known(each.getKey()));
            if (round.sends(each.getKey())) {
                disks.add(disk);
            }
            for (String spent : disk.spentBitmaps()) {
                qemu.removeBitmap(each.getValue().name(), spent);
            }
        }
        return disks;
    }

    /** Nothing is sent within the turn: a dead link must hold up no other work. */
    private boolean cut(Round round, List<LiveDisk> disks, DiskTurns.Turn turn) throws IOException {
        boolean encrypted = round.order().getDisksList().stream().anyMatch(disk -> Encryption.of(disk.getVolume()));
        try (Cut cut = new Cut(qemu, disks, encrypted)) {
            if (!cut.reserve()) {
                return false;
            }
            String point = Names.random();
            round.instant();
            cut.begin(point);
            List<SpoolFile> spools = cut.finish(turn);
            qemu.tidy();
            turn.close();
            send(round, point, disks, spools);
            return true;
        }
    }

    private void send(Round round, String point, List<LiveDisk> disks, List<SpoolFile> spools) throws IOException {
        List<DiskState> before =
                new ArrayList<>(disks.stream().map(LiveDisk::state).toList());
        List<DiskState> after = new ArrayList<>();
        before.forEach(disk -> after.add(Round.based(disk.getDiskId(), List.of(point))));
        FirmwareContent changed = null;
        if (firmware(round.order()).orElse(null) instanceof RunFirmware firmware) {
            String name = name(firmware);
            changed = hasFirmware(round, name) ? null : firmware.present();
            before.add(Round.based(FirmwareVolume.DISK_ID, changed == null ? List.of(name) : List.of()));
            after.add(Round.based(FirmwareVolume.DISK_ID, name.equals(name(firmware)) ? List.of(name) : List.of()));
        }
        long bytes = spools.stream().mapToLong(SpoolFile::changedBytes).sum();
        round.open(before, !round.replica().getWhole() || !round.fitsJournal(bytes));
        for (int i = 0; i < disks.size(); i++) {
            String disk = before.get(i).getDiskId();
            spools.get(i).each((offset, data) -> round.data(disk, offset, data));
        }
        if (changed != null) {
            round.firmware(changed);
        }
        round.commit(point, after);
    }

    private Optional<RunFirmware> firmware(Sending order) throws IOException {
        if (FirmwareVolume.among(order.getDisksList()).isEmpty()) {
            return Optional.empty();
        }
        Optional<RunFirmware> found = parts.firmware().find(parts, order.getVmId(), order.getRun());
        // A run that has ended has none either, and its point must not go without.
        if (parts.localRuns()
                .find(order.getVmId())
                .filter(run -> run.run() == order.getRun() && run.lasting())
                .isEmpty()) {
            throw new IOException("the VM has ended");
        }
        return found;
    }

    private static String name(RunFirmware firmware) {
        return firmware.savedDigest().map(Names::of).orElseGet(Names::random);
    }

    private static boolean hasFirmware(Round round, String name) {
        return round.known(FirmwareVolume.DISK_ID).getBasesList().contains(name);
    }

    private void catchUp(Round round, List<LiveDisk> disks, DiskTurns.Turn turn) throws IOException {
        List<Pass> passes = new ArrayList<>();
        String name = Names.random();
        for (LiveDisk disk : disks) {
            DiskState state = disk.state();
            if (state.getPass().isEmpty()) {
                qemu.ask(
                        "transaction",
                        Map.of("actions", DirtyBitmaps.beginPoint(disk.node().name(), name)));
                state = state.toBuilder().setPass(name).build();
            }
            Extents changes = disk.tracked() ? qemu.changes(disk.node(), disk.base()) : null;
            passes.add(new Pass(round, state, qemu.data(disk.node()), changes));
        }
        turn.close();
        round.open(passes.stream().map(Pass::state).toList(), true);
        Pass.sendAll(passes, true);
    }

    /** Takes a verification further, beside the guest. False: not now. */
    boolean verify(Round round, Verification verification, long untilMillis) throws IOException {
        if (!(turn(round.order()).orElse(null) instanceof DiskTurns.Turn turn)) {
            return false;
        }
        try (turn;
                Closeable _ = qemu::tidy) {
            qemu.tidy();
            qemu.requireNoCopy();
            List<DiskCheck> checks = new ArrayList<>();
            for (LiveDisk disk : look(round)) {
                if (!disk.tracked()) {
                    return false;
                }
                checks.add(new DiskCheck(
                        round,
                        disk.state(),
                        qemu.data(disk.node()),
                        qemu.changes(disk.node(), disk.base()),
                        this::drain));
            }
            turn.close();
            verification.advance(round, checks, untilMillis);
            return true;
        }
    }

    /** QEMU marks a write only at its end, when it may have been read already. Any transaction waits for that end. */
    private void drain() throws IOException {
        qemu.ask("transaction", Map.of("actions", List.of()));
    }

    /** What has changed since a point, without a word with the replica. Empty: it can't be told now. */
    OptionalLong backlogBytes(Sending order, String point) throws IOException {
        if (!(turn(order).orElse(null) instanceof DiskTurns.Turn turn)) {
            return OptionalLong.empty();
        }
        try (turn) {
            qemu.tidy();
            return qemu.nodes().stream()
                    .filter(node -> node.bitmaps().containsKey(point))
                    .mapToLong(node -> LiveDisk.dirtyBytes(node, DirtyBitmaps.fine(point)))
                    .reduce(Long::sum);
        }
    }

    /** Ends the tracking. False: not now. */
    boolean forget(String vmId) throws IOException {
        LocalRun run = parts.localRuns().find(vmId).orElse(null);
        if (run == null || parts.localRuns().isReplica(run)) {
            return true;
        }
        Sending present = Sending.newBuilder().setVmId(vmId).setRun(run.run()).build();
        if (!(turn(present).orElse(null) instanceof DiskTurns.Turn turn)) {
            return false;
        }
        try (turn) {
            qemu.tidy();
            for (DirtyBitmaps.Node node : qemu.nodes()) {
                for (String id : node.bitmaps().keySet()) {
                    qemu.removeBitmap(node.name(), DirtyBitmaps.fine(id));
                }
            }
            return true;
        }
    }
}
