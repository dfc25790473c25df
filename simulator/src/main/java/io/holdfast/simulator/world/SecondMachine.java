package io.holdfast.simulator.world;

import io.holdfast.core.Event;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.Watchdog;
import java.util.List;

/**
 * A machine with the certificate and the disk of a host, but with hardware of its own: a clone, or a spare that took
 * the system disk. It dials both managers again and again. Now and then it is let in, because the manager's door did
 * not know of the host yet; then it takes the host's connection, and reports that nothing runs.
 */
final class SecondMachine {
    private static final long MILLI = 1_000_000;
    private static final long AGAIN = 400 * MILLI;
    private static final int REPORTS = 12;
    private final World world;
    private final SimHost host;
    private boolean on = true;
    private boolean certified = true;

    SecondMachine(World world, SimHost host) {
        this.world = world;
        this.host = host;
    }

    void off() {
        on = false;
    }

    /** The managers close its stream, and take no other. */
    void loseCertificate() {
        on = false;
        certified = false;
    }

    void dial() {
        if (!on) {
            return;
        }
        for (SimManager manager : world.managers) {
            boolean known = world.database.stored().facts().containsKey(host.id);
            if (known && !world.network.isolated(world.hosts.size() + manager.index)) {
                Link link = world.link(host, manager);
                if (world.dice().percent(20)) {
                    link.displace();
                    manager.learn(now -> new Event.HostConnected(now, host.id, hello()));
                    report(manager, link, link.life(), 1);
                } else {
                    manager.claimed(host.id, hello(), link);
                }
            }
        }
        world.at(world.now() + AGAIN, this::dial);
    }

    private Hello hello() {
        return new Hello(
                        host.id + "-copy",
                        1,
                        "simulated",
                        host.disk.highestEpoch,
                        world.settings().coresPerHost(),
                        world.settings().memoryPerHost(),
                        "KVM",
                        "another machine",
                        "")
                .withHighestCommit(host.disk.highestCommit);
    }

    /** Until the host has had its connection back: a manager takes nothing from an older stream. */
    private void report(SimManager manager, Link link, int life, int number) {
        if (!certified || link.life() != life || number > REPORTS) {
            return;
        }
        Report nothing = new Report(
                number,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                true,
                new Watchdog(true, "", 1000),
                host.disk.highestEpoch,
                0,
                0,
                true);
        manager.learn(now -> new Event.HostReported(now, host.id, nothing));
        world.at(world.now() + SimAgent.REPORT, () -> report(manager, link, life, number + 1));
    }
}
