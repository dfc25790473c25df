package io.holdfast.agent.replication;

import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.RunEnds;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.ReceiveReplica;
import io.holdfast.protocol.agent.ReceiverStatus;
import io.holdfast.protocol.agent.Receiving;
import io.holdfast.protocol.replica.FromReplica;
import io.holdfast.protocol.replica.JournalRecord;
import io.holdfast.protocol.replica.ToReplica;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A run of ReceiveReplica. Its own thread keeps points, and the thread of the latest sender's line writes. */
final class Receiver {
    private static final int LOOK_MILLIS = 5000;
    private static final int RETRY_MILLIS = 30_000;

    private final VmCommands.Parts parts;
    private final LocalRun run;
    private final ReceiveReplica asked;
    private final Supplier<Optional<Receiving>> order;
    private final Problem writing;
    private final Problem keeping;
    private final Semaphore wake = new Semaphore(0);
    /** Fair, so that a drill gets its point between two batches. */
    private final ReentrantLock turn = new ReentrantLock(true);

    private final ReplicaClock clock = new ReplicaClock(System::currentTimeMillis, Waits::nowMillis);

    private volatile @Nullable Replica replica;
    private volatile @Nullable SiteLine sender;

    @FunctionalInterface
    private interface Step {
        void take(Replica replica) throws IOException;
    }

    Receiver(VmCommands.Parts parts, LocalRun run, ReceiveReplica asked, Supplier<Optional<Receiving>> order) {
        this.parts = parts;
        this.run = run;
        this.asked = asked;
        this.order = order;
        writing = new Problem("the replica " + run.name());
        keeping = new Problem("keeping points of " + run.name());
    }

    /** Returns when the run has ended. */
    void live(Map<String, SpaceFloor> floors) {
        RunEnds.Verdict verdict;
        try (GuardedDisks disks = new GuardedDisks(parts, run, asked.getVm().getDisksList(), floors)) {
            // The next agent then reports the end at once, and does not wait for libvirt to start something.
            parts.journal().enter(run.vmId(), run.run(), RunJournal.Phase.RUNNING);
            disks.open();
            Replica opened = new Replica(disks, asked.getWork(), clock);
            try {
                if (asked.getWork().getSettle()) {
                    verdict = new RunEnds.Verdict(EndCause.END_CAUSE_DISKS_DONE, opened.settle(asked.getWork()));
                } else {
                    receive(opened, disks.process());
                    verdict = new RunEnds.Verdict(EndCause.END_CAUSE_CRASHED, disks.end());
                }
            } finally {
                close(opened);
            }
        } catch (IOException | RuntimeException e) {
            writing.is(e);
            verdict = new RunEnds.Verdict(EndCause.END_CAUSE_DISKS_FAILED, Problem.of(e));
        }
        listenTo(null);
        parts.ends().told(run.uuid(), verdict);
        parts.ends().gone(run);
    }

    private void close(Replica opened) {
        turn.lock();
        try {
            replica = null;
            opened.close();
        } finally {
            turn.unlock();
        }
    }

    private void receive(Replica opened, Process daemon) throws IOException {
        replica = opened;
        parts.localRuns().replicaIsReady(run);
        parts.changed().run();
        var unused = daemon.onExit().thenRun(this::wake);
        while (daemon.isAlive()) {
            turn.lock();
            try {
                if (order.get().orElse(null) instanceof Receiving present && opened.keep(present)) {
                    wake();
                }
                keeping.over();
            } catch (IOException e) {
                keeping.is(new IOException("no point can be kept: " + Problem.of(e), e));
            } finally {
                turn.unlock();
            }
            Waits.acquire(wake, keeping.text().isEmpty() ? LOOK_MILLIS : RETRY_MILLIS);
            wake.drainPermits();
        }
    }

    /** The order has changed. */
    void wake() {
        wake.release();
    }

    private void listenTo(@Nullable SiteLine line) {
        SiteLine former = sender;
        sender = line;
        if (former != null && !former.equals(line)) {
            former.cut();
        }
    }

    /** Serves a line until it fails, or its site is no longer allowed. */
    void serve(SiteLine line, ToReplica offer, BooleanSupplier allowed) throws IOException {
        answer(line, offer);
        line.bePatient();
        for (int frame = line.frame(); allowed.getAsBoolean(); frame = line.frame()) {
            if (frame < 0) {
                answer(line, ToReplica.parseFrom(line.message(frame)));
            } else {
                try (Batch batch = new Batch()) {
                    line.batch(frame, batch);
                    obey(line, open -> open.take(batch));
                }
            }
        }
    }

    private void answer(SiteLine line, ToReplica message) throws IOException {
        FromReplica.Builder reply = FromReplica.newBuilder();
        switch (message.getKindCase()) {
            case OFFER ->
                alone(open -> {
                    reply.setState(open.offered(message.getOffer()));
                    listenTo(line);
                });
            case OPENING -> obey(line, open -> open.open(message.getOpening()));
            case HASHES -> obey(line, open -> reply.setHashes(open.hashes(message.getHashes())));
            case PROGRESS -> obey(line, open -> open.progress(message.getProgress()));
            case COMMIT -> obey(line, open -> open.commit(message.getCommit()));
            case UNCHANGED -> obey(line, open -> open.unchanged(message.getUnchanged()));
            case KIND_NOT_SET -> throw new IOException("it does not know a message; upgrade it");
        }
        if (!message.hasProgress()) {
            line.send(reply.build());
        }
        if (message.hasCommit()) {
            obey(line, Replica::applyPending);
        }
        if (message.hasCommit() || message.hasProgress() || message.hasUnchanged()) {
            writing.over();
        }
    }

    private void obey(SiteLine line, Step step) throws IOException {
        alone(open -> {
            if (!line.equals(sender)) {
                throw new IOException("a later sender has called");
            }
            try {
                step.take(open);
            } catch (IOException | RuntimeException e) {
                writing.is(e);
                throw e;
            }
        });
    }

    private void alone(Step step) throws IOException {
        turn.lock();
        try {
            if (!(replica instanceof Replica open)) {
                throw new IOException("the replica is not open");
            }
            step.take(open);
        } finally {
            turn.unlock();
        }
    }

    /** Never waits. Empty: the journal has not been read. */
    Optional<ReceiverStatus.Builder> status() {
        return Optional.ofNullable(replica).map(open -> {
            ReceiverStatus.Builder status =
                    ReceiverStatus.newBuilder().setVmId(run.vmId()).setRun(run.run());
            JournalRecord record = open.record();
            if (record.hasPoint()) {
                status.setPoint(record.getPoint()).setAgeMillis(open.ageMillis());
            }
            if (record.hasHistory()) {
                status.setHistory(open.history());
            }
            record.getKeptList().forEach(kept -> status.addKept(kept.getPoint()));
            return status.setProblem(Stream.of(writing.text(), keeping.text(), clock.disagreement())
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .orElse(""));
        });
    }
}
