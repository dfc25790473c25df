package io.holdfast.manager.compute.crosscluster;

import io.holdfast.manager.availability.readiness.AdmissionControl;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.infrastructure.hosts.HostRemoval;
import io.holdfast.manager.storage.ceph.CephWatch;
import io.holdfast.manager.storage.volumes.VolumesFeature;

/** VMs and empty hosts that change their cluster, and clusters that are retired into another. */
public final class CrossClusterFeature {
    private CrossClusterFeature() {}

    public static void add(
            Frame frame, VolumesFeature volumes, AdmissionControl admission, CephWatch ceph, HostRemoval hosts) {
        Preflight preflight = new Preflight(frame, admission, volumes.usage());
        new CrossClusterTasks(preflight, volumes).start();
        frame.serve(new CrossClusterRoutes(frame, preflight).routes());
        new RetirementTasks(preflight, hosts).start();
        frame.serve(new RetirementRoutes(frame, preflight, hosts).routes());
        frame.serve(new HostClusterRoutes(frame, ceph).routes());
    }
}
