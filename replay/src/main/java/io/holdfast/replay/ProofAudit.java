package io.holdfast.replay;

import io.holdfast.core.Change;
import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.Request;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.placement.Placement;
import java.util.ArrayList;
import java.util.List;

/** Checks that a proof came before each start. It shares no rule with the core, whose work it judges. */
final class ProofAudit {
    private final List<Start> starts = new ArrayList<>();
    private StoredState stored;

    ProofAudit(StoredState before) {
        stored = before;
    }

    List<Start> starts() {
        return List.copyOf(starts);
    }

    void read(Recording.Decision step) {
        long wallMillis = step.event().now().wallMillis();
        boolean adoption =
                step.event() instanceof Event.Requested asked && asked.request() instanceof Request.AdoptRuns;
        for (Change change : step.changes()) {
            if (change instanceof Change.PutPlacement put && !adoption) {
                placed(put.placement(), wallMillis);
            }
            stored = stored.apply(change);
        }
        for (Command command : step.commands()) {
            if (command instanceof Command.StartVm start
                    && !(stored.placements().get(start.vm().id()) instanceof Placement placement
                            && placement.only(start.run())
                            && placement.host().equals(start.host()))) {
                starts.add(new Start(
                        start.vm().name(), start.run(), name(start.host()), wallMillis, "", List.of(), 0, false));
            }
        }
    }

    /** A live move begins no guest: its target is paused until the source has ended. */
    private void placed(Placement next, long wallMillis) {
        Placement former = stored.placements().get(next.vm());
        if (!next.live()
                || next.migrating()
                || (former != null && former.live() && next.run() <= former.highestRun())) {
            return;
        }
        List<Proof> proofs = former == null ? List.of() : former.ended();
        starts.add(new Start(
                stored.vms().get(next.vm()) instanceof Vm vm
                        ? vm.name()
                        : next.vm().value(),
                next.run(),
                name(next.host()),
                wallMillis,
                former == null ? "" : name(former.host()),
                proofs.stream().map(ProofAudit::kind).distinct().toList(),
                proofs.stream().mapToLong(Proof::wallMillis).max().orElse(0),
                former == null || (next.run() > former.highestRun() && covered(former))));
    }

    private static boolean covered(Placement former) {
        List<Proof> proofs = former.ended().stream()
                .filter(proof -> proof.host().equals(former.host()))
                .toList();
        boolean whole = proofs.stream().anyMatch(proof -> switch (proof) {
            case Proof.PoweredOff _, Proof.OperatorConfirmed _ -> true;
            case Proof.ProcessEnded ended -> ended.vm().equals(former.vm()) && ended.run() == former.run();
            case Proof.LockedOut _, Proof.LeaseExpired _ -> false;
        });
        return whole
                || (!proofs.isEmpty()
                        && former.generations().stream()
                                .allMatch(lease -> proofs.stream().anyMatch(proof -> covers(proof, lease))));
    }

    private static boolean covers(Proof proof, LeaseGeneration lease) {
        return (proof instanceof Proof.LockedOut locked && locked.datastore().equals(lease.datastore()))
                || (proof instanceof Proof.LeaseExpired expired
                        && expired.datastore().equals(lease.datastore())
                        && expired.generation() >= lease.generation()
                        && expired.unchangedMillis() >= expired.boundMillis());
    }

    private static String kind(Proof proof) {
        return switch (proof) {
            case Proof.PoweredOff _ -> "powered-off";
            case Proof.ProcessEnded _ -> "process-ended";
            case Proof.LockedOut _ -> "locked-out";
            case Proof.LeaseExpired _ -> "lease-expired";
            case Proof.OperatorConfirmed _ -> "operator-confirmed";
        };
    }

    private String name(HostId id) {
        return stored.hosts().get(id) instanceof Host host ? host.name() : id.value();
    }
}
