package io.holdfast.agent.lease;

import io.holdfast.agent.state.StatusBoard;
import io.holdfast.protocol.agent.FrozenRun;
import io.holdfast.protocol.agent.KeeperStatus;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.LeaseStatusOrBuilder;
import io.holdfast.protocol.agent.RenewalStatus;
import io.holdfast.protocol.agent.VirtualMachine;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * What the agent may believe of the lease keeper's status. A lease runs out by the clock, also when the keeper has died
 * and says nothing more.
 */
public record KeeperView(StatusBoard board, LongSupplier bootNanos) {
    /** The keeper posts five times a second. */
    private static final long SILENT_NANOS = 3_000_000_000L;

    private static final long POLL_MILLIS = 20;

    /** This host's lease on a datastore, as of now. */
    public LeaseStatus.Builder lease(String datastoreId) {
        // The clock first: a pause of this process between the two must not make a renewed lease look lost.
        long now = bootNanos.getAsLong();
        KeeperStatus keeper = board.keeper();
        long since = Math.max(0, now - keeper.getWrittenNanos());
        LeaseStatus.Builder lease = LeaseStatus.newBuilder()
                .setDatastoreId(datastoreId)
                .setAgeMillis(-1)
                .setError("no renewal yet");
        for (RenewalStatus renewal : keeper.getLeasesList()) {
            LeaseStatus told = renewal.getStatus();
            if (told.getDatastoreId().equals(datastoreId)) {
                boolean renewed = now < renewal.getLossNanos();
                boolean held = told.getHeld() && (renewed || now < grantedUntil(renewal));
                long sincePause = told.getSincePauseMillis();
                lease = told.toBuilder()
                        .setHeld(held)
                        .setStorageSilent(held && !renewed)
                        .setSincePauseMillis(sincePause == 0 ? 0 : sincePause + since / 1_000_000)
                        .setAgeMillis(told.getAgeMillis() < 0 ? -1 : told.getAgeMillis() + since / 1_000_000);
            }
        }
        return since < SILENT_NANOS
                ? lease
                : lease.setError(
                        "the lease keeper does not run, or hangs; type on this host: systemctl restart holdfast-keeper");
    }

    /** A posted grant counts at once, because the keeper takes it before it judges a loss, also after a restart. */
    private long grantedUntil(RenewalStatus renewal) {
        LeaseStatus told = renewal.getStatus();
        OptionalLong sent = board.granted(told.getDatastoreId(), told.getGeneration());
        long posted = sent.isPresent() && told.getTwoLegs() ? sent.getAsLong() + renewal.getLegNanos() : 0;
        return Math.max(posted, renewal.getGrantedUntilNanos());
    }

    /** VMs may go on running there: one of the legs holds. */
    public boolean held(String datastoreId) {
        return lease(datastoreId).getHeld();
    }

    /** The storage leg holds. Whatever begins something on a datastore needs it. */
    public static boolean storageHeld(LeaseStatusOrBuilder lease) {
        return lease.getHeld() && !lease.getStorageSilent();
    }

    /** The keeper's word on a run that it has frozen, or is freezing. */
    public Optional<FrozenRun> frozen(String vmId, long run) {
        return board.keeper().getFrozenList().stream()
                .filter(each ->
                        each.getRun().getVmId().equals(vmId) && each.getRun().getRun() == run)
                .findFirst();
    }

    /** The run is frozen, with no write under way. */
    public boolean parked(String vmId, long run) {
        return frozen(vmId, run).filter(FrozenRun::getParked).isPresent();
    }

    /** The run is frozen for want of its site lease. */
    public boolean siteFrozen(String vmId, long run) {
        return board.keeper().getSiteFrozenList().stream()
                .anyMatch(each -> each.getVmId().equals(vmId) && each.getRun() == run);
    }

    /** The keeper has died or hangs. */
    public boolean silent() {
        return bootNanos.getAsLong() - board.keeper().getWrittenNanos() >= SILENT_NANOS;
    }

    /** The keeper's word on a run that it has killed. */
    public Optional<VirtualMachine> killed(String vmId, long run) {
        for (VirtualMachine killed : board.keeper().getKilledList()) {
            if (killed.getVmId().equals(vmId) && killed.getRun() == run) {
                return Optional.of(killed);
            }
        }
        return Optional.empty();
    }

    /** Gives a keeper that starts beside the agent this long to post. Before that, every lease looks lost. */
    public void awaitStart(Duration limit) throws InterruptedException {
        long deadline = bootNanos.getAsLong() + limit.toNanos();
        while ((board.keeper().getWrittenNanos() == 0 || board.keeper().getStopping())
                && bootNanos.getAsLong() < deadline) {
            Thread.sleep(POLL_MILLIS);
        }
    }
}
