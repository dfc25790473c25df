package io.holdfast.core.decision.readiness;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.isolation.IsolationProofs;
import io.holdfast.core.decision.isolation.SignsOfLife;
import io.holdfast.core.decision.placement.Architectures;
import io.holdfast.core.decision.placement.Emulation;
import io.holdfast.core.decision.placement.Graces;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.decision.placement.MoveWays;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseLegs;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.NfsMount;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.Watchdog;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Qualification;
import io.holdfast.core.placement.Plan;
import io.holdfast.core.placement.PlanHost;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.NetworkCheck;
import io.holdfast.core.readiness.PatienceCheck;
import io.holdfast.core.readiness.Topic;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.settings.MoveSettings;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The lines about one host. While it does not report, what only its reports tell is left out: the line about its agent
 * says enough.
 */
final class HostChecks {
    /** Above the delay of a report on a busy machine. */
    private static final long CLOCK_MILLIS = 2000;

    private static final int NAMES = 3;

    private final StepDraft turn;
    private final ManagerFacts facts;
    private final Host host;
    private final FailureAhead failure;
    private final Qualification measured;
    private final List<Check> lines = new ArrayList<>();

    HostChecks(StepDraft turn, ManagerFacts facts, Host host, FailureAhead failure) {
        this.turn = turn;
        this.facts = facts;
        this.host = host;
        this.failure = failure;
        this.measured = LeaseInForce.measured(turn, host.id());
    }

    List<Check> all() {
        HostHealth health = turn.health(host.id());
        Report report = health.reporting() ? health.report() : null;
        agent(health);
        HostCapacity.hardwareFaults(turn, host.id())
                .forEach(alarm -> add(
                        Topic.HARDWARE,
                        Mark.WARNING,
                        Finding.HARDWARE_FAILS,
                        alarm.arguments().get(1)));
        bmc(report != null);
        if (report != null) {
            watchdog(report.watchdog());
            leases();
            report.leases().forEach(this::storage);
            lines.addAll(NetworkCheck.ofHost(turn, turn.health, health, report));
            moveNetwork(health);
            lines.addAll(PatienceCheck.ofHost(
                    turn.cluster(), host.id(), facts.of(host.id()).pauses()));
        }
        room();
        if (report != null) {
            overfull();
        }
        if (report != null) {
            lines.add(ClusterChecks.disk(host.id(), facts.of(host.id()).disk()));
        }
        certificate();
        if (report != null) {
            clock();
            version(health.hello());
            if (Architectures.foreign(turn, host.id())) {
                add(
                        Topic.CPU,
                        Mark.PROBLEM,
                        Finding.HOST_OTHER_ARCHITECTURE,
                        turn.cluster().architecture().code());
            } else if (health.hello() != null && health.hello().accelerator().equals("tcg")) {
                add(Topic.CPU, Emulation.barred(turn, host.id()) ? Mark.PROBLEM : Mark.WARNING, Finding.HOST_EMULATES);
            }
        }
        return lines;
    }

    private void agent(HostHealth health) {
        Report report = health.report();
        if (!health.reporting() || report == null) {
            boolean never = health.hello() == null && turn.facts().get(host.id()) == null;
            add(Topic.AGENT, Mark.PROBLEM, never ? Finding.HOST_NEVER_SEEN : Finding.HOST_SILENT, host.name());
        } else if (!report.libvirtConnected()) {
            add(Topic.AGENT, Mark.PROBLEM, Finding.LIBVIRT_SILENT);
        } else if (host.admin() != AdminState.ENABLED) {
            add(Topic.AGENT, Mark.WARNING, Finding.HOST_CLOSED, host.name());
        } else {
            add(Topic.AGENT, Mark.OK, Finding.HOST_REPORTS);
        }
    }

    /** As long as the lease would be a proof, a BMC that fails only makes failovers slower. */
    private void bmc(boolean reports) {
        Mark without = failure.byLease(host.datastores()) ? Mark.WARNING : Mark.PROBLEM;
        ManagerFacts.PowerAnswer power = facts.of(host.id()).power();
        if (host.bmc() == null) {
            int expiry = LeaseInForce.of(turn, host.id()).expiryMillis();
            String seconds = seconds(Math.max(expiry, turn.settings().patienceMillis()));
            add(Topic.BMC, without, Finding.BMC_MISSING, seconds, host.name());
        } else if (power == null || !failure.isFresh(power)) {
            add(Topic.BMC, Mark.UNKNOWN, Finding.BMC_UNASKED);
        } else if (power.state() == PowerState.ON && SignsOfLife.distrusted(turn, host.id())) {
            add(Topic.BMC, without, Finding.BMC_DISTRUSTED, host.name());
        } else if (power.state() == PowerState.ON
                && 2 * measured.bmcAnswerMillis() > host.bmc().timeoutMillis()) {
            add(
                    Topic.BMC,
                    Mark.WARNING,
                    Finding.BMC_SLOW,
                    seconds(measured.bmcAnswerMillis()),
                    seconds(host.bmc().timeoutMillis()));
        } else if (power.state() == PowerState.ON) {
            add(Topic.BMC, Mark.OK, Finding.BMC_ANSWERS, ago(power));
        } else if (power.state() == PowerState.OFF) {
            if (reports) {
                add(Topic.BMC, without, Finding.BMC_SAYS_OFF);
            } else {
                add(Topic.BMC, Mark.OK, Finding.BMC_OFF, ago(power));
            }
        } else {
            add(Topic.BMC, without, Finding.BMC_FAILS, why(power));
        }
    }

    private static String why(ManagerFacts.PowerAnswer power) {
        return power.state() == PowerState.ERROR && !power.detail().isEmpty()
                ? Message.RUNG_POWER_ERROR.asArgument(power.detail())
                : power.state().message().asArgument();
    }

    private String ago(ManagerFacts.PowerAnswer power) {
        return seconds(Math.max(0, turn.wall() - power.atWallMillis()));
    }

    private void watchdog(Watchdog watchdog) {
        int allowed = LeaseInForce.of(turn, host.id()).watchdogMillis();
        // A BMC does not make up for it: that dies with the host's power.
        Mark without = turn.settings().acceptLeaseWithoutWatchdog() ? Mark.WARNING : Mark.PROBLEM;
        String after = seconds(measured.realWatchdogMillis(watchdog.timeoutMillis()));
        if (!watchdog.armed()) {
            add(Topic.WATCHDOG, without, Finding.WATCHDOG_MISSING);
        } else if (measured.watchdogResetMillis() == Qualification.NEVER) {
            add(Topic.WATCHDOG, without, Finding.WATCHDOG_NEVER, host.name());
        } else if (!IsolationProofs.watchdogCounts(turn, host.id())) {
            add(Topic.WATCHDOG, without, Finding.WATCHDOG_LATE, after, seconds(allowed));
        } else if (measured.watchdogResetMillis() > 0 && !watchdog.software()) {
            add(Topic.WATCHDOG, Mark.OK, Finding.WATCHDOG_MEASURED, seconds(measured.watchdogResetMillis()));
        } else {
            add(Topic.WATCHDOG, Mark.OK, watchdog.software() ? Finding.WATCHDOG_SOFT : Finding.WATCHDOG_ARMED, after);
        }
    }

    private void leases() {
        if (host.datastores().isEmpty()) {
            add(Topic.LEASE, Mark.PROBLEM, Finding.NO_DATASTORE);
            return;
        }
        for (DatastoreId datastore : host.datastores()) {
            if (!failure.isHeld(datastore)) {
                add(Topic.LEASE, Mark.PROBLEM, Finding.LEASE_MISSING, turn.name(datastore));
                return;
            }
        }
        for (DatastoreId datastore : host.datastores()) {
            if (!failure.isReadByOthers(datastore)
                    && !(turn.datastores().get(datastore) instanceof Datastore own
                            && own.onOneHost()
                            && host.datastores().size() > 1)) {
                add(Topic.LEASE, Mark.PROBLEM, Finding.LEASE_UNREAD, turn.name(datastore));
                return;
            }
        }
        legs();
    }

    /** Guests that could be parked would die with the host's reset. */
    private boolean hasOtherKinds() {
        return host.datastores().stream()
                .map(turn.datastores()::get)
                .anyMatch(datastore ->
                        datastore != null && !(datastore.location() instanceof Datastore.Location.SharedPath));
    }

    private void legs() {
        LeaseProfile times = turn.settings().lease();
        for (DatastoreId datastore : host.datastores()) {
            LeaseLegs legs = Objects.requireNonNull(turn.health(host.id()).lease(datastore))
                    .legs();
            if (!legs.two() || !Grants.given(turn, host.id())) {
                add(Topic.LEASE, Mark.WARNING, Finding.LEASE_ONE_LEG, seconds(times.survivedPauseMillis()));
                return;
            }
            if (legs.unboundedWrites()) {
                add(
                        Topic.LEASE,
                        hasOtherKinds() ? Mark.WARNING : Mark.OK,
                        Finding.LEASE_NO_PARKING,
                        turn.name(datastore),
                        seconds(times.lossMillis() + Graces.MILLIS));
                return;
            }
        }
        add(Topic.LEASE, Mark.OK, Finding.LEASE_READ);
    }

    /** Only what is wrong gets a line. */
    private void storage(LeaseStatus lease) {
        String name = turn.name(lease.datastore());
        if (lease.nfs() instanceof NfsMount mount) {
            if (mount.danger() instanceof String danger) {
                add(Topic.LEASE, Mark.PROBLEM, Finding.MOUNT_UNSAFE, name, danger);
            } else if (mount.lockMillis() > LeaseInForce.of(turn, host.id()).expiryMillis()) {
                add(Topic.LEASE, Mark.WARNING, Finding.MOUNT_LOCKS, name, seconds(mount.lockMillis()));
            }
        }
        int loss = turn.settings().lease().lossMillis();
        for (Qualification.LeaseWrites writes : measured.leaseWrites()) {
            // A lease counts from the start of one write to the end of the next. The measurement saw an idle host.
            if (writes.datastore().equals(lease.datastore()) && 4 * writes.worstMicros() > 1000L * loss) {
                add(
                        Topic.LEASE,
                        Mark.WARNING,
                        Finding.LEASE_SLOW,
                        name,
                        Long.toString(writes.worstMicros() / 1000),
                        Integer.toString(loss));
            }
        }
    }

    private void moveNetwork(HostHealth health) {
        MoveSettings moves = turn.settings().moves();
        if (!moves.network().isEmpty() && MoveWays.address(moves, health) == null) {
            add(Topic.UPLINKS, Mark.WARNING, Finding.MOVE_NETWORK_MISSING, moves.network());
        }
    }

    private void room() {
        Plan loss = failure.places();
        int refused = loss.refused().size();
        int all = refused + loss.placed().size();
        if (all > 0 && failure.takesTheManager()) {
            add(Topic.ROOM, Mark.PROBLEM, Finding.ONLY_NODE_HERE);
        } else if (all == 0) {
            add(Topic.ROOM, Mark.OK, Finding.ROOM_NOT_NEEDED);
        } else if (refused == 0) {
            add(Topic.ROOM, Mark.OK, Finding.ROOM_FOR_ALL, Integer.toString(all));
        } else {
            Waiting why = loss.refused().values().iterator().next();
            String names = String.join(
                    ", ",
                    loss.refused().keySet().stream()
                            .limit(NAMES)
                            .map(turn::name)
                            .toList());
            add(
                    Topic.ROOM,
                    Mark.PROBLEM,
                    Finding.ROOM_MISSING,
                    Integer.toString(refused),
                    Integer.toString(all),
                    names + (refused > NAMES ? ", …" : ""),
                    why.reason().message().asArgument(why.arguments()));
        }
    }

    /** As after an upgrade from a version that kept no memory. Its VMs run on, but one that ends may find no room. */
    private void overfull() {
        PlanHost room = HostCapacity.capacity(turn, host);
        long over = (long) Math.ceil((room.memoryUsed() - room.memoryCapacity()) / (1 << 20));
        if (over > 0) {
            add(Topic.ROOM, Mark.PROBLEM, Finding.HOST_OVERFULL, Long.toString(over));
        }
    }

    private void certificate() {
        Long days = facts.of(host.id()).certificateDays();
        if (days == null) {
            add(Topic.CERTIFICATE, Mark.UNKNOWN, Finding.CERTIFICATE_UNKNOWN);
        } else if (days > ClusterChecks.CERTIFICATE_DAYS) {
            add(Topic.CERTIFICATE, Mark.OK, Finding.CERTIFICATE_VALID, days.toString());
        } else {
            add(Topic.CERTIFICATE, Mark.WARNING, Finding.HOST_CERTIFICATE_ENDS, days.toString(), host.name());
        }
    }

    private void clock() {
        Long ahead = facts.of(host.id()).clockAheadMillis();
        if (ahead == null) {
            add(Topic.CLOCK, Mark.UNKNOWN, Finding.CLOCK_UNKNOWN);
        } else if (Math.abs(ahead) <= CLOCK_MILLIS) {
            add(Topic.CLOCK, Mark.OK, Finding.CLOCK_RIGHT);
        } else {
            add(Topic.CLOCK, Mark.WARNING, Finding.CLOCK_WRONG, seconds(Math.abs(ahead)));
        }
    }

    private void version(@Nullable Hello hello) {
        String version = hello == null ? "?" : hello.version();
        if (version.equals(facts.version())) {
            add(Topic.VERSION, Mark.OK, Finding.VERSION_SAME);
        } else {
            add(Topic.VERSION, Mark.WARNING, Finding.VERSION_OTHER, version, facts.version());
        }
    }

    private static String seconds(long millis) {
        return Long.toString((millis + 500) / 1000);
    }

    private void add(Topic topic, Mark mark, Finding finding, String... arguments) {
        lines.add(new Check(topic, host.id(), mark, finding, List.of(arguments)));
    }
}
