package io.holdfast.simulator.sites;

import io.holdfast.core.inventory.Replica;
import java.util.HashSet;
import java.util.Set;

/** What the disks of one VM hold at one site, in truth. A point is the number of the last write in it. */
final class Disks {
    /** 0: they are blank. */
    long content;
    /** Some blocks are of another instant. */
    boolean torn;
    /** The point from which they can be made whole; 0: there is none. */
    long committed;
    /** No lower home may write them. */
    long settledHome;

    private String journal = "";

    private final Set<String> deletedJournals = new HashSet<>();

    /** A guest has them, so their journal is gone. */
    void written(long write) {
        content = write;
        committed = 0;
        deletedJournals.add(journal);
    }

    /** Whether a run can work with this journal. */
    boolean open(String volume, Replica.Work work) {
        if (deletedJournals.contains(volume)) {
            return false;
        }
        if (!volume.equals(journal)) {
            journal = volume;
            settledHome = 0;
            committed = work.base().isEmpty() ? 0 : Long.parseLong(work.base());
        }
        return work.home() >= settledHome;
    }

    void apply() {
        if (committed != 0) {
            content = committed;
            torn = false;
        }
    }

    /** False: they have no such point. */
    boolean settle(Replica.Work work) {
        if (committed == 0 || !(work.point().isEmpty() || Long.parseLong(work.point()) == committed)) {
            return false;
        }
        apply();
        settledHome = work.home();
        return true;
    }
}
