package io.holdfast.simulator.sites;

import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Replica;
import io.holdfast.simulator.world.Dice;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimProcess;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Plays what guests write, and what senders and receivers make of it. Any fault can meet a point that is half applied.
 */
final class Points {
    private final Dice dice;
    private long writes = 1;

    Points(Dice dice) {
        this.dice = dice;
    }

    /** One moment at this site. */
    void play(Site site, Site peer, boolean linked) {
        for (SimHost host : site.world.hosts()) {
            for (SimProcess process : host.processes()) {
                if (!process.worksOn(host)) {
                    continue;
                }
                Disks disks = site.disks(process.vm.id());
                if (!(process.work() instanceof Replica.Work work)) {
                    disks.written(++writes);
                } else if (!disks.open(process.vm.disks().getLast().volume(), work)) {
                    process.settled(host, null);
                } else if (work.settle() && dice.percent(15)) {
                    String ids = process.vm.guestDisks().stream().map(Disk::id).collect(Collectors.joining(","));
                    process.settled(host, disks.settle(work) ? "settled: " + disks.content + " 1 - " + ids : null);
                } else if (!work.settle() && dice.percent(20)) {
                    receive(disks, linked && peer.sendsFor == work.home() ? peer.disks(process.vm.id()) : null);
                }
            }
        }
    }

    private void receive(Disks disks, @Nullable Disks source) {
        if (disks.torn && disks.committed != 0) {
            disks.apply();
        } else if (source != null && !source.torn && source.content != disks.committed) {
            disks.torn = true;
            // A first copy takes a while.
            disks.committed = disks.committed != 0 || dice.percent(30) ? source.content : 0;
        }
    }
}
