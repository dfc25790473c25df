package io.holdfast.core.decision.readiness;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.Now;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.recovery.Services;
import io.holdfast.core.guests.Service;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Outage;
import io.holdfast.core.readiness.Outlook;
import io.holdfast.core.readiness.Prediction;
import io.holdfast.core.readiness.Topic;
import io.holdfast.core.stretch.HostSites;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Sentence;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Predicts how long each service is down after the loss of a host or a rack. The loss is {@linkplain WhatIf played} as
 * a power cut that takes the BMCs along, and each guest's slowest measured start is added.
 */
public final class RecoveryTimes {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long UNMEASURED = NEVER - 1;

    private record Loss(String words, List<HostId> hosts, String site) {}

    /** @param vm the one that decides */
    private record Time(long millis, VmId vm, Loss loss) {}

    private final State state;
    private final Now now;
    private final ManagerFacts facts;
    private final StepDraft turn;
    private final Map<Loss, Prediction> played = new HashMap<>();

    /** @param state of a manager that leads */
    public RecoveryTimes(State state, Now now, ManagerFacts facts) {
        this.state = state;
        this.now = now;
        this.facts = facts;
        turn = new StepDraft(state, new Now(state.working.lastEventNanos(), now.wallMillis()));
    }

    /** What it costs, in played hosts. A thousand take about a second. */
    public long work() {
        return state.hosts().size()
                * promised()
                        .flatMap(service -> losses(service).stream())
                        .distinct()
                        .count();
    }

    private Stream<Service> promised() {
        return state.services().values().stream().filter(service -> service.recoveryMillis() > 0);
    }

    /** For each service with a recovery time. */
    public List<Outlook> all() {
        return promised().map(this::of).toList();
    }

    /** The same after these changes have taken effect; empty: the core refuses one of them. */
    public List<Outlook> after(List<Request> changes) {
        WhatIf play = new WhatIf(state, now, facts);
        if (promised().findAny().isEmpty() || changes.stream().anyMatch(change -> play.change("", change) != null)) {
            return List.of();
        }
        return new RecoveryTimes(play.settled(), now, facts).all();
    }

    /** Why this change would cost a service the recovery time that it meets today, or null. */
    public @Nullable Sentence objection(Request change) {
        for (Outlook later : after(List.of(change))) {
            if (later.line().mark() == Mark.PROBLEM
                    && of(requireNonNull(state.services().get(later.service())))
                                    .line()
                                    .mark()
                            == Mark.OK) {
                return new Sentence(Phrase.SERVICE_WOULD_MISS, List.of(later.service(), later.loss()));
            }
        }
        return null;
    }

    private Outlook of(Service service) {
        String name = service.name();
        String goal = seconds(service.recoveryMillis());
        if (service.status().stage() == Service.Stage.OFF) {
            return outlook(name, -1, "", Mark.OK, Finding.SERVICE_OFF, name);
        }
        if (Services.standing(turn, service) != Services.Standing.ANSWERS) {
            Mark mark = service.status().stage() == Service.Stage.DOWN ? Mark.PROBLEM : Mark.UNKNOWN;
            return outlook(name, -1, "", mark, Finding.SERVICE_SILENT, name, Services.why(turn, service));
        }
        Time worst = losses(service).stream()
                .map(loss -> time(service, loss))
                .max(Comparator.comparingLong(time -> weight(service, time)))
                .orElseThrow();
        String loss = worst.loss().words();
        String vm = turn.name(worst.vm());
        if (worst.millis() == NEVER) {
            return outlook(name, -1, loss, Mark.PROBLEM, Finding.SERVICE_STAYS_DOWN, name, loss, vm, whyDown(worst));
        }
        if (worst.millis() == UNMEASURED) {
            return outlook(name, -1, loss, Mark.UNKNOWN, Finding.SERVICE_UNMEASURED, name, loss, vm);
        }
        boolean met = worst.millis() <= service.recoveryMillis();
        return outlook(
                name,
                worst.millis(),
                loss,
                met ? Mark.OK : Mark.PROBLEM,
                met ? Finding.SERVICE_IN_TIME : Finding.SERVICE_LATE,
                name,
                loss,
                seconds(worst.millis()),
                goal);
    }

    /** A time that is known to be too long says more than an unknown one. */
    private static long weight(Service service, Time time) {
        return time.millis() == UNMEASURED ? service.recoveryMillis() : time.millis();
    }

    private static Outlook outlook(
            String service, long millis, String loss, Mark mark, Finding finding, String... words) {
        return new Outlook(service, millis, loss, new Check(Topic.SERVICE, null, mark, finding, List.of(words)));
    }

    private static String seconds(long millis) {
        return String.valueOf(Math.ceilDiv(millis, 1000));
    }

    private Set<Loss> losses(Service service) {
        Set<Loss> losses = new LinkedHashSet<>();
        for (Service.Member member : service.members()) {
            if (state.guestPlacement(member.vm()) instanceof Placement placement && placement.live()) {
                Host host = turn.host(placement.servingHost());
                losses.add(new Loss(Phrase.LOSS_OF_HOST.asArgument(host.name()), List.of(host.id()), ""));
                List<HostId> rack = state.hosts().values().stream()
                        .filter(other -> !host.rack().isEmpty() && other.rack().equals(host.rack()))
                        .map(Host::id)
                        .toList();
                if (rack.size() > 1) {
                    losses.add(new Loss(Phrase.LOSS_OF_RACK.asArgument(host.rack()), rack, ""));
                }
                if (turn.settings().reserve().site()
                        && HostSites.of(state.hosts().values()).get(host.site()) instanceof List<HostId> site) {
                    losses.add(new Loss(Phrase.LOSS_OF_SITE.asArgument(host.site()), site, host.site()));
                }
            }
        }
        return losses;
    }

    private Prediction play(Loss loss) {
        return played.computeIfAbsent(
                loss,
                _ -> new WhatIf(state, now, facts)
                        .play(new Outage(
                                loss.hosts(), Outage.Plane.POWER, List.of(), false, false, false, loss.site())));
    }

    private Time time(Service service, Loss loss) {
        Stream<Time> times = service.members().stream()
                .filter(member -> Services.standing(turn, service, member.vm()) != Services.Standing.OFF)
                .map(member -> new Time(millis(service, member, play(loss)), member.vm(), loss));
        Comparator<Time> byWeight = Comparator.comparingLong(time -> weight(service, time));
        return (service.needs() == Service.Needs.ALL
                        ? times.max(byWeight)
                        : times.min(Comparator.comparingLong(Time::millis)))
                .orElseThrow();
    }

    /** Until this VM answers. */
    private long millis(Service service, Service.Member member, Prediction play) {
        boolean answers = Services.standing(turn, service, member.vm()) == Services.Standing.ANSWERS;
        Prediction.OfVm hit = hit(play, member.vm());
        if (hit == null) {
            return answers ? 0 : takeOver(service, member, play);
        }
        if (hit.to() == null || !answers) {
            return NEVER;
        }
        return member.slowestBootMillis() < 0 ? UNMEASURED : hit.downMillis() + member.slowestBootMillis();
    }

    /** A standby runs, and answers only when it has heard of the end of another guest. */
    private long takeOver(Service service, Service.Member standby, Prediction play) {
        OptionalLong told = play.timeline().stream()
                .filter(line -> line.message() == Message.VM_PROVEN || line.message() == Message.VM_DECLARED_ENDED)
                .filter(line -> line.vm() != null && service.member(line.vm()) != null)
                .mapToLong(line -> line.wallMillis() - play.zeroWallMillis())
                .max();
        if (told.isEmpty() || !(state.guestPlacement(standby.vm()) instanceof Placement its && its.live())) {
            return NEVER;
        }
        int measured = service.status().takeOverMillis();
        return measured < 0 ? UNMEASURED : told.getAsLong() + measured;
    }

    private static Prediction.@Nullable OfVm hit(Prediction play, VmId vm) {
        return play.vms().stream()
                .filter(each -> each.vm().equals(vm) && (each.to() == null || each.downMillis() > 0))
                .findFirst()
                .orElse(null);
    }

    private String whyDown(Time time) {
        return hit(play(time.loss()), time.vm()) instanceof Prediction.OfVm hit && hit.why() != null
                ? hit.why().asArgument()
                : Phrase.SERVICE_VM_AWAY.asArgument(turn.name(time.vm()));
    }
}
