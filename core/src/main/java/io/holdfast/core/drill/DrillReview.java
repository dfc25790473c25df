package io.holdfast.core.drill;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.State;
import io.holdfast.core.guests.Service;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.recovery.Failover;
import io.holdfast.core.recovery.VmOutcome;
import io.holdfast.core.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares a running drill with what has happened so far. It needs only what is stored, so any leader can go on. */
public final class DrillReview {
    /** A server's firmware alone may take ten minutes to boot. */
    public static final long LIMIT_MILLIS = 1_200_000;

    /** By then a command has been carried out, or never will be. */
    public static final long ACT_MILLIS = 120_000;

    private static final long TOLERANCE_MILLIS = 5000;

    private final Drill drill;
    private final State state;
    private final long wallMillis;
    private final long age;
    private final List<Drill.Happened> happened = new ArrayList<>();
    private final List<Drill.Served> served = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();

    /** {@code failovers} are the latest ones of the cluster. */
    public DrillReview(Drill drill, State state, List<Failover> failovers, long wallMillis) {
        this.drill = drill;
        this.state = state;
        this.wallMillis = wallMillis;
        age = Math.abs(wallMillis - drill.beganWallMillis());
        for (Failover failover : failovers) {
            long after = failover.openedWallMillis() - drill.beganWallMillis();
            if (after >= -TOLERANCE_MILLIS && after <= LIMIT_MILLIS) {
                failover.vms().forEach(vm -> compare(failover, vm));
            }
        }
    }

    private void compare(Failover failover, VmOutcome vm) {
        Drill.Expected expected = drill.expected().stream()
                .filter(each -> each.vm().equals(vm.vm()) && each.run() == vm.fromRun())
                .findFirst()
                .orElse(null);
        if (expected == null) {
            if (vm.result() != VmOutcome.Result.KEPT && failover.openedWallMillis() > drill.beganWallMillis()) {
                Vm other = state.vms().get(vm.vm());
                faults.add(Phrase.DRILL_OTHER_FAILURE.asArgument(
                        other == null ? vm.vm().value() : other.name(),
                        failover.id().value()));
            }
        } else if (vm.result() == VmOutcome.Result.RUNNING && vm.toHost() != null) {
            Host host = state.hosts().get(vm.toHost());
            String to = host == null ? vm.toHost().value() : host.name();
            long millis = Math.max(0, vm.runningWallMillis() - drill.beganWallMillis());
            happened.add(new Drill.Happened(vm.vm(), to, millis, failover.id()));
            if (!to.equals(expected.to())) {
                remarks.add(Phrase.DRILL_OTHER_HOST.asArgument(expected.name(), to, expected.to()));
            }
            compareTimes(expected.name(), millis, expected.downMillis());
        }
    }

    private void compareTimes(String name, long millis, long expected) {
        if (millis > expected + TOLERANCE_MILLIS) {
            remarks.add(Phrase.DRILL_SLOWER.asArgument(name, String.valueOf((millis - expected) / 1000)));
        }
    }

    private @Nullable Host host() {
        return drill.target().kind() == DrillTarget.Kind.HOST
                ? state.hosts().get(new HostId(drill.target().id()))
                : null;
    }

    /** The drill's host, unless a person has changed its administrative state since. */
    public Optional<Host> heldHost() {
        return Optional.ofNullable(host()).filter(host -> host.admin() == AdminState.DISABLED);
    }

    /** The host's VMs have left it, or wait for a proof that its new boot will give. */
    public boolean powerOnDue() {
        return heldHost()
                .filter(host -> !reports(host)
                        && !rebooted(host)
                        && (state.liveOn(host.id()).isEmpty() || age > ACT_MILLIS))
                .isPresent();
    }

    private boolean reports(Host host) {
        return requireNonNull(state.health().get(host.id())).reporting();
    }

    private boolean rebooted(Host host) {
        HostFacts facts = state.facts().get(host.id());
        return facts != null && !facts.bootId().equals(drill.before());
    }

    /** The end of a drill of a VM or a host; empty: not yet. To be called once. */
    public Optional<Drill> end() {
        Host host = host();
        if (host != null && reports(host) && !rebooted(host) && age > ACT_MILLIS) {
            faults.add(Phrase.DRILL_POWER_STAYED.asArgument(host.name()));
            return ended(-1);
        }
        List<Drill.Expected> missing = drill.expected().stream()
                .filter(vm -> happened.stream().noneMatch(each -> each.vm().equals(vm.vm())))
                .toList();
        boolean away = host != null && !(reports(host) && rebooted(host));
        List<Service> services = state.services().values().stream()
                .filter(service -> drill.expected().stream().anyMatch(vm -> service.member(vm.vm()) != null))
                .toList();
        if ((away || !missing.isEmpty() || services.stream().anyMatch(DrillReview::down)) && age < LIMIT_MILLIS) {
            return Optional.empty();
        }
        services.forEach(this::compare);
        missing.forEach(vm -> faults.add(Phrase.DRILL_NOT_BACK.asArgument(vm.name())));
        if (away) {
            faults.add(Phrase.DRILL_NOT_BACK.asArgument(drill.target().name()));
        }
        return ended(
                missing.isEmpty()
                        ? happened.stream()
                                .mapToLong(Drill.Happened::downMillis)
                                .max()
                                .orElse(-1)
                        : -1);
    }

    private static boolean down(Service service) {
        return service.status().stage() == Service.Stage.DOWN;
    }

    private void compare(Service service) {
        if (down(service)) {
            faults.add(Phrase.DRILL_NOT_BACK.asArgument(service.name()));
        } else if (service.status().stage() == Service.Stage.UP) {
            long millis = Math.max(0, service.status().backWallMillis() - drill.beganWallMillis());
            served.add(new Drill.Served(service.name(), millis, service.recoveryMillis()));
            if (service.recoveryMillis() > 0 && millis > service.recoveryMillis()) {
                faults.add(Phrase.DRILL_SERVICE_LATE.asArgument(
                        service.name(),
                        String.valueOf(Math.ceilDiv(millis, 1000)),
                        String.valueOf(service.recoveryMillis() / 1000)));
            }
        }
    }

    /** The end of a drill of the management node: {@code node} has led next, after so many milliseconds. */
    public Optional<Drill> endOfSwitchOver(String node, long millis) {
        List<Host> silent =
                state.hosts().values().stream().filter(host -> !reports(host)).toList();
        boolean same = node.equals(drill.before());
        if ((same || !silent.isEmpty()) && age < ACT_MILLIS) {
            return Optional.empty();
        }
        silent.forEach(host -> faults.add(Phrase.DRILL_NOT_BACK.asArgument(host.name())));
        if (same) {
            faults.add(Phrase.DRILL_SAME_LEADER.asArgument());
        }
        compareTimes(node, millis, drill.expectedMillis());
        return ended(same ? -1 : millis);
    }

    private Optional<Drill> ended(long millis) {
        return Optional.of(drill.ended(new Drill.Outcome(
                faults.isEmpty() ? Drill.Result.PASSED : Drill.Result.FAILED,
                wallMillis,
                millis,
                List.copyOf(happened),
                Stream.concat(faults.stream(), remarks.stream()).toList(),
                List.copyOf(served))));
    }
}
