package io.holdfast.core.health;

/**
 * What a lease keeper says of the two legs of a lease: the storage, and the leader's grants (safety argument, section
 * 4).
 *
 * @param two the keeper takes grants, and parks runs; an older one has the storage leg alone, and kills
 * @param storageSilent the lease is held by grants alone
 * @param sincePauseMillis since the storage leg came back from its latest pause; 0: the keeper has seen none
 * @param full the storage has refused the latest renewal because it is full
 * @param unboundedWrites the kernel may hold a write without a bound, and then its run can't be parked
 * @param seeksStrangers the agent has not read all slots for long enough to tell whether a stranger renews one
 */
public record LeaseLegs(
        boolean two,
        boolean storageSilent,
        long sincePauseMillis,
        boolean full,
        boolean unboundedWrites,
        boolean seeksStrangers) {
    /** Of a keeper that knows no grants. */
    public static final LeaseLegs ONE = new LeaseLegs(false, false, 0, false, false, false);

    /** Two legs, and nothing wrong. */
    public static final LeaseLegs TWO = new LeaseLegs(true, false, 0, false, false, false);
}
