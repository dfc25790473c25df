package io.holdfast.core.decision.readiness;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.EncryptedVms;
import io.holdfast.core.decision.placement.HomeGuard;
import io.holdfast.core.decision.placement.UnfinishedDisks;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Protection;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.volumes.Volume;
import java.util.List;
import java.util.Map;

/** Whether HA would bring one VM back. The first thing that speaks against it is told. */
final class VmProtection {
    private VmProtection() {}

    static Protection of(StepDraft turn, Vm vm, Map<HostId, FailureAhead> failures, List<Volume> unfinished) {
        if (vm.requested() == RequestedState.IGNORED) {
            return Protection.missing(Finding.VM_IGNORED);
        }
        if (vm.requested() != RequestedState.STARTED) {
            return Protection.missing(Finding.VM_NOT_WANTED);
        }
        if (vm.priority() == RestartPriority.NEVER) {
            return Protection.missing(Finding.VM_NEVER_RESTARTED);
        }
        if (turn.stored().fences().get(vm.id()) instanceof GuestFence fence
                && fence.order() instanceof GuestFence.Order order
                && order.holds()) {
            return Protection.missing(Finding.VM_WILL_BE_HELD, order.actor());
        }
        for (DatastoreId id : vm.datastores()) {
            if (turn.datastores().get(id) instanceof Datastore datastore && datastore.onOneHost()) {
                return Protection.missing(Finding.VM_DISK_ON_ONE_HOST, datastore.name());
            }
        }
        if (turn.settings().haMode() != HaMode.ACTIVE) {
            return Protection.missing(Finding.VM_HA_PAUSED);
        }
        Placement placement = turn.placements().get(vm.id());
        Host host = placement == null || !placement.live() ? null : turn.hosts().get(placement.servingHost());
        if (host == null) {
            return Protection.missing(Finding.VM_NOT_RUNNING);
        }
        if (EncryptedVms.locked(turn, vm) != null) {
            return Protection.missing(Finding.VM_KEY_LOCKED);
        }
        if (HomeGuard.why(turn, vm) instanceof Waiting why) {
            return Protection.missing(
                    Finding.VM_NOT_AT_HOME, why.reason().message().asArgument(why.arguments()));
        }
        Volume overlay = UnfinishedDisks.overlay(turn, unfinished, vm.disks());
        // An image lies on the same datastore, so every host that can start the VM reads it.
        return overlay == null || overlay.source() instanceof Volume.Source.ImageOverlay
                ? on(turn, vm, host, failures)
                : Protection.missing(Finding.VM_READS_BACKUP, overlay.name());
    }

    private static Protection on(StepDraft turn, Vm vm, Host host, Map<HostId, FailureAhead> failures) {
        HostHealth health = turn.health(host.id());
        if (!health.reporting()) {
            return Protection.missing(Finding.VM_HOST_SILENT, host.name());
        }
        FailureAhead failure = failures.get(host.id());
        if (failure == null) {
            return Protection.missing(Finding.VM_UNKNOWN);
        }
        if (failure.takesTheManager()) {
            return Protection.missing(Finding.VM_ON_ONLY_NODE, host.name());
        }
        if (vm.writableDatastores().isEmpty()) {
            return Protection.missing(Finding.VM_NO_LEASE, host.name());
        }
        if (!failure.provable(vm)) {
            return Protection.missing(Finding.VM_NO_PROOF, host.name());
        }
        if (!failure.byLease(vm.writableDatastores())) {
            return Protection.missing(Finding.VM_ONLY_BMC, host.name());
        }
        Waiting refused = failure.places().refused().get(vm.id());
        return refused == null
                ? new Protection(true, Finding.VM_PROTECTED, List.of())
                : Protection.missing(
                        Finding.VM_NO_ROOM, refused.reason().message().asArgument(refused.arguments()));
    }
}
