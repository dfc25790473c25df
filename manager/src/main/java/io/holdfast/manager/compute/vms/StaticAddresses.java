package io.holdfast.manager.compute.vms;

import io.holdfast.core.State;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.TemplateProblem;
import io.holdfast.manager.frame.view.LastSamples;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Refuses a new VM whose static address another machine in its network has. Clusters usually share their networks. */
public final class StaticAddresses {
    static final String OVERRIDE = "allowTakenAddress";

    private final LastSamples samples;
    private final Predicate<VmId> uncustomized;
    private final UnaryOperator<Vm> withLinks;

    /** The VMs that are being made, by network and address. Tools deploy many side by side. */
    private final Map<List<String>, Vm> claims = new ConcurrentHashMap<>();

    public StaticAddresses(LastSamples samples, Predicate<VmId> uncustomized, UnaryOperator<Vm> withLinks) {
        this.withLinks = withLinks;
        this.samples = samples;
        this.uncustomized = uncustomized;
    }

    /** Runs the work that adds this VM, while no other request can get its address. */
    void claim(Supplier<List<State>> present, Vm vm, Runnable add) {
        if (!hasAddress(vm)) {
            add.run();
            return;
        }
        List<String> key = List.of(vm.nics().getFirst().network(), vm.origin().address());
        if (claims.putIfAbsent(key, vm) instanceof Vm other) {
            throw taken(vm, other.name());
        }
        try {
            requireFree(present.get(), vm);
            add.run();
        } finally {
            claims.remove(key);
        }
    }

    /** A VM whose adapter is disconnected disturbs nobody. */
    private static boolean hasAddress(Vm vm) {
        return !vm.origin().address().isEmpty()
                && !vm.nics().isEmpty()
                && vm.nics().getFirst().connected();
    }

    void requireFree(List<State> clusters, Vm vm) {
        if (findOwner(clusters, vm) instanceof String owner) {
            throw taken(vm, owner);
        }
    }

    /** The name of the VM or host with which this VM's address would clash; null: there is none. */
    public @Nullable String findOwner(List<State> clusters, Vm vm) {
        for (State state : hasAddress(vm) ? clusters : List.<State>of()) {
            if (findOwner(state, vm) instanceof String owner) {
                return owner;
            }
        }
        return null;
    }

    private @Nullable String findOwner(State state, Vm vm) {
        String network = vm.nics().getFirst().network();
        String address = vm.origin().address();
        for (Vm other : state.vms().values()) {
            if (!other.id().equals(vm.id())
                    && withLinks.apply(other).connectedNetworks().contains(network)
                    && uses(state, other, address)) {
                return other.name();
            }
        }
        for (Host host : state.hosts().values()) {
            if (isSame(host.managementAddress(), address)) {
                return host.name();
            }
        }
        return null;
    }

    /** What a guest reports wins over what it was given, once its customization is over. */
    private boolean uses(State state, Vm vm, String address) {
        List<String> reported = samples.addresses(state, vm.id());
        return reported.stream().anyMatch(each -> isSame(each, address))
                || (vm.origin().address().equals(address) && (reported.isEmpty() || uncustomized.test(vm.id())));
    }

    /** A guest may report any text, and a host's address may be a name. */
    private static boolean isSame(String text, String address) {
        try {
            return InetAddress.ofLiteral(text).getHostAddress().equals(address);
        } catch (IllegalArgumentException noAddress) {
            return false;
        }
    }

    private static ProblemException taken(Vm vm, String owner) {
        return ProblemException.about(
                "network.address", TemplateProblem.ADDRESS_TAKEN, vm.origin().address(), owner);
    }
}
