package io.holdfast.core.decision.report;

import io.holdfast.core.Event;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.text.Message;
import java.util.List;

/** Tells people of forged records in a lease area, and remembers with which key each host seals its slots. */
public final class ForgedRecords {
    private ForgedRecords() {}

    /** The key is stored, because a new leader must refuse an unsealed slot of a host that it has never heard. */
    public static void checked(StepDraft turn, Event.SealsChecked checked) {
        HostFacts facts = turn.facts().get(checked.host());
        if (!turn.leading || facts == null || !turn.health(checked.host()).reporting()) {
            return;
        }
        if (facts.slotKey() != checked.slotKey()) {
            turn.put(facts.withSlotKey(checked.slotKey()));
        }
        for (DatastoreId datastore : checked.forged()) {
            if (turn.datastores().containsKey(datastore)) {
                turn.raise(Message.ALARM_FORGED_RECORD, datastore.value(), List.of(turn.name(datastore)));
            }
        }
    }
}
