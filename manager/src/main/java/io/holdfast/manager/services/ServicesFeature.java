package io.holdfast.manager.services;

import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.link.CephRequests;
import io.holdfast.manager.readiness.ReadinessDesk;
import java.time.Duration;

/** Services, and proofs for guests. */
public final class ServicesFeature {
    private ServicesFeature() {}

    public static void add(Frame frame, ReadinessDesk readiness) {
        new Prober(frame.clusters(), frame.calls(), frame.workers()).start();
        frame.serve(new ServiceRoutes(frame.directory(), frame.writes(), readiness).routes());
        EndedMembers members = new EndedMembers(
                new CephRequests(frame.calls()), frame.workers(), frame.alarms().standing());
        frame.workers()
                .every(
                        "ended-members-retry",
                        Duration.ofSeconds(10),
                        () -> members.retry(frame.clusters().states()));
        frame.serve(new FenceRoutes(frame.directory(), frame.writes(), frame.leadership(), members).routes());
    }
}
