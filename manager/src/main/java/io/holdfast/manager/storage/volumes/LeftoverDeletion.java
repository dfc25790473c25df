package io.holdfast.manager.storage.volumes;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.snapshots.KeptSnapshots;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.view.Fields;
import io.javalin.http.Context;
import java.util.List;
import java.util.stream.Stream;

/**
 * Deletes snapshots that a deleted VM has left. Only a VM's run may write to a volume, and a QCOW2 file would keep
 * their room and their data. So each volume that holds them moves within its datastore, and leaves them behind.
 */
record LeftoverDeletion(Frame frame, VolumeWorks works) {
    List<Route> routes() {
        return List.of(Route.post("/volumes/{volume}/actions/delete-snapshots", this::delete));
    }

    private void delete(Context context) {
        if (frame.writes().replayed(context)) {
            return;
        }
        var found = frame.directory().volume(context.pathParam("volume"));
        State state = found.loop().state();
        Volume volume = found.thing();
        Fields fields = Fields.of(context.body());
        List<String> names = fields.texts("snapshots");
        fields.end();

        List<Snapshot> snapshots = named(state, volume, names);
        List<Volume> copies = state.volumes().values().stream()
                .filter(each -> each.stage() == Volume.Stage.READY
                        && snapshots.stream()
                                .anyMatch(snapshot -> snapshot.disks().stream().anyMatch(each::is)))
                .map(each -> copy(state, ImageCopy.partId(Writes.id(context), each.id()), each))
                .toList();
        if (copies.isEmpty()) {
            throw VolumeText.NO_LEFTOVERS.refusal(volume.name());
        }
        works.requireRoom(state, copies);
        List<Request> requests = Stream.<Request>concat(
                        snapshots.stream().map(snapshot -> new Request.DeleteSnapshot(snapshot.id())),
                        copies.stream().map(Request.AddVolume::new))
                .toList();
        String datastore = VolumeRoutes.datastore(state, volume).name();
        frame.writes()
                .submit(
                        context,
                        found.loop(),
                        WriteRequest.of(
                                        "DeleteSnapshot",
                                        now -> {
                                            // A VM that has inherited one meanwhile keeps it.
                                            List<Snapshot> _ = named(now, volume, names);
                                            return requests;
                                        },
                                        now -> new Answer(
                                                202,
                                                VolumeView.volume(now, volume, null)
                                                        .toString()))
                                .begins(_ ->
                                        VolumeTask.of(TaskKind.DISK_MOVE, Task.Subject.of(volume), datastore, copies)));
    }

    private static List<Snapshot> named(State state, Volume volume, List<String> names) {
        List<Snapshot> left = KeptSnapshots.in(state.stored(), volume::is);
        if (left.isEmpty()) {
            throw VolumeText.NO_LEFTOVERS.refusal(volume.name());
        }
        if (names.isEmpty()) {
            throw ProblemException.about("snapshots", ProblemText.FIELD_REQUIRED, "snapshots");
        }
        List<String> there = left.stream().map(Snapshot::name).toList();
        for (String name : names) {
            if (!there.contains(name)) {
                throw VolumeText.UNKNOWN_LEFTOVER.refusal(volume.name(), name, String.join(", ", there));
            }
        }
        return left.stream().filter(snapshot -> names.contains(snapshot.name())).toList();
    }

    private Volume copy(State state, String id, Volume volume) {
        Datastore datastore = VolumeRoutes.datastore(state, volume);
        for (Vm vm : state.vms().values()) {
            for (Disk disk : vm.disks()) {
                if (volume.is(disk) && !disk.readOnly()) {
                    frame.directory().operations().requireBesideBackup(state, VmOperation.STORAGE_MIGRATION, vm.id());
                    return MoveTargets.forDiskUnderItsName(state, id, vm, disk, datastore);
                }
            }
        }
        return MoveTargets.forVolume(state, id, volume, datastore);
    }
}
