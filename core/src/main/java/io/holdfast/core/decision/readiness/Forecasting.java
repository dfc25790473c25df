package io.holdfast.core.decision.readiness;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.Now;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.forecast.FailureHistory;
import io.holdfast.core.forecast.FailureKind;
import io.holdfast.core.forecast.FailureRate;
import io.holdfast.core.forecast.Forecast;
import io.holdfast.core.forecast.MonteCarlo;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.UplinkStatus;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Outage;
import io.holdfast.core.readiness.Prediction;
import io.holdfast.core.readiness.Protection;
import io.holdfast.core.readiness.Reserve;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes a {@link Forecast}. The core plays each failure once ({@link WhatIf}), and {@link MonteCarlo} draws years from
 * the results. Only sums are kept of a play, so the memory does not grow with their number. {@link Drift} shows how the
 * results change once VMs have other places.
 */
public final class Forecasting {
    /** Assumed: a tenth of all failures take the spare part too. */
    private static final double COMMON_CAUSE = 0.1;

    private static final int MOST_PAIRS = 15;

    /** Hosts with an unprotected VM cost a thousand times more than others, so a sample must not miss them. */
    private record Group(FailureKind kind, boolean redundant, boolean exposed) {
        double weight() {
            return redundant ? COMMON_CAUSE : 1;
        }
    }

    /** {@code spare} says how the part would become redundant. */
    private record Failure(Outage outage, @Nullable Sentence spare) {}

    /** {@code stranded} VMs wait for the repair. The others are down for {@code restartMillis} together. */
    private record Loss(
            int stranded, long restartMillis, @Nullable Sentence why) {}

    private final State state;
    private final Now now;
    private final ManagerFacts facts;
    private final DoubleSupplier uniform;
    private final Set<VmId> counted = new HashSet<>();
    private final List<HostId> hosts;
    private final Map<Group, List<Failure>> groups = new LinkedHashMap<>();
    private final Map<Outage, Loss> losses = new HashMap<>();
    private final Map<Sentence, Double> savings = new LinkedHashMap<>();
    private final List<Map<HostId, Double>> futures = new ArrayList<>();

    /** Begins with the state of a leader. {@code uniform} gives numbers from 0 to less than 1. */
    public Forecasting(State state, Now now, ManagerFacts facts, DoubleSupplier uniform) {
        this.state = state;
        this.now = now;
        this.facts = facts;
        this.uniform = uniform;
        hosts = state.health().values().stream()
                .filter(HostHealth::reporting)
                .map(HostHealth::host)
                .toList();
        hosts.stream()
                .flatMap(host -> state.guestsOn(host).stream())
                .map(vm -> requireNonNull(state.vms().get(vm)))
                .filter(vm -> vm.requested() == RequestedState.STARTED && vm.priority() != RestartPriority.NEVER)
                .forEach(vm -> counted.add(vm.id()));
    }

    /**
     * To be called once.
     *
     * @param timeLeft is asked before each play. One failure of each group is played whatever it says.
     */
    public Forecast run(FailureHistory history, BooleanSupplier timeLeft) {
        if (!counted.isEmpty()) {
            listFailures();
            Set<VmId> failBack = counted.stream()
                    .filter(vm -> requireNonNull(state.vms().get(vm)).ha().failback())
                    .collect(Collectors.toSet());
            futures.addAll(new Drift(Occupancy.of(new StepDraft(state, now)), failBack, uniform).futures());
        }
        int possible = groups.values().stream().mapToInt(List::size).sum();
        for (int round = 0; round < possible; round++) {
            for (List<Failure> group : groups.values()) {
                if (round < group.size() && (timeLeft.getAsBoolean() || round == 0)) {
                    play(group.get(round).outage());
                }
            }
        }
        int played = losses.size();
        List<MonteCarlo.Risk> risks = new ArrayList<>();
        List<Forecast.Cause> causes = new ArrayList<>();
        for (FailureKind kind : FailureKind.values()) {
            var ofKind = groups.entrySet().stream()
                    .filter(group -> group.getKey().kind() == kind)
                    .toList();
            FailureRate rate = history.rate(
                    kind,
                    ofKind.stream()
                            .mapToDouble(group ->
                                    group.getKey().weight() * group.getValue().size())
                            .sum());
            List<MonteCarlo.Risk> own = new ArrayList<>();
            ofKind.forEach(group -> own.add(risk(rate, group.getKey(), group.getValue())));
            if (kind == FailureKind.HOST && !own.isEmpty() && hosts.size() > 1) {
                own.add(twoHosts(rate, timeLeft));
                if (facts.pair() == null && facts.nodes().isEmpty()) {
                    own.add(hostAndManager(rate));
                }
            }
            causes.add(new Forecast.Cause(
                    rate, own.stream().mapToDouble(MonteCarlo.Risk::downMillis).sum()));
            risks.addAll(own);
        }
        return new Forecast(counted.size(), played, possible, MonteCarlo.run(risks, uniform), causes, best());
    }

    private List<Forecast.Improvement> best() {
        return savings.entrySet().stream()
                .filter(saving -> saving.getValue() >= 1)
                .map(saving -> new Forecast.Improvement(saving.getKey(), saving.getValue()))
                .sorted(Comparator.comparingDouble(each -> -each.savedMillis()))
                .limit(3)
                .toList();
    }

    private void listFailures() {
        Map<VmId, Protection> protection = ReadinessCheck.of(
                        state, now, facts, unneeded -> new Reserve(0, false, List.of(), List.of(), List.of()))
                .vms();
        for (HostId host : hosts) {
            boolean exposed = state.guestsOn(host).stream()
                    .anyMatch(vm -> counted.contains(vm)
                            && !requireNonNull(protection.get(vm)).holds());
            add(new Group(FailureKind.HOST, false, exposed), powerCut(host), null);
            add(
                    new Group(FailureKind.STORAGE_PATH, false, exposed),
                    new Outage(List.of(host), Outage.Plane.STORAGE, "", false, false),
                    sentence(Phrase.IMPROVE_STORAGE_PATH, name(host)));
            Map<String, Integer> links = new TreeMap<>();
            requireNonNull(requireNonNull(state.health().get(host)).report()).uplinks().stream()
                    .filter(UplinkStatus::up)
                    .forEach(link -> links.merge(link.network(), Math.max(1, link.members()), Integer::sum));
            links.forEach((network, count) -> add(
                    new Group(FailureKind.UPLINK, count > 1, exposed),
                    new Outage(List.of(host), Outage.Plane.BUSINESS, network, false, false),
                    sentence(Phrase.IMPROVE_UPLINK, name(host), network)));
        }
        for (Datastore datastore : state.datastores().values()) {
            boolean used = counted.stream()
                    .anyMatch(vm ->
                            requireNonNull(state.vms().get(vm)).datastores().contains(datastore.id()));
            add(
                    new Group(FailureKind.DATASTORE, datastore.location() instanceof Datastore.Location.Ceph, used),
                    new Outage(hosts, Outage.Plane.STORAGE, datastore.id().value(), false, false),
                    sentence(Phrase.IMPROVE_DATASTORE, datastore.name()));
        }
    }

    private void add(Group group, Outage outage, @Nullable Sentence spare) {
        insertAnywhere(
                groups.computeIfAbsent(group, key -> new ArrayList<>()),
                new Failure(outage, group.redundant() ? null : spare),
                uniform);
    }

    /** So the beginning of the list is a fair sample. */
    static <T> void insertAnywhere(List<T> list, T item, DoubleSupplier uniform) {
        list.add((int) (uniform.getAsDouble() * (list.size() + 1)), item);
    }

    private Loss play(Outage outage) {
        return losses.computeIfAbsent(outage, key -> {
            List<Prediction.OfVm> hit = new WhatIf(state, now, facts)
                    .play(outage).vms().stream()
                            .filter(vm -> counted.contains(vm.vm()))
                            .toList();
            List<Prediction.OfVm> stranded =
                    hit.stream().filter(vm -> vm.to() == null).toList();
            return new Loss(
                    stranded.size(),
                    hit.stream()
                            .filter(vm -> vm.to() != null)
                            .mapToLong(Prediction.OfVm::downMillis)
                            .sum(),
                    stranded.isEmpty() ? null : stranded.getFirst().why());
        });
    }

    private MonteCarlo.Risk risk(FailureRate rate, Group group, List<Failure> failures) {
        double perYear = rate.perYear() * group.weight();
        List<Double> costs = new ArrayList<>();
        for (Failure failure : failures) {
            Loss loss = losses.get(failure.outage());
            if (loss == null) {
                continue;
            }
            double waiting = (double) (loss.stranded() * rate.kind().repairMillis) / counted.size();
            double cost = waiting + (double) loss.restartMillis() / counted.size();
            costs.add(cost);
            if (failure.spare() != null) {
                save(failure.spare(), perYear * cost * (1 - COMMON_CAUSE));
            } else if (rate.kind() == FailureKind.HOST && loss.why() != null) {
                save(
                        loss.why().message() == Message.PLAYED_NO_MANAGER
                                ? sentence(Phrase.IMPROVE_STANDBY)
                                : sentence(
                                        Phrase.IMPROVE_RESTART,
                                        name(failure.outage().hosts().getFirst()),
                                        loss.why().asArgument()),
                        perYear * waiting);
            }
        }
        return new MonteCarlo.Risk(
                rate,
                perYear * failures.size(),
                false,
                costs,
                costs.size() < failures.size(),
                drifts(rate.kind(), failures));
    }

    /** By how much each future changes the mean cost of these failures. No place helps against a lost datastore. */
    private List<Double> drifts(FailureKind kind, List<Failure> failures) {
        if (kind == FailureKind.DATASTORE) {
            return List.of();
        }
        return futures.stream()
                .map(future -> failures.stream()
                                .mapToDouble(failure -> future.getOrDefault(
                                        failure.outage().hosts().getFirst(), 0.0))
                                .average()
                                .orElseThrow()
                        * (double) kind.repairMillis
                        / counted.size())
                .toList();
    }

    /** A second host fails while the first is being repaired. Only the VMs that this strands in addition count. */
    private MonteCarlo.Risk twoHosts(FailureRate rate, BooleanSupplier timeLeft) {
        List<Outage> pairs = new ArrayList<>();
        for (int at = 0; at < hosts.size(); at++) {
            for (HostId other : hosts.subList(0, at)) {
                insertAnywhere(pairs, powerCut(other, hosts.get(at)), uniform);
            }
        }
        List<Double> costs = new ArrayList<>();
        for (Outage pair : pairs.subList(0, Math.min(MOST_PAIRS, pairs.size()))) {
            if (timeLeft.getAsBoolean() || costs.isEmpty()) {
                int alone = pair.hosts().stream()
                        .mapToInt(host -> play(powerCut(host)).stranded())
                        .sum();
                costs.add(overlapCost(Math.max(0, play(pair).stranded() - alone)));
            }
        }
        var risk = new MonteCarlo.Risk(
                rate, 2 * pairs.size() * overlapsPerYear(rate), true, costs, costs.size() < pairs.size(), List.of());
        save(sentence(Phrase.IMPROVE_TWO_HOSTS), risk.downMillis());
        return risk;
    }

    /** A host fails while the server of the only manager is being repaired. That server fails as often as a host. */
    private MonteCarlo.Risk hostAndManager(FailureRate rate) {
        List<Double> costs = hosts.stream()
                .map(host -> overlapCost(
                        state.guestsOn(host).stream().filter(counted::contains).count()))
                .toList();
        var risk = new MonteCarlo.Risk(rate, hosts.size() * overlapsPerYear(rate), true, costs, false, List.of());
        save(sentence(Phrase.IMPROVE_STANDBY), risk.downMillis());
        return risk;
    }

    private static double overlapsPerYear(FailureRate rate) {
        return rate.perYear() * rate.perYear() * (double) rate.kind().repairMillis / FailureKind.YEAR_MILLIS;
    }

    /** On average, half of the first repair is left. */
    private double overlapCost(long vms) {
        return (double) (vms * FailureKind.HOST.repairMillis) / 2 / counted.size();
    }

    private void save(Sentence change, double millis) {
        savings.merge(change, millis, Double::sum);
    }

    private String name(HostId host) {
        return requireNonNull(state.hosts().get(host)).name();
    }

    private static Outage powerCut(HostId... lost) {
        return new Outage(List.of(lost), Outage.Plane.POWER, "", false, false);
    }

    private static Sentence sentence(Phrase phrase, String... arguments) {
        return new Sentence(phrase, List.of(arguments));
    }
}
