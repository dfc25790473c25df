package io.holdfast.core.decision.isolation;

import io.holdfast.core.About;
import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.LeaseView;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.recovery.FailoverStory;
import io.holdfast.core.decision.recovery.SanWrites;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.LockOut;
import io.holdfast.core.health.LockOutTry;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.leadership.OperationId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rung {@code LockedOut} (safety argument, section 3): the storage itself refuses a host. It cuts off a host that
 * may live, so {@link PowerFencing} decides when; here is how, and how the host gets in again.
 *
 * <p>That the storage was asked is durable before it is asked. The host is let in only when nothing of what ran there
 * at that time can be alive: it reports a later boot, or a later generation of its lease.
 */
public final class StorageFencing {
    private static final long AGAIN_NANOS = 6_000_000_000L;

    private StorageFencing() {}

    /** The datastore can refuse the host, and is neither doing so nor being asked to. */
    static boolean due(StepDraft turn, Suspicion suspicion, Datastore datastore) {
        LockOutTry sent = suspicion.lockOuts().get(datastore.id());
        return datastore.lockOutDriver() != null
                && (sent == null || (!sent.confirmed() && turn.nanos() - sent.sentNanos() >= AGAIN_NANOS));
    }

    /** It has been asked to, and has refused or has not answered in time. */
    static boolean fails(StepDraft turn, Suspicion suspicion, DatastoreId datastore) {
        return suspicion.lockOuts().get(datastore) instanceof LockOutTry sent
                && !sent.confirmed()
                && (!sent.method().isEmpty() || turn.nanos() - sent.sentNanos() >= AGAIN_NANOS);
    }

    static void send(StepDraft turn, HostId host, Datastore datastore, LeaseView leases) {
        Suspicion suspicion = turn.suspicion(host);
        OperationId operation = turn.nextOperation();
        remember(turn, host, datastore.id(), leases);
        LockOutTry before = suspicion.lockOuts().get(datastore.id());
        OperationId first = before == null ? operation : before.first();
        turn.put(host, suspicion.withLockOut(datastore.id(), new LockOutTry(first, turn.nanos(), false, false, "")));
        turn.commands.add(new Command.LockOut(operation, host, datastore));
        turn.letIns = turn.letIns.minus(HostCapacity.key(host, datastore.id()));
        FailoverStory.rung(turn, host, Message.RUNG_LOCK_OUT_ASKED, datastore.name());
    }

    private static void remember(StepDraft turn, HostId host, DatastoreId datastore, LeaseView leases) {
        HostFacts facts = turn.facts().get(host);
        if (facts == null) {
            return; // It has never reported, so nothing was ever started there.
        }
        LeaseStatus own = turn.health(host).lease(datastore);
        // A generation without a first renewal has no run. It is never lost, so no later one would let the host in.
        long used = own == null ? 0 : own.generation() - (own.ageMillis() < 0 ? 1 : 0);
        long generation = Math.max(used, leases.generation(datastore));
        // The boot of the runs counts: after a restore, the facts may still name an older one than the adopted runs.
        String boot = facts.bootId();
        for (VmId vm : turn.liveOn(host)) {
            Placement placement = turn.liveHere(vm, host);
            generation = Math.max(generation, placement.generationOn(datastore));
            if (!placement.hostBootId().equals(facts.bootId())) {
                boot = placement.hostBootId();
            }
        }
        List<LockOut> lockOuts = without(facts, datastore);
        lockOuts.add(new LockOut(datastore, boot, generation));
        turn.put(facts.withLockOuts(lockOuts));
    }

    private static List<LockOut> without(HostFacts facts, DatastoreId datastore) {
        List<LockOut> result = new ArrayList<>(facts.lockOuts());
        result.removeIf(lockOut -> lockOut.datastore().equals(datastore));
        return result;
    }

    /**
     * The storage has answered. An answer to any question of the present suspicion counts, because a suspect is never
     * let in. True: it counted.
     */
    public static boolean done(StepDraft turn, Event.LockOutDone event) {
        Suspicion suspicion = turn.health(event.host()).suspicion();
        LockOutTry sent = suspicion == null ? null : suspicion.lockOuts().get(event.datastore());
        if (!turn.leading
                || suspicion == null
                || sent == null
                || sent.confirmed()
                || event.operation().epoch() != sent.first().epoch()
                || event.operation().counter() < sent.first().counter()) {
            return false;
        }
        turn.put(
                event.host(),
                suspicion.withLockOut(
                        event.datastore(),
                        new LockOutTry(
                                sent.first(),
                                sent.sentNanos(),
                                event.confirmed(),
                                event.confirmed() && event.drained(),
                                event.detail())));
        if (!event.confirmed()) {
            String datastore = turn.name(event.datastore());
            FailoverStory.rung(turn, event.host(), Message.RUNG_LOCK_OUT_FAILED, datastore, event.detail());
        } else if (turn.datastores().get(event.datastore()) instanceof Datastore san && san.reserved()) {
            SanWrites.lockedOut(turn, new Proof.LockedOut(event.host(), turn.wall(), san.id(), event.detail()));
        }
        return true;
    }

    /**
     * Has each SAN refuse a host whose runs there have ended by another proof, while their writes may still land. The
     * host must be off or past its lease, and have no run left there. So this hits no guest.
     */
    static void afterLastRun(StepDraft turn, HostId host, LeaseView leases, boolean off) {
        for (DatastoreId id : turn.host(host).datastores()) {
            if (turn.datastores().get(id) instanceof Datastore san
                    && san.reserved()
                    && SanWrites.mayLand(turn, host, id, leases.generation(id))
                    && due(turn, turn.suspicion(host), san)
                    && (off || expired(turn, host, id, leases))
                    && turn.liveOn(host).stream().noneMatch(vm -> uses(turn, turn.liveHere(vm, host), id))) {
                send(turn, host, san, leases);
            }
        }
    }

    private static boolean expired(StepDraft turn, HostId host, DatastoreId datastore, LeaseView leases) {
        return leases.newest().stream()
                .anyMatch(seen -> seen.observation().datastore().equals(datastore) && Grants.expired(turn, host, seen));
    }

    private static boolean uses(StepDraft turn, Placement run, DatastoreId datastore) {
        return run.generationOn(datastore) != 0
                || (turn.vms().get(run.vm()) instanceof Vm vm
                        && vm.writableDatastores().contains(datastore));
    }

    /**
     * The storage has confirmed, within the present suspicion, that it refuses the host; it has not been let in since.
     */
    static @Nullable Proof proof(StepDraft turn, HostId host, DatastoreId datastore) {
        Suspicion suspicion = turn.health(host).suspicion();
        LockOutTry sent = suspicion == null ? null : suspicion.lockOuts().get(datastore);
        return sent == null || !sent.confirmed()
                ? null
                : new Proof.LockedOut(host, turn.wall(), datastore, sent.method());
    }

    /** A host that reports is let in again where nothing of what was locked out can be alive. */
    public static void letIn(StepDraft turn, HostId host) {
        HostFacts facts = turn.facts().get(host);
        if (facts == null || facts.lockOuts().isEmpty()) {
            return;
        }
        for (LockOut lockOut : facts.lockOuts()) {
            Datastore datastore = turn.datastores().get(lockOut.datastore());
            if (datastore == null || datastore.lockOutDriver() == null) {
                turn.put(facts.withLockOuts(without(facts, lockOut.datastore())));
                return;
            }
            if (nothingLeft(turn, host, facts, lockOut)) {
                command(turn, host, datastore);
            }
        }
    }

    private static boolean nothingLeft(StepDraft turn, HostId host, HostFacts facts, LockOut lockOut) {
        LeaseStatus lease = turn.health(host).lease(lockOut.datastore());
        boolean laterGeneration = lease != null && lease.generation() > lockOut.generation();
        return laterGeneration || !facts.bootId().equals(lockOut.bootId());
    }

    private static void command(StepDraft turn, HostId host, Datastore datastore) {
        String key = HostCapacity.key(host, datastore.id());
        LeaderMemory.LetIn sent = turn.letIns.get(key);
        if (sent == null || turn.nanos() - sent.sentNanos() >= AGAIN_NANOS) {
            OperationId operation = turn.nextOperation();
            OperationId first = sent == null ? operation : sent.operation();
            turn.letIns = turn.letIns.plus(key, new LeaderMemory.LetIn(first, turn.nanos()));
            turn.commands.add(new Command.LetIn(operation, host, datastore));
        }
    }

    /** The storage has answered that the host may use it again. A slow one may answer an earlier sending. */
    public static void letInDone(StepDraft turn, Event.LetInDone event) {
        String key = HostCapacity.key(event.host(), event.datastore());
        LeaderMemory.LetIn sent = turn.letIns.get(key);
        HostFacts facts = turn.facts().get(event.host());
        if (!turn.leading
                || facts == null
                || sent == null
                || event.operation().epoch() != turn.epoch()
                || event.operation().compareTo(sent.operation()) < 0
                || !event.done()) {
            return;
        }
        turn.letIns = turn.letIns.minus(key);
        turn.put(facts.withLockOuts(without(facts, event.datastore())));
        turn.tell(Message.HOST_LET_IN, About.of(event.host()), turn.name(event.host()), turn.name(event.datastore()));
    }
}
