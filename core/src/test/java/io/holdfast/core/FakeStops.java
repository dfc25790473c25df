package io.holdfast.core;

import io.holdfast.core.decision.recovery.Shutdowns;
import io.holdfast.core.health.EndCause;

/** What a played agent does when it is told to stop a run. */
final class FakeStops {
    private FakeStops() {}

    static void carryOut(World world, FakeHost host, Command.StopVm stop) {
        boolean here = host.running.getOrDefault(stop.vm(), 0L) == stop.run();
        if (here && world.deaf && !stop.force()) {
            ignore(world, host, stop);
            return;
        }
        if (here) {
            host.end(stop.vm(), host.incoming.contains(stop.vm()) ? EndCause.START_FAILED : EndCause.COMMANDED);
        } else if (!host.running.containsKey(stop.vm())) {
            host.highestEnded.merge(stop.vm(), stop.run(), Math::max);
        }
        world.feed(new Event.CommandResult(world.now(), host.id, stop.operation(), Event.Outcome.DONE, "", true));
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
