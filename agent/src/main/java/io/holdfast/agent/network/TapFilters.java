package io.holdfast.agent.network;

import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Network;
import io.holdfast.protocol.agent.Nic;
import io.holdfast.protocol.agent.PlugDevice;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which taps of Linux bridges have {@link TapRules}. A command that gives a guest an adapter writes the rules
 * before the tap exists. Afterwards they follow what {@link TapKeeper} sees. A failure stops no guest, and is reported.
 */
public final class TapFilters {
    private static final Logger LOG = LoggerFactory.getLogger(TapFilters.class);

    /** The reload of a host's firewall may remove all rules. */
    private static final long CHECK_NANOS = 5_000_000_000L;

    /** A tap that a command is about to make, or to put into a filtered bridge. */
    private record Expected(String operation, String vmId, long run, String tap, String mac) {}

    private final LocalRuns runs;
    private final Supplier<Welcome> welcome;
    private final Set<Expected> expected = new HashSet<>();
    private final Set<String> operations = new HashSet<>();
    private List<Tap> seen = List.of();

    /** The MAC address of each tap that has rules. */
    private Map<String, String> written = Map.of();

    private boolean everRead;
    private long checkedNanos;
    private volatile String failure = "";

    public TapFilters(LocalRuns runs, Supplier<Welcome> welcome) {
        this.runs = runs;
        this.welcome = welcome;
    }

    /** Carries out any command, after the filters of its adapters. */
    public CommandResult carryOut(Command command, Function<Command, CommandResult> action) {
        StartVm start =
                command.hasPrepareIncoming() ? command.getPrepareIncoming().getVm() : command.getStartVm();
        PlugDevice plug = command.hasChangeNic() ? command.getChangeNic() : command.getPlugDevice();
        List<Nic> nics = new ArrayList<>(plug.hasNic() ? List.of(plug.getNic()) : start.getNicsList());
        nics.removeIf(nic -> !nic.getMac().matches("\\p{XDigit}{2}(:\\p{XDigit}{2}){5}")
                || welcome.get().getNetworksList().stream()
                        .noneMatch(network ->
                                network.getAntiSpoofing() && network.getName().equals(nic.getNetwork())));
        if (nics.isEmpty()) {
            return action.apply(command);
        }
        String operation = command.getOperationId();
        try {
            if (plug.hasNic()) {
                expect(operation, plug.getVmId(), plug.getRun(), nics, command.hasChangeNic());
            } else {
                expect(operation, start.getVmId(), start.getRun(), nics, false);
            }
            return action.apply(command);
        } finally {
            end(operation);
        }
    }

    /** @param keepsTap the adapter may have a tap already, of any name */
    private synchronized void expect(String operation, String vmId, long run, List<Nic> nics, boolean keepsTap) {
        operations.add(operation);
        for (Nic nic : nics) {
            String mac = nic.getMac().toLowerCase(Locale.ROOT);
            expected.add(new Expected(operation, vmId, run, DomainXml.tap(vmId, run, mac), mac));
            seen.stream()
                    .filter(tap -> keepsTap && tap.mac().equals(mac))
                    .forEach(tap -> expected.add(new Expected(operation, vmId, run, tap.name(), mac)));
        }
        update();
    }

    private synchronized void end(String operation) {
        operations.remove(operation);
    }

    /** @param taps of the guests whose present definition is known */
    synchronized void follow(List<Tap> taps) {
        seen = taps;
        // The tap of an incoming migration appears only after its command.
        expected.removeIf(one -> !operations.contains(one.operation())
                && (isSeen(one.tap())
                        || runs.find(one.vmId())
                                .filter(run -> run.run() == one.run())
                                .isEmpty()));
        update();
    }

    /** Why this tap lacks its filter; empty: it has it, or needs none. */
    String failure(Tap tap) {
        return isFiltered(tap) ? failure : "";
    }

    private boolean isSeen(String name) {
        return seen.stream().anyMatch(tap -> tap.name().equals(name));
    }

    /** A person may have moved the tap to the network's new bridge. */
    private boolean isFiltered(Tap tap) {
        List<Network> networks = welcome.get().getNetworksList();
        String bridge =
                networks.stream().anyMatch(network -> network.getBridge().equals(tap.bridge()))
                        ? tap.bridge()
                        : tap.master();
        return networks.stream()
                .anyMatch(network ->
                        network.getAntiSpoofing() && network.getBridge().equals(bridge));
    }

    private Map<String, String> wanted() {
        // While libvirt does not describe a tap, it keeps its rules.
        Map<String, String> wanted = new TreeMap<>(written);
        wanted.keySet().removeIf(name -> isSeen(name) || !Cards.exists(name));
        seen.stream().filter(this::isFiltered).forEach(tap -> wanted.put(tap.name(), tap.mac()));
        expected.forEach(one -> wanted.put(one.tap(), one.mac()));
        return wanted;
    }

    private void update() {
        Map<String, String> wanted = wanted();
        if (wanted.isEmpty() && written.isEmpty() && (everRead || seen.isEmpty())) {
            failure = "";
            return;
        }
        // After a failure, starts do not wait for a program that may hang.
        if (everRead
                && System.nanoTime() - checkedNanos < CHECK_NANOS
                && (wanted.equals(written) || !failure.isEmpty())) {
            return;
        }
        try {
            TapRules rules = TapRules.read();
            if (!everRead) {
                written = rules.taps();
                wanted = wanted();
            }
            if (!rules.hold(wanted)) {
                rules.write(wanted);
            }
            written = wanted;
            for (Network network : welcome.get().getNetworksList()) {
                if (network.getAntiSpoofing()) {
                    TapRules.stopLinkLocalLearning(network.getBridge());
                }
            }
            failure = "";
        } catch (IOException | IllegalArgumentException e) {
            if (failure.isEmpty() && !wanted.isEmpty()) {
                LOG.error("guests on Linux bridges run without anti-spoofing: {}", e.getMessage());
            }
            failure = String.valueOf(e.getMessage());
        }
        everRead = true;
        checkedNanos = System.nanoTime();
    }
}
