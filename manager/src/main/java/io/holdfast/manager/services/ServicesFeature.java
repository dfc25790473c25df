package io.holdfast.manager.services;

import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.readiness.ReadinessDesk;

/** Services, and proofs for guests. */
public final class ServicesFeature {
    private ServicesFeature() {}

    public static void add(Frame frame, ReadinessDesk readiness) {
        new Prober(frame.clusters(), frame.calls(), frame.workers()).start();
        frame.serve(new ServiceRoutes(frame.directory(), frame.writes(), readiness).routes());
        frame.serve(new FenceRoutes(frame.directory(), frame.writes(), frame.leadership()).routes());
    }
}
