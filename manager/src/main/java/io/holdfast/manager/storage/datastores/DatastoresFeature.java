package io.holdfast.manager.storage.datastores;

import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.link.CephRequests;
import io.holdfast.manager.frame.link.SanRequests;
import io.holdfast.manager.frame.link.SanWatch;
import io.holdfast.manager.storage.ceph.CephMembers;
import io.holdfast.manager.storage.ceph.CephWatch;

/** Datastores, and the watch over Ceph and SANs. */
public final class DatastoresFeature {
    private DatastoresFeature() {}

    public static CephWatch add(Frame frame, SanWatch san) {
        CephWatch ceph = new CephWatch(
                frame.clusters(), new CephRequests(frame.calls()), frame::wallMillis, frame.alarms()::tell);
        ceph.start(frame.workers());
        frame.alarms().add(ceph::alarms);
        new CephMembers(
                        frame.clusters(),
                        new CephRequests(frame.calls()),
                        frame.workers(),
                        frame.alarms().standing())
                .start();
        san.start(frame.workers(), frame.clusters()::states, new SanRequests(frame.calls()));
        frame.alarms().add(san::alarms);
        new ReservationTrials(frame.clusters(), frame.calls()).start(frame.workers());
        frame.serve(new DatastoreRoutes(
                        frame.clusters(),
                        frame.directory(),
                        frame.writes(),
                        frame.views().inventory(),
                        frame.calls(),
                        frame.box(),
                        frame.keys(),
                        ceph,
                        san,
                        frame.workers())
                .routes());
        return ceph;
    }
}
