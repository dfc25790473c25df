package io.holdfast.core.ceph;

import io.holdfast.core.State;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.PowerFacts;
import io.holdfast.core.health.PowerLadder;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Says which hosts one Ceph is to be told of, so that it need not wait for its own grace. This is no proof, and can't
 * wait for one: the leases lie on the paused pool. A wrong word costs a living OSD one new peering.
 */
public final class DeadHosts {
    private static final long SECOND = 1_000_000_000L;

    /** Outlasts a bond's change of 3 s, which may silence the BMC too. */
    private static final long SILENCE_NANOS = 4 * SECOND;

    /** Ceph has noticed by itself then. */
    private static final long TOO_LATE_NANOS = 30 * SECOND;

    /** An OSD stops itself when it is marked down more than five times in this. */
    private static final long COUNTED_NANOS = 600 * SECOND;

    private record Told(String bootId, long nanos) {}

    private final Map<HostId, Told> told = new HashMap<>();

    /** The hosts that Ceph should hear of now. */
    public synchronized List<Host> due(State state, long nowNanos) {
        told.values().removeIf(last -> nowNanos - last.nanos() >= COUNTED_NANOS);
        List<Host> due = new ArrayList<>();
        for (HostHealth health : state.health().values()) {
            if (state.leading()
                    && health.suspicion() instanceof Suspicion suspicion
                    && mayStore(health)
                    && state.hosts().get(health.host()) instanceof Host host
                    && state.facts().get(health.host()) instanceof HostFacts facts
                    && !(told.get(host.id()) instanceof Told last
                            && last.bootId().equals(facts.bootId()))
                    && looksDead(health, suspicion, facts.power(), nowNanos)) {
                due.add(host);
            }
        }
        return due;
    }

    /** Ceph has heard of it. Only a boot, which gives it new OSD processes, lets that happen again soon. */
    public synchronized void told(State state, HostId host, long nowNanos) {
        if (state.facts().get(host) instanceof HostFacts facts) {
            told.put(host, new Told(facts.bootId(), nowNanos));
        }
    }

    /**
     * The living hosts that may run a monitor. A new leader knows no more than that, and a paused pool tells nothing.
     */
    public static List<Host> messengers(State state) {
        return state.hosts().values().stream()
                .filter(host -> state.health().get(host.id()) instanceof HostHealth health
                        && health.reporting()
                        && mayStore(health))
                .toList();
    }

    private static boolean mayStore(HostHealth health) {
        return !(health.report() instanceof Report report) || report.serviceMemoryBytes() > 0;
    }

    private static boolean looksDead(HostHealth health, Suspicion suspicion, PowerFacts bmc, long nowNanos) {
        // Leases say nothing while their pool is paused. The messenger asks the host itself.
        long silence =
                nowNanos - Math.max(health.silentSinceNanos(), suspicion.peers().aliveNanos());
        if (silence > TOO_LATE_NANOS || suspicion.peers().answered() != null) {
            return false;
        }
        PowerLadder power = suspicion.power();
        if (power.last() == PowerState.OFF) {
            return true;
        }
        boolean bmcSilent = power.last() == PowerState.UNREACHABLE
                || (power.last() == null && power.asked() != null && nowNanos - power.askedNanos() >= SECOND);
        return silence >= SILENCE_NANOS
                && (bmcSilent
                        ? !bmc.bmcFailed()
                        : bmc.signShown() && health.sign().stopped());
    }
}
