package io.holdfast.manager.qualify;

import io.holdfast.core.Event;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.manager.power.HostSigns;
import io.holdfast.manager.power.PowerReading;
import io.holdfast.manager.qualify.QualifyRun.Finding;
import java.time.Duration;

/** Reads a host's sign of life a few times. A host may do without one, so only a sign that stands still fails. */
record SignTrial(Candidate candidate, QualifyGuard guard) {
    private static final int READS = 3;
    /** So long a sign must stand still to mean a hang. */
    private static final Duration APART = Duration.ofMillis(1500);

    Finding run() {
        Bmc bmc = candidate.host().bmc();
        if (bmc == null || bmc.kind() != Bmc.Kind.IPMI) {
            return Finding.skipped(bmc == null ? QualifyText.NO_BMC : QualifyText.SIGN_NEEDS_IPMI);
        }
        HostSigns signs = new HostSigns();
        int before = Event.PowerRead.NO_SIGN;
        for (int read = 1; ; read++) {
            PowerReading reading = candidate.frame().power().survey(guard.access(bmc));
            if (!(reading.timer() instanceof PowerReading.Timer told)) {
                return Finding.skipped(QualifyText.SIGN_UNTOLD);
            }
            int sign = signs.of(candidate.state(), candidate.id(), reading);
            if (sign == Event.PowerRead.NO_SIGN) {
                return Finding.skipped(told.timer().inUse() ? QualifyText.SIGN_TIMER_TAKEN : QualifyText.SIGN_NOT_LEFT);
            }
            if (sign == before) {
                return Finding.of(false, QualifyText.SIGN_STANDS.of());
            }
            if (read == READS) {
                return Finding.of(
                        true, (told.timer().showsSign() ? QualifyText.SIGN_MOVES : QualifyText.SIGN_FED).of());
            }
            before = sign;
            candidate.pause(APART);
        }
    }
}
