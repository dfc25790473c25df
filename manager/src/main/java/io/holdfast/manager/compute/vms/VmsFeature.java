package io.holdfast.manager.compute.vms;

import io.holdfast.core.backup.BackupPolicy;
import io.holdfast.core.inventory.VmId;
import io.holdfast.manager.availability.readiness.AdmissionControl;
import io.holdfast.manager.compute.customization.Customizer;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.engine.PowerScheduleTimer;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.view.VmView;
import io.holdfast.manager.storage.volumes.RunChanges;
import io.holdfast.manager.storage.volumes.VolumesFeature;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Virtual machines, their devices and their screens. */
public final class VmsFeature {
    private VmsFeature() {}

    public static ScreenRoutes add(
            Frame frame,
            VolumesFeature volumes,
            AdmissionControl admission,
            RunChanges.Filters filters,
            Supplier<Collection<BackupPolicy>> policies,
            Consumer<VmId> deleted) {
        DiskLook look = new DiskLook(frame.calls());
        VmView view = frame.views().vms();
        frame.tasks().follow(TaskKind.START, new StartTask());
        frame.tasks().follow(TaskKind.SHUTDOWN, new ShutdownTask());
        frame.tasks().follow(TaskKind.RESTART, new RestartTask());
        VmCreations creations = VmCreations.start(frame, volumes.works());
        PowerScheduleTimer.start(frame.clusters(), admission::judge, frame.workers());
        frame.serve(new VerificationRoutes(frame.directory(), frame.writes(), view).routes());
        frame.serve(new VmRoutes(
                        frame.clusters(),
                        frame.directory(),
                        frame.writes(),
                        view,
                        look,
                        new LastPolicy(policies),
                        volumes.works(),
                        admission,
                        volumes.runs(),
                        Customizer.add(frame, volumes.runs()),
                        new CloneSnapshots(
                                frame.clusters(),
                                volumes.snapshots(),
                                frame.workers(),
                                creations::needs,
                                frame.directory().operations()),
                        creations,
                        new GuestStarts(frame.ledger()),
                        deleted)
                .routes());
        frame.serve(new RestartRoutes(frame.directory(), frame.writes(), view, admission).routes());
        frame.serve(new OperationRoutes(frame.directory()).routes());
        frame.serve(new MoveTargetRoutes(frame.directory()).routes());
        frame.serve(new DeviceRoutes(frame, view, look, volumes.works(), volumes.runs(), filters).routes());
        frame.serve(new OperatingSystemRoutes().routes());
        ScreenRoutes screens =
                new ScreenRoutes(frame.directory(), frame.sessions(), frame.doorkeeper(), frame.workers());
        frame.serve(screens.routes());
        return screens;
    }
}
