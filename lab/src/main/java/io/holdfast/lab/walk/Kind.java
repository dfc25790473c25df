package io.holdfast.lab.walk;

import java.util.Locale;

/** What the walk draws from. */
public enum Kind {
    CREATE(2),
    START(30),
    STOP(9),
    RENAME(4),
    REUSE_NAME(4),
    PLUG(10),
    UNPLUG(10),
    RESIZE(6),
    SNAPSHOT(6),
    DELETE_SNAPSHOT(6),
    REVERT(24),
    CLONE(20),
    TEMPLATE(3),
    FROM_TEMPLATE(5),
    MOVE(7),
    MOVE_DISK(6),
    BACKUP(3),
    RESTORE(6),
    RESTORE_DISK(8),
    DELETE(12),
    MAINTENANCE(1),
    POWER_CUT(1),
    FORBIDDEN(4),
    /** No step of its own: a second step beside another one. */
    TWO_AT_ONCE(0),
    /** No step of its own: VMs with that firmware. */
    UEFI(0),
    // An operator's slips. They take turns: see Slips.
    REMOUNT(0),
    NETWORKING(0),
    CLOCK(0),
    FIREWALL(0),
    PLAYBOOK(0);

    /** How often it is tried. Dear ones are rare; those that seldom fit are tried more often. */
    final int weight;

    Kind(int weight) {
        this.weight = weight;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
