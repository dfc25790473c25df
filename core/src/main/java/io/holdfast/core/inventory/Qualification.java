package io.holdfast.core.inventory;

import java.util.List;
import java.util.stream.Stream;

/**
 * What was measured of a host on site. A figure that is 0 was not measured.
 *
 * @param atMillis when the latest figure was measured
 * @param machine identity of the hardware that was measured. The figures say nothing of another one
 * @param watchdogAskedMillis the time that the watchdog reported then
 * @param watchdogResetMillis from its last food to the reset; {@link #NEVER}: none came
 * @param bmcAnswerMillis one reading of the power
 * @param powerOffMillis from the command until the BMC said "off"
 * @param preemptMillis until a SAN had taken this host's key out of its reservation
 */
public record Qualification(
        long atMillis,
        String machine,
        int watchdogAskedMillis,
        int watchdogResetMillis,
        int bmcAnswerMillis,
        int powerOffMillis,
        List<LeaseWrites> leaseWrites,
        int preemptMillis,
        long moveBytesPerSecond) {
    public static final int NEVER = -1;

    /** Of a host that was never measured. */
    public static final Qualification NONE = new Qualification(0, "", 0, 0, 0, 0, List.of(), 0, 0);

    public Qualification {
        leaseWrites = List.copyOf(leaseWrites);
    }

    /** How long the writes of a lease took. */
    public record LeaseWrites(DatastoreId datastore, long medianMicros, long worstMicros) {}

    /** How long a watchdog really takes that reports this time. It may be late by a constant or by a factor. */
    public long realWatchdogMillis(int reported) {
        if (watchdogResetMillis <= watchdogAskedMillis || watchdogAskedMillis <= 0) {
            return reported;
        }
        return Math.max(
                (long) reported + watchdogResetMillis - watchdogAskedMillis,
                Math.ceilDiv((long) reported * watchdogResetMillis, watchdogAskedMillis));
    }

    /** These figures, and the former ones of the same machine that were not measured again. */
    public Qualification over(Qualification former) {
        if (!former.machine.equals(machine)) {
            return this;
        }
        Qualification watchdog = watchdogResetMillis == 0 ? former : this;
        List<DatastoreId> again =
                leaseWrites.stream().map(LeaseWrites::datastore).toList();
        return new Qualification(
                atMillis,
                machine,
                watchdog.watchdogAskedMillis,
                watchdog.watchdogResetMillis,
                bmcAnswerMillis == 0 ? former.bmcAnswerMillis : bmcAnswerMillis,
                powerOffMillis == 0 ? former.powerOffMillis : powerOffMillis,
                Stream.concat(
                                former.leaseWrites.stream().filter(one -> !again.contains(one.datastore())),
                                leaseWrites.stream())
                        .toList(),
                preemptMillis == 0 ? former.preemptMillis : preemptMillis,
                moveBytesPerSecond == 0 ? former.moveBytesPerSecond : moveBytesPerSecond);
    }
}
