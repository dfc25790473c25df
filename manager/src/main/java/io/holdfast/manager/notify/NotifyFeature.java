package io.holdfast.manager.notify;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.history.StoryRoutes;
import java.util.function.Supplier;

/** Alarms by mail, webhook and SNMP. */
public final class NotifyFeature {
    private NotifyFeature() {}

    public static void add(Frame frame, StoryRoutes story, Supplier<? extends JsonNode> management) {
        Notifier notifier = new Notifier(
                frame.ledger(), frame.leadership(), frame::wallMillis, Outbox.Pace.USUAL, frame.alarms()::tell);
        notifier.start(frame.workers(), new AlarmNotices(frame.clusters(), story, management, frame::wallMillis));
        frame.alarms().add(notifier::alarms);
        frame.serve(new ReceiverRoutes(notifier).routes());
    }
}
