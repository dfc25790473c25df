package io.holdfast.core.decision.report;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.DeviceStock;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.passthrough.DeviceLabel;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A labelled device that no VM can get is an alarm: a guest may have lost it, or a failover would miss it. */
public final class UnusableDevices {
    private UnusableDevices() {}

    static void reported(StepDraft turn, HostId id, @Nullable Report last, Report report) {
        if (turn.hosts().get(id) instanceof Host host && !host.deviceLabels().isEmpty()) {
            turn.planDue |= last == null
                    || !last.hardware().devices().equals(report.hardware().devices());
            review(turn, host);
        }
    }

    /** One alarm for each host, because a card takes all its virtual functions along. */
    public static void review(StepDraft turn, Host host) {
        if (!host.deviceLabels().isEmpty() && !turn.health(host.id()).reporting()) {
            return;
        }
        DeviceStock stock = DeviceStock.of(turn, host);
        for (DeviceLabel label : host.deviceLabels()) {
            if (stock.whyUnusable(label) instanceof Sentence why) {
                turn.raise(
                        Message.ALARM_DEVICE_UNUSABLE,
                        host.id().value(),
                        List.of(host.name(), label.address(), label.name(), why.asArgument()));
                return;
            }
        }
        turn.clear(Message.ALARM_DEVICE_UNUSABLE, host.id().value());
    }
}
