package io.holdfast.simulator.fault;

import io.holdfast.simulator.world.Dice;
import java.util.ArrayList;
import java.util.List;

/** A fault of one host that outlasts every wait, so that its VMs must restart before it is mended. */
final class LongFault {
    private static final long MILLIS = 118_000;
    private static final long FLAPPING_MILLIS = 350_000;
    /** The leader reads each BMC once in this time, and so learns that it is slow. */
    private static final long LEAD_MILLIS = 40_000;

    private final Dice dice;
    private final long atMillis;
    private final int host;
    private final List<Fault> faults = new ArrayList<>();

    LongFault(Dice dice, long afterMillis, int hosts) {
        this.dice = dice;
        atMillis = afterMillis + LEAD_MILLIS;
        host = dice.below(hosts);
    }

    List<Fault> draw() {
        int part = dice.below(2);
        switch (dice.below(12)) {
            case 0 -> add(FaultKind.LINKS_FLAP, 0, FLAPPING_MILLIS, part);
            case 1 -> add(FaultKind.HOST_FROZEN, 0, MILLIS, 0);
            case 2 -> add(FaultKind.STORAGE_CUT, 0, MILLIS, part);
            case 3, 4 -> {
                // The other datastore has a fabric of its own.
                add(FaultKind.MANAGEMENT_CUT, 0, MILLIS, 0);
                add(FaultKind.STORAGE_CUT, 0, MILLIS, part);
            }
            case 5, 6 -> wholeHost(FaultKind.POWER_CUT, FaultKind.MANAGER_POWER_OFF);
            default -> wholeHost(FaultKind.BOTH_NETWORKS_CUT, FaultKind.MANAGER_CUT);
        }
        for (FaultKind kind : List.of(
                FaultKind.BMC_SLOW,
                FaultKind.GUEST_NEVER_RESTARTS,
                FaultKind.GUEST_IMPATIENT,
                FaultKind.GUESTS_TOGETHER,
                FaultKind.KEYS_LOCKED,
                FaultKind.POWER_OFF_ON_HANG)) {
            if (dice.percent(25)) {
                add(kind, -LEAD_MILLIS, kind.maximumSeconds() == 0 ? 0 : LEAD_MILLIS + MILLIS, dice.below(8));
            }
        }
        for (FaultKind kind : List.of(FaultKind.BMC_BUSY, FaultKind.BMC_DEAD)) {
            if (dice.percent(30)) {
                add(kind, dice.percent(40) ? 0 : dice.between(0, 20_000), dice.between(2000, 5000), 0);
            }
        }
        return faults;
    }

    /** The host may also carry a manager, and a Ceph that pauses without it. */
    private void wholeHost(FaultKind kind, FaultKind ofManager) {
        add(kind, 0, MILLIS, 0);
        if (dice.percent(30)) {
            faults.add(new Fault(ofManager, atMillis, MILLIS, dice.below(2), 0));
            faults.add(new Fault(FaultKind.STORAGE_STALLED, atMillis, dice.between(4000, 12_000), dice.below(2), 0));
        }
    }

    private void add(FaultKind kind, long offsetMillis, long millis, int part) {
        faults.add(new Fault(kind, atMillis + offsetMillis, millis, host, part));
    }
}
