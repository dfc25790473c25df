package io.holdfast.core;

import io.holdfast.core.decision.recovery.Shutdowns;
import io.holdfast.core.health.EndCause;

/** What a played agent does when it is told to stop a run, or hears a deposed leader. */
final class FakeStops {
    private FakeStops() {}

    static void carryOut(World world, FakeHost host, Command.StopVm stop) {
        boolean here = host.running.getOrDefault(stop.vm(), 0L) == stop.run();
        if (here && world.deaf && !stop.force()) {
            ignore(world, host, stop);
            return;
        }
        if (here) {
            host.end(stop.vm(), EndCause.COMMANDED);
        } else {
            host.highestEnded.merge(stop.vm(), stop.run(), Math::max);
        }
        world.feed(new Event.CommandResult(world.now(), host.id, stop.operation(), Event.Outcome.DONE, "", true));
    }

    static void refuseOldEpoch(World world, FakeHost host, Command.ToAgent command) {
        if (world.reaches(host)) {
            world.feed(new Event.CommandResult(
                    world.now(), host.id, command.operation(), Event.Outcome.REFUSED, "a later manager leads", false));
        }
    }

    private static void ignore(World world, FakeHost host, Command.StopVm stop) {
        if (stop.graceMillis() == Command.StopVm.NEVER_KILLS) {
            world.feed(new Event.CommandResult(world.now(), host.id, stop.operation(), Event.Outcome.DONE, "", false));
            return;
        }
        host.stopping.add(stop.vm());
        world.after(stop.graceMillis(), () -> {
            host.end(stop.vm(), EndCause.COMMANDED);
            world.feed(new Event.CommandResult(
                    world.now(), host.id, stop.operation(), Event.Outcome.DONE, Shutdowns.KILLED, true));
        });
    }
}
