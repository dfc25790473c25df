package io.holdfast.manager;

import io.holdfast.protocol.agent.CardStatus;
import io.holdfast.protocol.agent.ChangeSwitch;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.HostSwitches;
import io.holdfast.protocol.agent.LinkTrouble;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.PortGroupConfig;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.SwitchConfig;
import io.holdfast.protocol.agent.SwitchStatus;
import io.holdfast.protocol.agent.UplinkStatus;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The distributed switches of a {@link TwinHost}. */
final class TwinSwitches {
    final Map<String, SwitchConfig> confirmed = new ConcurrentHashMap<>();
    volatile ChangeSwitch.@Nullable Step failsAt;
    volatile boolean silent;

    void carryOut(ChangeSwitch change, CommandResult.Builder result) {
        if (change.getStep() == failsAt) {
            result.setOutcome(Outcome.FAILED).setMessage("eno3 is broken");
        } else if (change.getStep() == ChangeSwitch.Step.CONFIRM) {
            confirmed.put(change.getConfig().getName(), change.getConfig());
            confirmed.values().removeIf(config -> config.getUplinksCount() == 0);
        }
    }

    void addTo(Report.Builder report) {
        HostSwitches.Builder all = HostSwitches.newBuilder();
        for (SwitchConfig config : confirmed.values()) {
            all.addSwitches(SwitchStatus.newBuilder()
                    .setName(config.getName())
                    .setRevision(config.getRevision())
                    .addCards(CardStatus.newBuilder()
                            .setName(config.getUplinks(0))
                            .setCarrier(true)
                            .setSilent(silent)));
            for (PortGroupConfig group : config.getPortGroupsList()) {
                report.addUplinks(UplinkStatus.newBuilder()
                        .setNetwork(group.getName())
                        .setAdminUp(true)
                        .setCarrier(true)
                        .setTrouble(silent ? LinkTrouble.LINK_SILENT : LinkTrouble.LINK_SOUND));
            }
        }
        report.setSwitches(all);
    }
}
