package io.holdfast.agent.qualify;

import io.holdfast.agent.lease.DatastoreLease;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.state.WatchdogTrialFiles;
import io.holdfast.agent.system.Connections;
import io.holdfast.agent.system.LibC;
import io.holdfast.agent.vm.Admission.Refusal;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.agent.vm.migration.PeerTunnels;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Measure;
import io.holdfast.protocol.agent.MeasureMove;
import io.holdfast.protocol.agent.Measured;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Carries out Measure. */
public final class Measurements {
    private static final int WRITES = 100;
    private static final long WRITE_PAUSE_MILLIS = 20;
    /** Slow storage gets fewer writes. */
    private static final long WRITING_NANOS = 10_000_000_000L;

    private static final long KEEPER_NANOS = 10_000_000_000L;
    private static final long POLL_MILLIS = 20;
    private static final Map<Integer, String> STORAGE_PORTS = Map.of(2049, "NFS", 3260, "iSCSI", 4420, "NVMe/TCP");

    /** The way of a guest's memory between two hosts. */
    public interface Way {
        long bytesPerSecond(PeerTunnels.Route route) throws IOException, InterruptedException;

        void takeBytesFrom(String hostId) throws IOException;
    }

    private final VmCommands.Parts parts;
    private final WatchdogTrialFiles trial;
    private final Way way;

    public Measurements(VmCommands.Parts parts, WatchdogTrialFiles trial, Way way) {
        this.parts = parts;
        this.trial = trial;
        this.way = way;
    }

    public CommandResult carryOut(Command command) {
        String id = command.getOperationId();
        Measure measure = command.getMeasure();
        Measured.Builder measured = Measured.newBuilder();
        try {
            switch (measure.getKindCase()) {
                case LEASE_WRITES -> timeWrites(measure.getLeaseWrites(), measured);
                case STARVE_WATCHDOG -> starve();
                case WATCHDOG_RESULT -> readTrial(measured);
                case MOVE -> timeMove(measure.getMove(), measured);
                case TAKE_BYTES_FROM -> way.takeBytesFrom(measure.getTakeBytesFrom());
                case BE_EMPTY -> requireIdle();
                case KIND_NOT_SET -> {
                    return Results.unknownCommand(command);
                }
            }
            return Results.done(id).toBuilder().setMeasured(measured).build();
        } catch (Refusal e) {
            return Results.refused(id, e.code(), e.text());
        } catch (IOException e) {
            return Results.failed(id, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(id, "the agent is being stopped");
        }
    }

    private void requireNoRun() throws Refusal {
        if (!parts.localRuns().all().isEmpty()) {
            throw new Refusal("not-empty", "a VM lives on this host; move it away");
        }
    }

    /** Before a reset, which would also end what Holdfast has not started. */
    private void requireIdle() throws Refusal, IOException {
        requireNoRun();
        if (!parts.leases().tools().living().isEmpty()) {
            throw new Refusal("not-empty", "this host is changing a datastore; try again when that is done");
        }
        try {
            for (Hypervisor.Domain domain : parts.hypervisor().domains()) {
                if (domain.state() != Hypervisor.GuestState.SHUT_OFF) {
                    throw new Refusal("not-empty", "libvirt runs the guest " + domain.name() + " here; shut it down");
                }
            }
        } catch (Hypervisor.Failure e) {
            throw new Refusal("not-empty", "it is not known whether a guest runs here: " + e.getMessage());
        }
        requireNoStorageClient(Path.of("/proc/net"));
    }

    /** Holds under whatever name or address the clients reach this host, and also for mounts that people have made. */
    static void requireNoStorageClient(Path net) throws Refusal, IOException {
        for (int port : Connections.localPorts(net)) {
            if (STORAGE_PORTS.get(port) instanceof String protocol) {
                throw new Refusal(
                        "serves-storage", "it serves storage by " + protocol + " now; leave the reset tests out");
            }
        }
    }

    /** Beside the slot, on the sector that this host has for trying its paths. */
    private void timeWrites(String datastoreId, Measured.Builder measured)
            throws Refusal, IOException, InterruptedException {
        requireNoRun();
        DatastoreLease lease = parts.leases()
                .find(datastoreId)
                .filter(DatastoreLease::storageHeld)
                .orElseThrow(() -> new Refusal("no-lease", "this host does not renew its lease there"));
        // The first one may have to connect.
        write(lease);
        List<Long> micros = new ArrayList<>();
        long begun = System.nanoTime();
        do {
            Thread.sleep(WRITE_PAUSE_MILLIS);
            micros.add(write(lease));
        } while (micros.size() < WRITES && System.nanoTime() - begun < WRITING_NANOS);
        micros.sort(null);
        measured.setMedianMicros(micros.get(micros.size() / 2))
                .setWorstMicros(micros.getLast())
                .setSamples(micros.size());
    }

    private static long write(DatastoreLease lease) throws IOException {
        // An array may take zeros faster than data.
        byte[] sector = new byte[LeaseAreaLayout.PROMISE_BYTES];
        ThreadLocalRandom.current().nextBytes(sector);
        long offset = LeaseAreaLayout.scratchOffset(lease.identity().slot());
        return lease.use(area -> {
            long begun = System.nanoTime();
            area.write(offset, sector, LeaseArea.Durability.ACKNOWLEDGED);
            return Math.ceilDiv(System.nanoTime() - begun, 1000);
        });
    }

    private void timeMove(MeasureMove move, Measured.Builder measured)
            throws Refusal, IOException, InterruptedException {
        requireNoRun();
        measured.setBytesPerSecond(way.bytesPerSecond(
                new PeerTunnels.Route(move.getTargetHostId(), move.getTargetAddress(), move.getStreams())));
    }

    /** The keeper decides: only it can bar new runs and look for living ones in one step. */
    private synchronized void starve() throws Refusal, IOException, InterruptedException {
        requireIdle();
        if (!parts.leases().guardRuns()) {
            throw new Refusal("host-stops", "the watchdog is being tried already, or the lease keeper is stopped");
        }
        long until = LibC.bootNanos() + KEEPER_NANOS;
        trial.ask(until);
        Optional<WatchdogTrialFiles.Outcome> begun = trial.outcome();
        for (; begun.isEmpty() && LibC.bootNanos() < until; begun = trial.outcome()) {
            Thread.sleep(POLL_MILLIS);
        }
        if (trial.withdraw()) {
            throw new Refusal(
                    "old-keeper", "the lease keeper is too old; type on this host: systemctl restart holdfast-keeper");
        }
        if (begun.isEmpty()) {
            throw new IOException("the lease keeper can't write to " + trial.stateDirectory());
        }
        if (begun.get().stage() == WatchdogTrialFiles.Stage.REFUSED) {
            throw new Refusal(
                    "no-trial", "a VM lives here, or the watchdog is not armed, or it takes over two minutes");
        }
    }

    private void readTrial(Measured.Builder measured) throws IOException {
        WatchdogTrialFiles.Outcome last =
                trial.outcome().orElseThrow(() -> new IOException("this host's disk knows no trial of the watchdog"));
        switch (last.stage()) {
            case STARVING ->
                measured.setResetMillis(last.bootId().equals(parts.bootId()) ? 0 : Math.max(1, last.aliveMillis()));
            case NEVER_RESET -> measured.setNeverReset(true);
            case REFUSED, BROKEN_OFF ->
                throw new IOException("the trial was broken off: a VM came, or the lease keeper was stopped");
        }
    }
}
