package io.holdfast.core.decision.request;

import io.holdfast.core.About;
import io.holdfast.core.Command;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.isolation.BmcIdentity;
import io.holdfast.core.decision.isolation.SignsOfLife;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.recovery.Recoveries;
import io.holdfast.core.decision.recovery.RestartPlanning;
import io.holdfast.core.health.Evidence;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The act of a drill. A drill only causes a failure, and proves nothing: its VMs come back by the same proofs as after
 * any other failure. Consent and health are checked in the very step that gives the command.
 */
public final class DrillRequests {
    /** The tag by which a VM agrees to drills. */
    public static final String CONSENT = "allow-drill";

    private DrillRequests() {}

    /** A refusal whose only argument is its reason. */
    public static Rejected refuse(Phrase why, String... arguments) {
        return Rejected.reject(Rejected.Code.NOT_NOW, "", Refusal.REJECT_DRILL, why.asArgument(arguments));
    }

    /** Why the cluster is not well enough for any drill, or null. */
    public static @Nullable Rejected unwell(StepDraft turn) {
        if (turn.haPaused()) {
            return refuse(Phrase.DRILL_PAUSED);
        }
        if (!turn.recoveries.isEmpty() || turn.moves().values().stream().anyMatch(Move::underWay)) {
            return refuse(Phrase.DRILL_BUSY);
        }
        for (Host host : turn.hosts().values()) {
            HostHealth health = turn.health(host.id());
            boolean well = host.admin() == AdminState.ENABLED
                    && !turn.goingDown(host.id())
                    && health.reporting()
                    && health.networksDown().isEmpty()
                    && host.datastores().stream().map(health::lease).allMatch(lease -> lease != null && lease.renews());
            if (!well) {
                return refuse(Phrase.DRILL_HOST_UNWELL, host.name());
            }
        }
        return null;
    }

    /** Why these VMs must not be interrupted, or null. A VM that depends on one of them must agree too. */
    public static @Nullable Rejected withoutConsent(StepDraft turn, Collection<VmId> victims) {
        List<VmId> harmed = new ArrayList<>(victims);
        for (int at = 0; at < harmed.size(); at++) {
            Vm vm = turn.vm(harmed.get(at));
            if (!vm.tags().contains(CONSENT)) {
                return refuse(Phrase.DRILL_NO_CONSENT, vm.name());
            }
            for (Rule rule : turn.rules().values()) {
                if (rule instanceof Rule.DependsOn depends
                        && depends.vms().contains(vm.id())
                        && !harmed.contains(depends.vm())
                        && turn.placements().get(depends.vm()) instanceof Placement placement
                        && placement.live()) {
                    harmed.add(depends.vm());
                }
            }
        }
        return null;
    }

    private static @Nullable Rejected obstacle(StepDraft turn, Collection<VmId> victims) {
        for (VmId id : victims) {
            Vm vm = turn.vm(id);
            if (vm.requested() != RequestedState.STARTED || vm.priority() == RestartPriority.NEVER) {
                return refuse(Phrase.DRILL_STAYS_DOWN, vm.name());
            }
        }
        boolean diskWork = turn.snapshots().values().stream()
                .anyMatch(snapshot -> victims.contains(snapshot.vm()) && snapshot.inRun());
        return Rejected.first(unwell(turn), withoutConsent(turn, victims), diskWork ? refuse(Phrase.DRILL_BUSY) : null);
    }

    static @Nullable Rejected kill(StepDraft turn, Request.DrillVm request) {
        Placement placement = turn.placements().get(request.vm());
        if (placement == null || !placement.live() || placement.run() != request.run()) {
            return refuse(Phrase.DRILL_NOTHING_RUNS);
        }
        Rejected rejected = obstacle(turn, List.of(request.vm()));
        if (rejected != null) {
            return rejected;
        }
        Vm vm = turn.vm(request.vm());
        HostId from = placement.host();
        HostId to = turn.hosts().values().stream()
                .filter(host -> !host.id().equals(from) && HostCapacity.welcomes(turn, host))
                .sorted(Comparator.comparingInt(host -> turn.guestsOn(host.id()).size()))
                .filter(host -> RestartPlanning.whyNotThere(turn, List.of(vm), host) == null)
                .map(Host::id)
                .findFirst()
                .orElse(from);
        announce(turn, Message.DRILL_KILLS, placement);
        turn.put(Recovery.begin(vm.id(), null, Stage.ISOLATING, to, turn.wall()).leave());
        Recoveries.affect(
                turn,
                vm.id(),
                from,
                Verdict.VM_ENDED,
                turn.evidence(
                        from,
                        Evidence.Plane.MANAGEMENT,
                        Message.DRILL_KILLS,
                        vm.name(),
                        String.valueOf(placement.run())));
        turn.removeMove(vm.id());
        turn.stop(placement, true, 0);
        return null;
    }

    static @Nullable Rejected cutPower(StepDraft turn, Request.DrillHost request) {
        Host host = turn.hosts().get(request.host());
        if (host == null || turn.guestsOn(host.id()).isEmpty()) {
            return refuse(Phrase.DRILL_NOTHING_RUNS);
        }
        Rejected rejected = obstacle(turn, turn.guestsOn(host.id()));
        if (rejected != null) {
            return rejected;
        }
        // A wrong address would switch off a server that has agreed to nothing. So doubt is enough to refuse.
        Bmc bmc = host.bmc();
        if (bmc == null
                || SignsOfLife.distrusted(turn, host.id())
                || !BmcIdentity.owners(turn, request.guid()).equals(List.of(host.id()))) {
            return refuse(Phrase.DRILL_BMC, host.name());
        }
        // No other VM may arrive between this step and the moment at which the BMC obeys.
        turn.put(host.withAdmin(AdminState.DISABLED));
        turn.guestsOn(host.id()).forEach(vm -> announce(turn, Message.DRILL_CUTS_POWER, turn.liveHere(vm, host.id())));
        turn.commands.add(new Command.PowerOff(turn.nextOperation(), host.id(), bmc));
        return null;
    }

    private static void announce(StepDraft turn, Message message, Placement placement) {
        turn.tell(
                message,
                About.of(placement.host(), placement.vm()),
                turn.name(placement.vm()),
                String.valueOf(placement.run()));
    }
}
