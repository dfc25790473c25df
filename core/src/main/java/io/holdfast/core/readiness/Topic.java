package io.holdfast.core.readiness;

/** What a line of the readiness check is about, in the order in which people read the lines. */
public enum Topic {
    // Of the cluster
    HA,
    RESERVE,
    SERVICE,
    MANAGEMENT,
    ARBITER,
    STRETCH,
    CEPH,
    BACKUP,
    VM_BACKUP,
    RECOVERY_PLAN,
    REPLICATION,
    CPU,
    SECURE_BOOT,
    GUEST_BOOT,
    MIGRATION,
    ENCRYPTION,
    PASSTHROUGH,
    // Of the manager or of a host
    DISK,
    CERTIFICATE,
    PATIENCE,
    // Of a host
    AGENT,
    HARDWARE,
    BMC,
    WATCHDOG,
    LEASE,
    UPLINKS,
    ROOM,
    CLOCK,
    VERSION
}
