package io.holdfast.simulator.world;

import io.holdfast.core.Event;
import io.holdfast.core.Request;
import io.holdfast.core.guests.Probe;
import io.holdfast.core.guests.Service;
import io.holdfast.core.inventory.VmId;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** Gives each VM a service that asks for resets, and answers its probes from the truth. */
public final class SimProbes {
    private static final long EVERY = 1_000_000_000L;
    private static final long BOOT = 5_000_000_000L;
    private static final Probe TCP = new Probe(Probe.Kind.TCP, 80, "", List.of(), Probe.From.HOST, 2000);

    private final World world;
    private final Map<SimProcess, Long> firstSeen = new IdentityHashMap<>();

    public SimProbes(World world) {
        this.world = world;
        world.at(world.now() + EVERY, this::round);
    }

    private void round() {
        if (world.leader() instanceof SimManager leader) {
            for (VmId vm : leader.state().vms().keySet()) {
                if (!leader.state().services().containsKey(vm.value())) {
                    world.request(new Request.PutService(service(vm)));
                }
            }
            for (SimHost host : world.hosts()) {
                if (host.power()
                        && !host.frozen()
                        && host.agent().works()
                        && world.link(host, leader).sound()) {
                    host.processes().forEach(process -> probe(leader, host, process));
                }
            }
        }
        world.at(world.now() + EVERY, this::round);
    }

    private static Service service(VmId vm) {
        List<Service.Member> members = List.of(new Service.Member(vm, "", List.of()));
        return new Service(vm.value(), members, TCP, Service.Needs.ALL, 60_000, 30_000, Service.Status.definedAt(0));
    }

    private void probe(SimManager leader, SimHost host, SimProcess process) {
        if (!process.hasGuest() || process.parked()) {
            return;
        }
        boolean booted = world.now() - firstSeen.computeIfAbsent(process, _ -> world.now()) >= BOOT;
        Probe.Result result = booted && host.businessDown == 0 ? Probe.Result.ANSWERS : Probe.Result.FAILS;
        VmId vm = process.vm.id();
        leader.learn(now -> new Event.GuestProbed(now, vm.value(), vm, process.run, result, ""));
    }
}
