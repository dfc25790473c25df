package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.About;
import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.Removals;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.StoredState;
import io.holdfast.core.datastores.InUse;
import io.holdfast.core.decision.crosscluster.CrossClusterSteps;
import io.holdfast.core.decision.crosscluster.DepartureGuard;
import io.holdfast.core.decision.movement.BalancingMoves;
import io.holdfast.core.decision.movement.ClusterShutdown;
import io.holdfast.core.decision.movement.HaPause;
import io.holdfast.core.decision.movement.HostMaintenance;
import io.holdfast.core.decision.operations.RequestedOperation;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.decision.report.KnownKeys;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostNetwork;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.snapshots.MemoryHolds;
import io.holdfast.core.stretch.HostSites;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeIdentity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What operators ask for. Each request is checked as a whole before anything of it is applied; a refusal changes
 * nothing.
 */
public final class Requests {
    private Requests() {}

    public static @Nullable Rejected handle(StepDraft turn, String actor, Request request) {
        if (!turn.leads) {
            return reject(Rejected.Code.NOT_NOW, "", Refusal.REJECT_NOT_LEADER);
        }
        if (!turn.leading && !(request instanceof Request.AdoptRuns)) {
            return reject(Rejected.Code.NOT_NOW, "", Refusal.REJECT_DATABASE_OLD);
        }
        if (RequestedOperation.of(turn, request) instanceof RequestedOperation operation
                && operation.checkRole(turn) instanceof Rejected barred) {
            return barred;
        }
        // The guards judge what is no operation of the table, and what depends on a request's arguments or its result.
        if (DrillCopies.refusal(turn, request) instanceof Rejected copy) {
            return copy;
        }
        if (SharedDiskGuard.before(turn, request) instanceof Rejected shared) {
            return shared;
        }
        if (EncryptionGuard.before(turn, request) instanceof Rejected encrypted) {
            return encrypted;
        }

        if (request instanceof Request.Site) {
            return apply(turn, actor, request); // The timeline gets only what it has changed.
        }
        if (ReplicaGuard.before(turn, request) instanceof Rejected replica) {
            return replica;
        }
        // What is removed has a name only before.
        String removed = Removals.idOf(request);
        RequestText before = removed == null ? null : RequestText.of(turn, request);
        StoredState former = turn.stored();
        Rejected rejected = apply(turn, actor, request);
        rejected = rejected != null ? rejected : MemoryHolds.broken(former, turn.stored(), request);
        rejected = rejected != null ? rejected : ReplicaGuard.after(turn, former, request);
        rejected = rejected != null ? rejected : SharedDiskGuard.after(turn, former, request);
        rejected = rejected != null ? rejected : DepartureGuard.after(turn, former, request);
        if (rejected == null) {
            DeviceRequests.settleLoans(turn);
            LeftoverSnapshots.handOn(turn);
            KnownKeys.follow(turn, former, request);
            RequestText text = before != null ? before : RequestText.of(turn, request);
            String[] words = Removals.words(actor, text.what().asArgument(), text.subject(), removed);
            turn.tell(Message.OPERATOR_DID, text.about(), words);
            if (text.about().vm() instanceof VmId id
                    && former.vms().get(id) instanceof Vm then
                    && turn.vms().get(id) instanceof Vm now
                    && !then.name().equals(now.name())) {
                turn.tell(Message.VM_RENAMED, About.of(id), then.name(), now.name());
            }
            turn.planDue = true;
        }
        return rejected;
    }

    private static @Nullable Rejected apply(StepDraft turn, String actor, Request request) {
        return switch (request) {
            case Request.ChangeSettings change -> changeSettings(turn, change);
            case Request.RenameCluster rename -> renameCluster(turn, rename.name());
            case Request.RemoveCluster ignored -> removeCluster(turn);
            case Request.RaiseCpuBaseline raise -> CpuRequests.raise(turn, raise);
            case Request.ChangeNetworks change -> changeNetworks(turn, change.networks());
            case Request.SetAntiSpoofing set -> SwitchRequests.setAntiSpoofing(turn, set);
            case Request.PutSwitch put -> SwitchRequests.put(turn, put.definition());
            case Request.RemoveSwitch remove -> SwitchRequests.remove(turn, remove.name());
            case Request.ForgetSwitch forget -> SwitchRequests.forget(turn, forget);
            case Request.SwitchApplied applied -> SwitchRequests.applied(turn, applied);
            case Request.SwitchFailed failed -> SwitchRequests.failed(turn, failed);
            case Request.AddHost add -> HostRequests.add(turn, add.host());
            case Request.ChangeHost change -> HostRequests.change(turn, change.host());
            case Request.RemoveHost remove -> HostRequests.remove(turn, actor, remove.host());
            case Request.SetBmc set -> HostRequests.setBmc(turn, set);
            case Request.LabelDevices label -> PassthroughRequests.label(turn, label);
            case Request.QualifyHost measured -> HostRequests.qualify(turn, measured);
            case Request.GrowVm grow -> TuningRequests.grow(turn, grow);
            case Request.GrowthRefused refused -> TuningRequests.refused(turn, refused);
            case Request.SetAdminState set -> HostRequests.setAdmin(turn, set.host(), set.admin());
            case Request.ShutDownHost down -> HostMaintenance.announce(turn, down);
            case Request.ShutDownCluster down -> ClusterShutdown.announce(turn, down.clusterNameAgain());
            case Request.StartCluster ignored -> ClusterShutdown.callOff(turn);
            case Request.AddDatastore add -> addDatastore(turn, add.datastore());
            case Request.ChangeDatastore change -> changeDatastore(turn, change.datastore());
            case Request.RemoveDatastore remove -> removeDatastore(turn, remove.datastore());
            case Request.SetEvacuating set -> setEvacuating(turn, set);
            case Request.GiveUpDatastore lost -> giveUpDatastore(turn, lost.datastore());
            case Request.ImportVolumes found -> ImportRequests.volumes(turn, found);
            case Request.ImportVm found -> ImportRequests.vm(turn, actor, found);
            case Request.AddVolume add -> VolumeRequests.add(turn, add.volume());
            case Request.OpenOverlay open -> VolumeRequests.open(turn, open.volume());
            case Request.FinishVolume finish -> VolumeRequests.finish(turn, finish);
            case Request.MirrorReported said -> DiskMirrors.reported(turn, said);
            case Request.DescribeVolume words -> VolumeRequests.describe(turn, words);
            case Request.ResizeVolume resize -> VolumeRequests.resize(turn, resize);
            case Request.DeleteVolume delete -> VolumeRequests.delete(turn, delete.volume());
            case Request.ForgetVolume forget -> VolumeRequests.forget(turn, forget.volume());
            case Request.AddSnapshot add -> SnapshotRequests.add(turn, add);
            case Request.DescribeSnapshot words -> SnapshotRequests.describe(turn, words);
            case Request.FinishSnapshot finish -> SnapshotRequests.finish(turn, finish);
            case Request.SnapshotBrokeOff broken -> SnapshotRequests.brokeOff(turn, broken);
            case Request.DeleteSnapshot delete -> SnapshotRequests.delete(turn, delete.snapshot());
            case Request.ForgetSnapshot forget -> SnapshotRequests.forget(turn, forget.snapshot());
            case Request.ForgetLeftover forget -> LeftoverSnapshots.forget(turn, forget);
            case Request.RevertToSnapshot revert ->
                SnapshotRequests.revert(turn, revert.snapshot(), revert.settings(), revert.beforeMillis());
            case Request.GiveUpRevert giveUp -> SnapshotRequests.giveUp(turn, giveUp.snapshot());
            case Request.DiscardMemory discard -> SnapshotRequests.discardMemory(turn, discard.vm());
            case Request.PutSnapshotPlan put -> SnapshotRequests.plan(turn, put.plan());
            case Request.RemoveSnapshotPlan remove -> SnapshotRequests.removePlan(turn, remove.vm());
            case Request.SnapshotPlanFailed failed -> SnapshotRequests.planFailed(turn, failed);
            case Request.AddVm add ->
                CpuRequests.cores(add.vm(), null) instanceof Rejected tooMany
                        ? tooMany
                        : VmRequests.add(turn, add.vm().withReplica(null));
            case Request.AddDrillCopy add -> DrillCopies.add(turn, add.copy());
            case Request.ChangeVm change -> VmRequests.change(turn, change.vm());
            case Request.PlugDisk plug -> DeviceRequests.plug(turn, plug);
            case Request.UnplugDisk unplug -> DeviceRequests.unplug(turn, unplug);
            case Request.PlugNic plug -> DeviceRequests.plug(turn, plug);
            case Request.ChangeNic change -> DeviceRequests.change(turn, change);
            case Request.UnplugNic unplug -> DeviceRequests.unplug(turn, unplug);
            case Request.RemoveVm remove -> VmRequests.remove(turn, remove.vm(), remove.keepsFirmware());
            case Request.StartVm start -> VmRequests.start(turn, start.vm());
            case Request.StartVmOn start -> StartRequests.startOn(turn, start);
            case Request.RestartVm restart -> StartRequests.restart(turn, restart);
            case Request.FollowSchedule follow -> PowerSchedules.follow(turn, follow.vm(), follow.admitted());
            case Request.StopVm stop -> VmRequests.stop(turn, stop);
            case Request.SetRequestedState set -> VmRequests.setRequested(turn, set);
            case Request.MoveVm move -> MoveRequests.move(turn, move);
            case Request.BalanceVm move -> BalancingMoves.begin(turn, move);
            case Request.DrillVm drill -> DrillRequests.kill(turn, drill);
            case Request.DrillHost drill -> DrillRequests.cutPower(turn, drill);
            case Request.FenceVm fence -> FenceRequests.fence(turn, actor, fence);
            case Request.ReleaseVm release -> FenceRequests.release(turn, release.vm());
            case Request.PutService put -> ServiceRequests.put(turn, put.service());
            case Request.RemoveService remove -> ServiceRequests.remove(turn, remove.name());
            case Request.PutRule put ->
                putRule(turn, HostSites.resolve(put.rule(), turn.hosts().values()));
            case Request.RemoveRule remove -> removeRule(turn, remove.rule());
            case Request.ConfirmIsolation confirm -> HostRequests.confirmIsolation(turn, actor, confirm);
            case Request.ReleaseBrake ignored -> releaseBrake(turn, actor);
            case Request.LiftHold lift -> HostRequests.liftHold(turn, lift.host());
            case Request.SetHaMode set -> setHaMode(turn, set.mode());
            case Request.ReplaceHost replace -> HostReplacement.replace(turn, replace.host());
            case Request.EnrolHost enrol -> HostRequests.enrol(turn, enrol.host());
            case Request.VmCompared compared -> Verification.compared(turn, compared);
            case Request.AcceptVm accept -> Verification.accept(turn, accept.vm());
            case Request.Site site -> HomeRequests.apply(turn, actor, site.asked());
            case Request.CrossCluster step ->
                CrossClusterSteps.apply(turn, step.asked(), nested -> apply(turn, actor, nested));
            case Request.AdoptRuns adopt -> adopt(turn, actor, adopt);
        };
    }

    /** An old database knows neither which moves have finished, nor so which copies an evacuation may delete. */
    private static @Nullable Rejected adopt(StepDraft turn, String actor, Request.AdoptRuns adopt) {
        Rejected refused = Adoption.adopt(turn, actor, adopt);
        for (Datastore datastore : turn.datastores().values()) {
            if (refused == null && datastore.evacuating()) {
                turn.put(datastore.withEvacuating(false));
            }
        }
        return refused;
    }

    private static @Nullable Rejected setEvacuating(StepDraft turn, Request.SetEvacuating set) {
        if (!(turn.datastores().get(set.datastore()) instanceof Datastore datastore)) {
            return unknownDatastore(set.datastore());
        }
        if (set.evacuating() && datastore.evacuating()) {
            return reject(Rejected.Code.CONFLICT, "datastore", Refusal.REJECT_DATASTORE_EVACUATING, datastore.name());
        }
        turn.put(datastore.withEvacuating(set.evacuating()));
        return null;
    }

    private static @Nullable Rejected changeSettings(StepDraft turn, Request.ChangeSettings change) {
        Rejected rejected = Validation.settings(change.settings());
        if (rejected == null) {
            LeaseInForce.changing(turn, change.settings().lease());
            turn.put(turn.cluster().withSettings(change.settings()));
        }
        return rejected;
    }

    private static @Nullable Rejected renameCluster(StepDraft turn, String name) {
        Rejected rejected = Validation.name(name);
        if (rejected == null) {
            turn.put(turn.cluster().withName(name));
        }
        return rejected;
    }

    /** Volumes need a datastore, and rules and services a VM. */
    private static @Nullable Rejected removeCluster(StepDraft turn) {
        if (!turn.hosts().isEmpty()
                || !turn.datastores().isEmpty()
                || !turn.vms().isEmpty()
                || !turn.cluster().switches().isEmpty()
                || !turn.cluster().homes().isEmpty()) {
            return reject(
                    Rejected.Code.CONFLICT,
                    "cluster",
                    Refusal.REJECT_CLUSTER_IN_USE,
                    turn.cluster().name());
        }
        turn.change(new Change.RemoveCluster());
        return null;
    }

    private static @Nullable Rejected changeNetworks(StepDraft turn, List<String> networks) {
        for (String network : networks) {
            Rejected name = Validation.name(network);
            if (name != null) {
                return name;
            }
        }
        for (Vm vm : turn.vms().values()) {
            for (Nic nic : vm.nics()) {
                if (!networks.contains(nic.network())) {
                    return reject(
                            Rejected.Code.CONFLICT,
                            "networks",
                            Refusal.REJECT_NETWORK_IN_USE,
                            nic.network(),
                            vm.name());
                }
            }
        }
        for (Host host : turn.hosts().values()) {
            for (HostNetwork network : host.networks()) {
                if (!networks.contains(network.network())) {
                    return reject(
                            Rejected.Code.CONFLICT,
                            "networks",
                            Refusal.REJECT_NETWORK_IN_USE,
                            network.network(),
                            host.name());
                }
            }
        }
        turn.put(turn.cluster().withNetworks(networks));
        return null;
    }

    private static @Nullable Rejected addDatastore(StepDraft turn, Datastore datastore) {
        if (turn.datastores().containsKey(datastore.id())) {
            return reject(
                    Rejected.Code.CONFLICT,
                    "id",
                    Refusal.REJECT_ID_TAKEN,
                    datastore.id().value());
        }
        return checkedDatastore(turn, datastore.withEvacuating(false));
    }

    private static @Nullable Rejected changeDatastore(StepDraft turn, Datastore datastore) {
        Datastore before = turn.datastores().get(datastore.id());
        if (before == null) {
            return unknownDatastore(datastore.id());
        }
        return InUse.move(turn, before, datastore.location()) instanceof Rejected used
                ? used
                : checkedDatastore(turn, datastore.withEvacuating(before.evacuating()));
    }

    private static @Nullable Rejected giveUpDatastore(StepDraft turn, DatastoreId id) {
        Rejected refused = turn.datastores().containsKey(id) ? InUse.guests(turn, id) : unknownDatastore(id);
        for (Volume volume : turn.volumes().values()) {
            if (refused == null && volume.datastore().equals(id)) {
                VolumeRequests.remove(turn, volume);
            }
        }
        if (refused == null) {
            SnapshotRequests.datastoreLost(turn, id);
        }
        return refused;
    }

    private static @Nullable Rejected checkedDatastore(StepDraft turn, Datastore datastore) {
        Rejected name = Rejected.first(
                Validation.name(datastore.name()),
                Validation.location(datastore.location()),
                Validation.range("inFlightMillis", datastore.inFlightMillis(), 0, Datastore.MOST_IN_FLIGHT_MILLIS));
        if (name != null) {
            return name;
        }
        for (Datastore other : turn.datastores().values()) {
            boolean another = !other.id().equals(datastore.id());
            if (another && other.name().equals(datastore.name())) {
                return reject(Rejected.Code.CONFLICT, "name", Refusal.REJECT_NAME_TAKEN, datastore.name());
            }
            if (another && VolumeIdentity.overlap(other.location(), datastore.location())) {
                return reject(Rejected.Code.CONFLICT, "location", Refusal.REJECT_LOCATION_TAKEN, other.name());
            }
        }
        turn.put(datastore);
        return null;
    }

    private static Rejected unknownDatastore(DatastoreId id) {
        return reject(Rejected.Code.NOT_FOUND, "datastore", Refusal.REJECT_UNKNOWN_DATASTORE, id.value());
    }

    private static @Nullable Rejected removeDatastore(StepDraft turn, DatastoreId id) {
        if (!turn.datastores().containsKey(id)) {
            return unknownDatastore(id);
        }
        Rejected used = InUse.datastore(turn, id);
        if (used != null) {
            return used;
        }
        for (Host host : turn.hosts().values()) {
            if (host.datastores().contains(id)) {
                return InUse.by(turn, "datastore", id, host.name());
            }
        }
        LeftoverSnapshots.gone(turn, disk -> disk.datastore().equals(id));
        turn.change(new Change.RemoveDatastore(id));
        turn.clear(Message.ALARM_DATASTORE_FULL, id.value());
        turn.hosts().keySet().forEach(host -> turn.clear(Message.ALARM_PATH_LOST, host.value() + "/" + id.value()));
        return null;
    }

    private static @Nullable Rejected putRule(StepDraft turn, Rule rule) {
        Rejected rejected = RuleValidation.check(turn, rule);
        if (rejected == null) {
            turn.put(rule);
        }
        return rejected;
    }

    private static @Nullable Rejected removeRule(StepDraft turn, RuleId id) {
        if (!turn.rules().containsKey(id)) {
            return reject(Rejected.Code.NOT_FOUND, "rule", Refusal.REJECT_UNKNOWN_RULE, id.value());
        }
        turn.change(new Change.RemoveRule(id));
        return null;
    }

    private static @Nullable Rejected releaseBrake(StepDraft turn, String actor) {
        turn.brakeReleasedNanos = turn.nanos();
        turn.tell(Message.BRAKE_RELEASED, About.CLUSTER, actor);
        return null;
    }

    private static @Nullable Rejected setHaMode(StepDraft turn, HaMode mode) {
        HaPause.set(turn, mode);
        return null;
    }
}
