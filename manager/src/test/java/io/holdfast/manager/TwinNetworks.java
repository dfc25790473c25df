package io.holdfast.manager;

import io.holdfast.protocol.agent.ChangeHostNetworks;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.HostNetworkConfig;
import io.holdfast.protocol.agent.HostNetworksConfig;
import io.holdfast.protocol.agent.HostNetworksStatus;
import io.holdfast.protocol.agent.HostNetworksStatus.Trial;
import io.holdfast.protocol.agent.Outcome;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The own networks of a {@link TwinHost}. They were set up by hand, unless a test installs it from the ISO. */
final class TwinNetworks {
    final List<ChangeHostNetworks> trials = new CopyOnWriteArrayList<>();
    volatile @Nullable HostNetworksConfig stored;
    volatile Predicate<ChangeHostNetworks> works = _ -> true;
    /** A trial runs for as long as this is set. */
    volatile boolean slow;

    private volatile String address = "";
    private Trial trial = Trial.NONE;

    void setUpByHand(int number) {
        address = "10.0.0." + number;
    }

    void installFromIso(int number) {
        setUpByHand(number);
        stored = HostNetworksConfig.newBuilder()
                .addNetworks(HostNetworkConfig.newBuilder()
                        .addAdapters("eno1")
                        .setMtu(1500)
                        .setLinkMtu(1500)
                        .setAddress(address + "/24"))
                .build();
    }

    synchronized void carryOut(ChangeHostNetworks change, CommandResult.Builder result) {
        switch (change.getStep()) {
            case CHECK -> {
                if (change.getConfig().getNetworks(0).getAdaptersList().contains("eno7")) {
                    result.setOutcome(Outcome.FAILED).setMessage("it has no adapter eno7");
                }
            }
            case APPLY -> {
                trials.add(change);
                trial = works.test(change) ? Trial.PASSED : Trial.FAILED;
            }
            case CONFIRM -> {
                stored = change.getConfig();
                trial = Trial.NONE;
            }
            case ROLL_BACK -> trial = slow ? trial : Trial.NONE;
            default -> {}
        }
        HostNetworksStatus.Builder status = HostNetworksStatus.newBuilder()
                .setTrial(slow && trial != Trial.NONE ? Trial.RUNNING : trial)
                .setFailure("nobody answers")
                .setBridgeExists(true)
                .putAddresses(address, 1500);
        if (stored instanceof HostNetworksConfig config) {
            status.setConfig(config);
            config.getNetworksList()
                    .forEach(network -> status.putAddresses(network.getAddress().replace("/24", ""), network.getMtu()));
            status.setBridgeUplink(
                    config.getNetworksList().getLast().getRole() == HostNetworkConfig.Role.GUEST ? "bond0" : "");
        }
        result.setHostNetworks(status);
    }
}
