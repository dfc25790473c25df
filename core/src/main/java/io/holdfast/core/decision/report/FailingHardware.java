package io.holdfast.core.decision.report;

import io.holdfast.core.About;
import io.holdfast.core.Alarm;
import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HardwareFault;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Parts of a host that fail while the host still runs. Each kind is an alarm, and the alarms are all that is kept: a
 * new leader knows them, and a BMC that falls silent ends none. No guest is ever stopped for them.
 */
public final class FailingHardware {
    /** Single corrected errors are normal. A module that has this many in a day is commonly replaced. */
    private static final int ERRORS_A_DAY = 10;

    private static final int MOST_PARTS = 6;

    private FailingHardware() {}

    /** What a BMC has told. */
    public static void read(StepDraft turn, Event.HardwareRead read) {
        Host host = turn.hosts().get(read.host());
        if (turn.leading && host != null && host.bmc() != null) {
            told(turn, host.id(), read.faults());
        }
    }

    /** What the BMC of this host has told last, with one entry for each kind. */
    public static List<HardwareFault> of(State state, HostId host) {
        List<HardwareFault> result = new ArrayList<>();
        for (HardwareFault.Kind kind : HardwareFault.Kind.values()) {
            if (state.alarms().get(Message.ALARM_HARDWARE.name() + "/" + host.value() + "/" + kind.name())
                            instanceof Alarm alarm
                    && Sentence.read(alarm.arguments().get(1)) instanceof Sentence fault) {
                result.add(new HardwareFault(kind, String.join("", fault.arguments())));
            }
        }
        return result;
    }

    /** What the former BMC has told may have been of another machine. */
    public static void forget(StepDraft turn, HostId host) {
        told(turn, host, List.of());
    }

    private static void told(StepDraft turn, HostId host, List<HardwareFault> faults) {
        for (HardwareFault.Kind kind : HardwareFault.Kind.values()) {
            String parts = faults.stream()
                    .filter(fault -> fault.kind() == kind)
                    .map(HardwareFault::part)
                    .distinct()
                    .sorted()
                    .limit(MOST_PARTS)
                    .collect(Collectors.joining(", "));
            boolean fails = faults.stream().anyMatch(fault -> fault.kind() == kind);
            set(turn, host, kind.name(), fails ? phrase(kind).asArgument(parts) : null);
        }
    }

    static void reported(StepDraft turn, HostId host, Report report) {
        boolean many = report.hardware().correctedMemoryErrors() >= ERRORS_A_DAY;
        if (many || !turn.alarms().isEmpty()) {
            set(turn, host, "CORRECTED", many ? Phrase.FAULT_CORRECTED.asArgument(String.valueOf(ERRORS_A_DAY)) : null);
        }
    }

    private static void set(StepDraft turn, HostId host, String kind, @Nullable String fault) {
        String subject = host.value() + "/" + kind;
        boolean stood = turn.alarmed(Message.ALARM_HARDWARE, subject);
        if (fault == null) {
            turn.clear(Message.ALARM_HARDWARE, subject);
        } else {
            turn.raise(Message.ALARM_HARDWARE, subject, List.of(turn.name(host), fault));
            if (!stood) {
                turn.tell(Message.ALARM_HARDWARE, About.of(host), turn.name(host), fault);
            }
        }
        turn.planDue |= stood != (fault != null);
    }

    private static Phrase phrase(HardwareFault.Kind kind) {
        return switch (kind) {
            case POWER_SUPPLY -> Phrase.FAULT_POWER_SUPPLY;
            case FAN -> Phrase.FAULT_FAN;
            case HEAT -> Phrase.FAULT_HEAT;
            case MEMORY -> Phrase.FAULT_MEMORY;
        };
    }
}
