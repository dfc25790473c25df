package io.holdfast.core.decision.request;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.DeviceStock;
import io.holdfast.core.decision.report.UnusableDevices;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.passthrough.DeviceLabel;
import io.holdfast.core.passthrough.HostDevice;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.text.Sentence;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The labels of host devices, at hosts and at VMs. */
final class PassthroughRequests {
    private static final int MOST_PER_VM = 8;
    private static final int HIGHEST_VLAN = 4094;
    private static final String FIELD = "hardware.passthrough";

    private PassthroughRequests() {}

    /** No host needs to have its labels: a restore must not fail for a device. */
    static @Nullable Rejected check(Vm vm) {
        List<String> labels = vm.hardware().devices().passthrough();
        for (String label : labels) {
            if (name(FIELD, vm.name(), label) instanceof Rejected wrong) {
                return wrong;
            }
        }
        return vm.hasPassthrough() && vm.replica() != null
                ? replicated(vm)
                : Validation.range(FIELD, labels.size(), 0, MOST_PER_VM);
    }

    /** A lost site lease only freezes a guest, and a drill must reach no real network. */
    private static Rejected replicated(Vm vm) {
        return conflict(FIELD, vm.name(), Phrase.DEVICE_NO_REPLICA.asArgument());
    }

    static @Nullable Rejected label(StepDraft turn, Request.LabelDevices request) {
        if (!(turn.hosts().get(request.host()) instanceof Host host)) {
            return Rejected.unknown(request.host());
        }
        boolean removes = request.label().isEmpty();
        if (Rejected.first(
                        request.addresses().isEmpty()
                                ? invalid("addresses", host.name(), Phrase.DEVICE_NONE_NAMED.asArgument())
                                : null,
                        removes ? null : name("label", host.name(), request.label()),
                        request.vlan() instanceof Integer vlan
                                ? Validation.range("vlan", vlan, 0, removes ? 0 : HIGHEST_VLAN)
                                : null)
                instanceof Rejected wrong) {
            return wrong;
        }
        if (!removes && !turn.health(host.id()).reporting()) {
            return Rejected.reject(
                    Rejected.Code.NOT_NOW,
                    "host",
                    Refusal.REJECT_PASSTHROUGH,
                    host.name(),
                    Phrase.DEVICE_HOST_SILENT.asArgument());
        }
        int vlan = request.vlan() instanceof Integer asked
                ? asked
                : named(turn.hosts().values(), request.label())
                        .mapToInt(DeviceLabel::vlan)
                        .findFirst()
                        .orElse(0);
        DeviceStock stock = DeviceStock.of(turn, host);
        Map<String, DeviceLabel> labels = new TreeMap<>();
        host.deviceLabels().forEach(label -> labels.put(label.address(), label));
        for (String address : new TreeSet<>(request.addresses())) {
            HostDevice device = stock.reported().get(address);
            boolean had = labels.remove(address) != null;
            if (device == null && !(removes && had)) {
                return Rejected.reject(
                        Rejected.Code.NOT_FOUND,
                        "addresses",
                        Refusal.REJECT_PASSTHROUGH,
                        host.name(),
                        Phrase.DEVICE_UNKNOWN.asArgument(address));
            }
            if (device != null && !removes) {
                labels.put(address, DeviceLabel.of(request.label(), device, vlan));
            }
        }
        Host changed = host.withDeviceLabels(List.copyOf(labels.values()));
        Rejected rejected = Rejected.first(
                inUse(turn, host, changed), unusable(turn, host, changed), unlike(turn, changed, request.label()));
        if (rejected == null) {
            turn.put(changed);
            UnusableDevices.review(turn, changed);
        }
        return rejected;
    }

    /** A run keeps its device, and one that has not reported it yet keeps enough to choose from. */
    private static @Nullable Rejected inUse(StepDraft turn, Host host, Host changed) {
        DeviceStock stock = DeviceStock.of(turn, host);
        for (DeviceLabel label : without(host, changed)) {
            List<VmId> asking = turn.liveOn(host.id()).stream()
                    .flatMap(vm -> DeviceStock.demand(turn.stored(), turn.vm(vm)).stream()
                            .filter(label.name()::equals)
                            .map(_ -> vm))
                    .toList();
            VmId user = stock.device(label) instanceof HostDevice device ? stock.holder(device) : null;
            if (user == null
                    && named(List.of(changed), label.name())
                                    .filter(kept -> kept.vlan() == label.vlan())
                                    .count()
                            < asking.size()) {
                user = asking.getFirst();
            }
            if (user != null) {
                return conflict(
                        "addresses",
                        host.name(),
                        Phrase.DEVICE_KEEPS_LABEL.asArgument(label.address(), turn.name(user)));
            }
        }
        return null;
    }

    private static @Nullable Rejected unusable(StepDraft turn, Host host, Host changed) {
        // The former labels tell of a group that has one already, and the new ones of two in one group.
        List<DeviceStock> stocks = List.of(DeviceStock.of(turn, host), DeviceStock.of(turn, changed));
        for (DeviceLabel label : without(changed, host)) {
            for (DeviceStock stock : stocks) {
                if (stock.whyUnusable(label) instanceof Sentence why) {
                    return conflict(
                            "addresses",
                            host.name(),
                            Phrase.DEVICE_REFUSED.asArgument(label.address(), why.asArgument()));
                }
            }
            if (label.vlan() != 0 && !label.networkFunction()) {
                return invalid("vlan", host.name(), Phrase.DEVICE_NO_VLAN.asArgument(label.address()));
            }
        }
        return null;
    }

    /** A failover must not bring a guest into another network. */
    private static @Nullable Rejected unlike(StepDraft turn, Host changed, String name) {
        long kinds = named(turn.hosts().plus(changed.id(), changed).values(), name)
                .map(label -> label.networkFunction() ? label.vlan() : -1)
                .distinct()
                .count();
        return kinds > 1 ? conflict("label", changed.name(), Phrase.DEVICE_UNLIKE.asArgument(name)) : null;
    }

    private static List<DeviceLabel> without(Host one, Host other) {
        Set<DeviceLabel> others = Set.copyOf(other.deviceLabels());
        return one.deviceLabels().stream()
                .filter(label -> !others.contains(label))
                .toList();
    }

    private static Stream<DeviceLabel> named(Collection<Host> hosts, String name) {
        return hosts.stream()
                .flatMap(host -> host.deviceLabels().stream())
                .filter(label -> label.name().equals(name));
    }

    /** The command line takes "all" and "none" in the place of labels. */
    private static @Nullable Rejected name(String field, String subject, String label) {
        return Validation.name(label) != null || List.of("all", "none").contains(label)
                ? invalid(field, subject, Phrase.DEVICE_LABEL_FORM.asArgument())
                : null;
    }

    private static Rejected invalid(String field, String subject, String why) {
        return Rejected.reject(Rejected.Code.INVALID, field, Refusal.REJECT_PASSTHROUGH, subject, why);
    }

    private static Rejected conflict(String field, String subject, String why) {
        return Rejected.reject(Rejected.Code.CONFLICT, field, Refusal.REJECT_PASSTHROUGH, subject, why);
    }
}
