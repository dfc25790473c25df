package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.LeaseView;
import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.Strangers;
import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.decision.recovery.ForgottenRuns;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmState;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs of VMs that this database does not know: an adoption has left them out, or they live on a stranger. No proof is
 * ever sought against them, so no record may claim their id or, unasked, their disks (safety argument, section 2).
 */
final class UnknownRuns {
    private UnknownRuns() {}

    /** Why this VM must not get a record: its run would be killed as one that is not placed, or get a second writer. */
    static @Nullable Rejected of(StepDraft turn, Vm vm) {
        for (HostId host : turn.hosts().keySet()) {
            if (mayRun(turn, host, vm.id())) {
                Refusal why = turn.health(host).reporting() ? Refusal.REJECT_VM_STILL_RUNS : Refusal.REJECT_VM_MAY_RUN;
                return reject(Rejected.Code.CONFLICT, "vm", why, vm.name(), turn.name(host));
            }
        }
        return Strangers.runs(turn).get(vm.id()) instanceof HostId stranger
                ? reject(Rejected.Code.CONFLICT, "vm", Refusal.REJECT_VM_STILL_RUNS, vm.name(), stranger.value())
                : null;
    }

    /** A slot counts however long it has stood still: the guest may be parked, and no fence was sought for it. */
    private static boolean mayRun(StepDraft turn, HostId host, VmId vm) {
        if (turn.alarmed(Message.ALARM_VM_LEFT_OUT, host.value() + "/" + vm.value())) {
            return true;
        }
        Report report = turn.health(host).report();
        if (report != null
                && report.vms().stream().anyMatch(run -> run.vm().equals(vm) && run.state() != VmState.ENDED)) {
            return true;
        }
        return !toldItsRuns(turn.health(host))
                && LeaseView.withRuns(turn, host).newest().stream()
                        .flatMap(seen -> seen.observation().vms().stream())
                        .anyMatch(run -> run.vm().equals(vm) && !run.ended());
    }

    /** Only this manager starts VMs, so an unknown one that the last report lacked has not come since. */
    private static boolean toldItsRuns(HostHealth health) {
        return health.report() instanceof Report report && report.inventoryComplete();
    }

    /** For a VM that has run before: why {@link #of} could not tell yet. */
    static @Nullable Rejected unseen(StepDraft turn, Vm vm) {
        boolean hidden = turn.hosts().keySet().stream()
                .anyMatch(host -> !toldItsRuns(turn.health(host)) && !slotShowsRuns(turn, host, vm));
        return hidden || !ForgottenRuns.wouldShow(turn, vm)
                ? reject(Rejected.Code.NOT_NOW, "vm", Refusal.REJECT_IMPORT_UNSEEN, vm.name())
                : null;
    }

    /** What a slot showed earlier is not remembered, so it must be in sight now. */
    private static boolean slotShowsRuns(StepDraft turn, HostId host, Vm vm) {
        List<DatastoreId> common = vm.writableDatastores().stream()
                .filter(turn.host(host).datastores()::contains)
                .toList();
        return (common.isEmpty()
                        || !turn.facts().containsKey(host)
                        || common.stream().anyMatch(each -> LeaseView.inSight(turn, host, each)))
                && (LeaseView.of(turn, host).newest().isEmpty()
                        || !LeaseView.withRuns(turn, host).newest().isEmpty());
    }

    /**
     * The id of an unknown VM that runs; null: there is none.
     *
     * @param onStrangers the VMs that strangers list
     */
    static @Nullable String any(StepDraft turn, Set<VmId> onStrangers) {
        Stream<String> leftOut = turn.alarms().tailMap(Message.ALARM_VM_LEFT_OUT.name()).values().stream()
                .takeWhile(alarm -> alarm.message() == Message.ALARM_VM_LEFT_OUT)
                .map(alarm -> alarm.arguments().getLast());
        return Stream.concat(
                        onStrangers.stream()
                                .filter(other -> !turn.vms().containsKey(other))
                                .map(VmId::value),
                        leftOut)
                .findFirst()
                .orElse(null);
    }

    /**
     * A VM gets a LUN or a file that is no volume of this database, so an unknown VM may write it. One that is stopped
     * becomes {@link Unverified}, and a person decides. Any other is refused.
     *
     * @param before null: the VM is new
     */
    static @Nullable Rejected guardNewDisks(StepDraft turn, Vm vm, @Nullable Vm before) {
        String unknown = any(turn, Strangers.runs(turn).keySet());
        if (unknown == null) {
            return null;
        }
        for (Disk disk : vm.disks()) {
            boolean had =
                    before != null && before.disks().stream().anyMatch(its -> its.sameVolume(disk) && !its.readOnly());
            if (disk.readOnly() || had || turn.volumes().values().stream().anyMatch(volume -> volume.is(disk))) {
                continue;
            }
            if (vm.requested() == RequestedState.STARTED || turn.live(vm.id()) != null) {
                return reject(
                        Rejected.Code.NOT_NOW,
                        "disks",
                        Refusal.REJECT_DISK_UNKNOWN_RUN,
                        unknown,
                        disk.volume(),
                        turn.name(disk.datastore()));
            }
            Unverified.because(turn, vm, Phrase.DIFFERS_UNKNOWN_RUN.asArgument(unknown));
        }
        return null;
    }
}
