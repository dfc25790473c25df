package io.holdfast.manager.infrastructure.clusters;

import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.link.VmCopies;
import io.holdfast.manager.frame.tasks.TaskKind;

/** Clusters, their adoption, and their planned shutdown. */
public final class ClustersFeature {
    private ClustersFeature() {}

    public static void add(Frame frame, ClusterRoutes.Create create) {
        VmCopies copies = new VmCopies(frame.link(), frame.calls(), frame.box());
        frame.serve(new ClusterRoutes(
                        frame.clusters(),
                        frame.directory(),
                        frame.writes(),
                        frame.views().inventory(),
                        create,
                        copies,
                        frame.calls())
                .routes());
        frame.serve(new ClusterRemoval(frame).routes());
        frame.serve(new ClusterCpuRoutes(frame.directory(), frame.writes()).routes());
        frame.tasks().follow(TaskKind.CLUSTER_SHUTDOWN, new ClusterPowerTask(frame::wallMillis));
        frame.tasks().follow(TaskKind.CLUSTER_START, new ClusterPowerTask(frame::wallMillis));
        frame.serve(new ClusterPowerRoutes(
                        frame.directory(), frame.writes(), frame.ledger(), frame.power(), frame.workers())
                .routes());
    }
}
