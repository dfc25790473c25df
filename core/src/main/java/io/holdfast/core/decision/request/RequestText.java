package io.holdfast.core.decision.request;

import io.holdfast.core.About;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.crosscluster.Shipment;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.volumes.Memory;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;

/**
 * What an operator has done, for the timeline.
 *
 * @param subject name of what it was done to
 */
record RequestText(Phrase what, String subject, About about) {
    private RequestText(Phrase what, String subject) {
        this(what, subject, About.CLUSTER);
    }

    static RequestText of(StepDraft turn, Request request) {
        String cluster = turn.cluster().name();
        return switch (request) {
            case Request.ChangeSettings ignored -> new RequestText(Phrase.DID_CHANGE_SETTINGS, cluster);
            case Request.RemoveCluster _ -> new RequestText(Phrase.DID_REMOVE_CLUSTER, cluster);
            case Request.RenameCluster ignored -> new RequestText(Phrase.DID_RENAME_CLUSTER, cluster);
            case Request.RaiseCpuBaseline ignored -> new RequestText(Phrase.DID_RAISE_CPU_BASELINE, cluster);
            case Request.ChangeNetworks ignored -> new RequestText(Phrase.DID_CHANGE_NETWORKS, cluster);
            case Request.SetAntiSpoofing set ->
                new RequestText(set.on() ? Phrase.DID_FILTER_NETWORK : Phrase.DID_OPEN_NETWORK, set.network());
            case Request.PutSwitch put ->
                new RequestText(Phrase.DID_PUT_SWITCH, put.definition().name());
            case Request.RemoveSwitch remove -> new RequestText(Phrase.DID_REMOVE_SWITCH, remove.name());
            case Request.ForgetSwitch forget -> new RequestText(Phrase.DID_FORGET_SWITCH, forget.name());
            case Request.SwitchApplied applied ->
                new RequestText(Phrase.DID_APPLY_SWITCH, applied.name() + " (" + turn.name(applied.host()) + ")");
            case Request.SwitchFailed failed -> new RequestText(Phrase.DID_STOP_SWITCH, failed.name());
            case Request.AddHost add -> of(turn, Phrase.DID_ADD_HOST, add.host().id());
            case Request.ChangeHost change ->
                of(turn, Phrase.DID_CHANGE_HOST, change.host().id());
            case Request.RemoveHost remove -> of(turn, Phrase.DID_REMOVE_HOST, remove.host());
            case Request.SetBmc set -> of(turn, Phrase.DID_SET_BMC, set.host());
            case Request.LabelDevices label -> of(turn, Phrase.DID_LABEL_DEVICES, label.host());
            case Request.QualifyHost measured -> of(turn, Phrase.DID_QUALIFY_HOST, measured.host());
            case Request.GrowVm grow -> of(turn, Phrase.DID_CHANGE_VM, grow.vm());
            case Request.GrowthRefused refused -> of(turn, Phrase.DID_CHANGE_VM, refused.vm());
            case Request.SetAdminState set -> of(turn, admin(set), set.host());
            case Request.ShutDownHost down ->
                of(turn, down.reboot() ? Phrase.DID_ANNOUNCE_REBOOT : Phrase.DID_ANNOUNCE_SHUTDOWN, down.host());
            case Request.ShutDownCluster down -> new RequestText(Phrase.DID_SHUT_DOWN_CLUSTER, down.clusterNameAgain());
            case Request.StartCluster ignored ->
                new RequestText(Phrase.DID_START_CLUSTER, turn.cluster().name());
            case Request.AddDatastore add ->
                new RequestText(Phrase.DID_ADD_DATASTORE, add.datastore().name());
            case Request.ImportVolumes found ->
                new RequestText(Phrase.DID_IMPORT_VOLUMES, turn.name(found.datastore()));
            case Request.ImportVm found ->
                of(turn, Phrase.DID_IMPORT_VM, found.machine().vm().id());
            case Request.ChangeDatastore change ->
                new RequestText(Phrase.DID_CHANGE_DATASTORE, change.datastore().name());
            case Request.RemoveDatastore remove ->
                new RequestText(Phrase.DID_REMOVE_DATASTORE, turn.name(remove.datastore()));
            case Request.SetEvacuating set ->
                new RequestText(
                        set.evacuating() ? Phrase.DID_EVACUATE_DATASTORE : Phrase.DID_END_EVACUATION,
                        turn.name(set.datastore()));
            case Request.GiveUpDatastore lost ->
                new RequestText(Phrase.DID_GIVE_UP_DATASTORE, turn.name(lost.datastore()));
            case Request.AddVolume add ->
                new RequestText(Phrase.DID_ADD_VOLUME, add.volume().name());
            case Request.OpenOverlay open ->
                new RequestText(Phrase.DID_OPEN_OVERLAY, VolumeRequests.name(turn, open.volume()));
            case Request.FinishVolume finish ->
                new RequestText(Phrase.DID_FINISH_VOLUME, VolumeRequests.name(turn, finish.volume()));
            case Request.MirrorReported said ->
                new RequestText(Phrase.DID_ADVANCE_MIRROR, VolumeRequests.name(turn, said.volume()));
            case Request.DescribeVolume words ->
                new RequestText(Phrase.DID_DESCRIBE_VOLUME, VolumeRequests.name(turn, words.volume()));
            case Request.ResizeVolume resize ->
                new RequestText(Phrase.DID_RESIZE_VOLUME, VolumeRequests.name(turn, resize.volume()));
            case Request.DeleteVolume delete ->
                new RequestText(Phrase.DID_DELETE_VOLUME, VolumeRequests.name(turn, delete.volume()));
            case Request.ForgetVolume forget ->
                new RequestText(Phrase.DID_FORGET_VOLUME, VolumeRequests.name(turn, forget.volume()));
            case Request.AddSnapshot add
            when add.memory() == Memory.Wish.SUSPEND -> of(turn, Phrase.DID_SUSPEND, add.vm());
            case Request.AddSnapshot add -> of(turn, Phrase.DID_ADD_SNAPSHOT, add.id());
            case Request.DescribeSnapshot words -> of(turn, Phrase.DID_DESCRIBE_SNAPSHOT, words.snapshot());
            case Request.FinishSnapshot finish -> of(turn, Phrase.DID_FINISH_SNAPSHOT, finish.snapshot());
            case Request.SnapshotBrokeOff broken -> of(turn, Phrase.DID_BREAK_SNAPSHOT, broken.snapshot());
            case Request.DeleteSnapshot delete -> of(turn, Phrase.DID_DELETE_SNAPSHOT, delete.snapshot());
            case Request.ForgetSnapshot forget -> of(turn, Phrase.DID_FORGET_SNAPSHOT, forget.snapshot());
            case Request.ForgetLeftover forget -> of(turn, Phrase.DID_FORGET_SNAPSHOT, forget.snapshot());
            case Request.RevertToSnapshot revert -> of(turn, Phrase.DID_REVERT, revert.snapshot());
            case Request.GiveUpRevert giveUp -> of(turn, Phrase.DID_GIVE_UP_REVERT, giveUp.snapshot());
            case Request.DiscardMemory discard -> of(turn, Phrase.DID_DISCARD_MEMORY, discard.vm());
            case Request.PutSnapshotPlan put ->
                of(turn, Phrase.DID_PLAN_SNAPSHOTS, put.plan().vm());
            case Request.RemoveSnapshotPlan remove -> of(turn, Phrase.DID_UNPLAN_SNAPSHOTS, remove.vm());
            case Request.SnapshotPlanFailed failed -> of(turn, Phrase.DID_CHECK_SNAPSHOTS, failed.vm());
            case Request.AddVm add -> of(turn, Phrase.DID_ADD_VM, add.vm().id());
            case Request.AddDrillCopy add ->
                of(turn, Phrase.DID_ADD_VM, add.copy().id());
            case Request.ChangeVm change ->
                of(turn, Phrase.DID_CHANGE_VM, change.vm().id());
            case Request.PlugDisk plug ->
                device(turn, plug.vm(), " + ", plug.disk().id());
            case Request.UnplugDisk unplug -> device(turn, unplug.vm(), " − ", unplug.disk());
            case Request.PlugNic plug ->
                device(turn, plug.vm(), " + ", plug.nic().mac());
            case Request.ChangeNic(VmId vm, Nic nic, boolean _) ->
                new RequestText(
                        nic.connected() ? Phrase.DID_CONNECT_NIC : Phrase.DID_DISCONNECT_NIC,
                        turn.name(vm) + " " + nic.mac() + " (" + nic.network() + ")",
                        About.of(vm));
            case Request.UnplugNic unplug -> device(turn, unplug.vm(), " − ", unplug.mac());
            case Request.RemoveVm remove -> of(turn, Phrase.DID_REMOVE_VM, remove.vm());
            case Request.StartVm start -> of(turn, Phrase.DID_START_VM, start.vm());
            case Request.StartVmOn start ->
                new RequestText(
                        Phrase.DID_START_VM,
                        turn.name(start.vm()) + " → " + turn.name(start.host()),
                        About.of(start.vm()));
            case Request.RestartVm restart -> of(turn, Phrase.DID_RESTART_VM, restart.vm());
            case Request.FollowSchedule follow -> of(turn, Phrase.DID_FOLLOW_SCHEDULE, follow.vm());
            case Request.StopVm stop -> of(turn, Phrase.DID_STOP_VM, stop.vm());
            case Request.SetRequestedState set -> of(turn, requested(set), set.vm());
            case Request.MoveVm move ->
                new RequestText(
                        Phrase.DID_MOVE_VM, turn.name(move.vm()) + " → " + turn.name(move.host()), About.of(move.vm()));
            case Request.BalanceVm move ->
                new RequestText(
                        Phrase.DID_BALANCE_VM,
                        turn.name(move.vm()) + " → " + turn.name(move.host()),
                        About.of(move.vm()));
            case Request.DrillVm drill -> of(turn, Phrase.DID_DRILL, drill.vm());
            case Request.DrillHost drill -> of(turn, Phrase.DID_DRILL, drill.host());
            case Request.FenceVm fence ->
                of(turn, fence.kills() ? Phrase.DID_FENCE_VM : Phrase.DID_HOLD_VM, fence.vm());
            case Request.ReleaseVm release -> of(turn, Phrase.DID_RELEASE_VM, release.vm());
            case Request.PutService put ->
                new RequestText(Phrase.DID_PUT_SERVICE, put.service().name());
            case Request.RemoveService remove -> new RequestText(Phrase.DID_REMOVE_SERVICE, remove.name());
            case Request.PutRule put ->
                new RequestText(Phrase.DID_PUT_RULE, put.rule().id().value());
            case Request.RemoveRule remove ->
                new RequestText(Phrase.DID_REMOVE_RULE, remove.rule().value());
            case Request.ConfirmIsolation confirm -> of(turn, Phrase.DID_CONFIRM_ISOLATION, confirm.host());
            case Request.ReleaseBrake ignored -> new RequestText(Phrase.DID_RELEASE_BRAKE, cluster);
            case Request.LiftHold lift -> of(turn, Phrase.DID_LIFT_HOLD, lift.host());
            case Request.SetHaMode set -> new RequestText(mode(set), cluster);
            case Request.ReplaceHost replace -> of(turn, Phrase.DID_REPLACE_HOST, replace.host());
            case Request.EnrolHost enrol -> of(turn, Phrase.DID_ENROL_HOST, enrol.host());
            case Request.VmCompared compared -> of(turn, Phrase.DID_COMPARE_VM, compared.vm());
            case Request.AcceptVm accept -> of(turn, Phrase.DID_ACCEPT_VM, accept.vm());
            case Request.CrossCluster step -> of(turn, step.asked());
            case Request.Site _ -> throw new IllegalArgumentException("it tells of itself");
            case Request.AdoptRuns ignored -> new RequestText(Phrase.DID_ADOPT, cluster);
        };
    }

    private static RequestText of(StepDraft turn, CrossClusterRequest step) {
        return switch (step) {
            case CrossClusterRequest.Begin begin ->
                new RequestText(
                        Phrase.DID_MOVE_VM, turn.name(begin.vm()) + " → " + begin.cluster(), About.of(begin.vm()));
            case CrossClusterRequest.Stop stop -> of(turn, Phrase.DID_STOP_VM, stop.vm());
            case CrossClusterRequest.Pause pause -> of(turn, Phrase.DID_PAUSE_FOR_CLUSTER, pause.vm());
            case CrossClusterRequest.Seal seal -> of(turn, Phrase.DID_SEAL_VM, seal.vm());
            case CrossClusterRequest.Cancel cancel -> of(turn, Phrase.DID_CANCEL_DEPARTURE, cancel.vm());
            case CrossClusterRequest.Release(Shipment sent, var _, var _, var _) ->
                new RequestText(
                        Phrase.DID_RELEASE_TO_CLUSTER,
                        sent.vm().name(),
                        About.of(sent.vm().id()));
            case CrossClusterRequest.Receive(Shipment sent, var _, var _, var _) ->
                new RequestText(
                        Phrase.DID_RECEIVE_FROM_CLUSTER,
                        sent.vm().name() + " (" + sent.cluster() + " → "
                                + turn.cluster().name() + ")",
                        About.of(sent.vm().id()));
            case CrossClusterRequest.ReleaseTies release ->
                of(turn, Phrase.DID_RELEASE_TIES, release.ties().vms().getFirst());
            case CrossClusterRequest.ReceiveTies receive ->
                of(turn, Phrase.DID_RECEIVE_TIES, receive.ties().vms().getFirst());
            case CrossClusterRequest.ReleaseTemplate release ->
                new RequestText(Phrase.DID_RELEASE_TO_CLUSTER, VolumeRequests.name(turn, release.image()));
            case CrossClusterRequest.ReceiveTemplate receive ->
                new RequestText(
                        Phrase.DID_RECEIVE_FROM_CLUSTER,
                        receive.originals().getFirst().name());
            case CrossClusterRequest.ReleaseHost(Host host) ->
                new RequestText(Phrase.DID_RELEASE_TO_CLUSTER, host.name(), About.of(host.id()));
            case CrossClusterRequest.ReceiveHost receive ->
                of(turn, Phrase.DID_RECEIVE_FROM_CLUSTER, receive.host().id());
        };
    }

    private static RequestText of(StepDraft turn, Phrase what, VmId vm) {
        return new RequestText(what, turn.name(vm), About.of(vm));
    }

    private static RequestText of(StepDraft turn, Phrase what, HostId host) {
        return new RequestText(what, turn.name(host), About.of(host));
    }

    private static RequestText of(StepDraft turn, Phrase what, SnapshotId id) {
        Snapshot snapshot = turn.snapshots().get(id);
        return new RequestText(
                what, SnapshotRequests.name(turn, id), snapshot == null ? About.CLUSTER : About.of(snapshot.vm()));
    }

    private static RequestText device(StepDraft turn, VmId vm, String sign, String device) {
        return new RequestText(Phrase.DID_CHANGE_VM, turn.name(vm) + sign + device, About.of(vm));
    }

    private static Phrase admin(Request.SetAdminState set) {
        return switch (set.admin()) {
            case ENABLED -> Phrase.DID_ENABLE_HOST;
            case DISABLED -> Phrase.DID_DISABLE_HOST;
            case MAINTENANCE -> Phrase.DID_BEGIN_MAINTENANCE;
        };
    }

    private static Phrase requested(Request.SetRequestedState set) {
        return switch (set.state()) {
            case STARTED -> Phrase.DID_START_VM;
            case STOPPED -> Phrase.DID_STOP_VM;
            case DISABLED -> Phrase.DID_DISABLE_VM;
            case IGNORED -> Phrase.DID_IGNORE_VM;
        };
    }

    private static Phrase mode(Request.SetHaMode set) {
        return switch (set.mode()) {
            case ACTIVE -> Phrase.DID_RESUME_HA;
            case FREEZE -> Phrase.DID_FREEZE_HA;
            case IGNORE -> Phrase.DID_IGNORE_HA;
        };
    }
}
