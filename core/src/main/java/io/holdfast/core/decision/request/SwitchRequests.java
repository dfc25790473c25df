package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.DistributedSwitch;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostNetwork;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.PortGroup;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Requests about distributed switches. A host gains a port group only after it has confirmed the switch, and loses one
 * before the bridge goes. So no VM is placed where its port group is missing.
 */
final class SwitchRequests {
    private SwitchRequests() {}

    static @Nullable Rejected put(StepDraft turn, DistributedSwitch wanted) {
        Rejected rejected = Rejected.first(
                wanted.revision() == 0 || current(turn, wanted.name(), wanted.revision()) != null
                        ? null
                        : changed(wanted.name()),
                SwitchValidation.check(turn, wanted));
        return rejected != null ? rejected : store(turn, wanted);
    }

    static @Nullable Rejected remove(StepDraft turn, String name) {
        DistributedSwitch known = turn.cluster().switchNamed(name);
        return known == null
                ? reject(Rejected.Code.NOT_FOUND, "switch", Refusal.REJECT_UNKNOWN_SWITCH, name)
                : store(turn, known.beingRemoved());
    }

    private static @Nullable Rejected store(StepDraft turn, DistributedSwitch wanted) {
        DistributedSwitch before = turn.cluster().switchNamed(wanted.name());
        List<String> gone = before == null
                ? List.of()
                : before.portGroups().stream()
                        .map(PortGroup::name)
                        .filter(name -> !wanted.carries(name))
                        .toList();
        for (Vm vm : turn.vms().values()) {
            for (Nic nic : vm.nics()) {
                if (gone.contains(nic.network())) {
                    return reject(
                            Rejected.Code.CONFLICT,
                            "portGroups",
                            Refusal.REJECT_NETWORK_IN_USE,
                            nic.network(),
                            vm.name());
                }
            }
        }
        if (!gone.isEmpty()) {
            turn.hosts().values().forEach(host -> turn.put(replace(host, gone::contains, List.of())));
        }
        TreeSet<String> networks = new TreeSet<>(turn.cluster().networks());
        gone.forEach(networks::remove);
        wanted.portGroups().forEach(group -> networks.add(group.name()));
        // By the clock: a database that was restored must not give a used number to another definition.
        long revision = Math.max(turn.wall(), before == null ? 1 : before.revision() + 1);
        List<DistributedSwitch> switches = others(turn, wanted.name());
        switches.add(wanted.withRevision(revision));
        switches.sort(Comparator.comparing(DistributedSwitch::name));
        turn.put(turn.cluster().withNetworks(List.copyOf(networks)).withSwitches(switches));
        turn.clear(Message.ALARM_SWITCH_ROLLOUT, wanted.name());
        return null;
    }

    static @Nullable Rejected forget(StepDraft turn, Request.ForgetSwitch forget) {
        DistributedSwitch known = current(turn, forget.name(), forget.revision());
        if (known == null || !known.removing()) {
            return changed(forget.name());
        }
        turn.put(turn.cluster().withSwitches(others(turn, forget.name())));
        turn.clear(Message.ALARM_SWITCH_ROLLOUT, forget.name());
        return null;
    }

    static @Nullable Rejected applied(StepDraft turn, Request.SwitchApplied applied) {
        DistributedSwitch known = current(turn, applied.name(), applied.revision());
        Host host = turn.hosts().get(applied.host());
        if (known == null || host == null) {
            return changed(applied.name());
        }
        turn.put(replace(host, known::carries, known.networks()));
        return null;
    }

    /** The alarm is the durable mark that stops the rollout, also for the next leader. */
    static @Nullable Rejected failed(StepDraft turn, Request.SwitchFailed failed) {
        if (failed.revision() != 0 && current(turn, failed.name(), failed.revision()) == null) {
            return changed(failed.name());
        }
        turn.raise(
                Message.ALARM_SWITCH_ROLLOUT,
                failed.name(),
                List.of(failed.name(), turn.name(failed.host()), failed.why()));
        return null;
    }

    /** A person who changes the networks of a host neither gives nor takes port groups. */
    static Host keepPortGroups(StepDraft turn, Host before, Host wanted) {
        List<HostNetwork> kept = before.networks().stream()
                .filter(network -> turn.cluster().isPortGroup(network.network()))
                .toList();
        return replace(wanted, turn.cluster()::isPortGroup, kept);
    }

    private static Host replace(Host host, Predicate<String> leaving, List<HostNetwork> coming) {
        List<HostNetwork> networks = new ArrayList<>(host.networks());
        networks.removeIf(network -> leaving.test(network.network()));
        networks.addAll(coming);
        return host.withNetworks(networks);
    }

    private static List<DistributedSwitch> others(StepDraft turn, String name) {
        List<DistributedSwitch> others = new ArrayList<>(turn.cluster().switches());
        others.removeIf(one -> one.name().equals(name));
        return others;
    }

    private static @Nullable DistributedSwitch current(StepDraft turn, String name, long revision) {
        DistributedSwitch known = turn.cluster().switchNamed(name);
        return known != null && known.revision() == revision ? known : null;
    }

    private static Rejected changed(String name) {
        return reject(Rejected.Code.CONFLICT, "revision", Refusal.REJECT_SWITCH_CHANGED, name);
    }

    static @Nullable Rejected setAntiSpoofing(StepDraft turn, Request.SetAntiSpoofing set) {
        if (!turn.cluster().networks().contains(set.network())) {
            return Rejected.reject(
                    Rejected.Code.NOT_FOUND, "antiSpoofing", Refusal.REJECT_UNKNOWN_NETWORK, set.network());
        }
        if (turn.cluster().isPortGroup(set.network())) {
            return Rejected.reject(
                    Rejected.Code.INVALID, "antiSpoofing", Refusal.REJECT_PORT_GROUP_SETTING, set.network());
        }
        turn.put(turn.cluster().withAntiSpoofing(set.network(), set.on()));
        return null;
    }
}
