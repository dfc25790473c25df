package io.holdfast.core.decision.readiness;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.Now;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.recovery.RestartPlanning;
import io.holdfast.core.decision.request.Requests;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.PlanVm;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Protection;
import io.holdfast.core.readiness.Reserve;
import io.holdfast.core.readiness.Topic;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.settings.ReservePolicy;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts the reserve into words: as a line of the readiness check, and as the objection to a start. */
public final class ReserveCheck {
    private static final int MOST_NAMES = 20;

    private ReserveCheck() {}

    /** HA is restarting VMs. A proof would be old at once, and would compete with the failover for the processor. */
    public static boolean failoverUnderWay(State state) {
        return state.recoveries().values().stream()
                .anyMatch(recovery -> recovery.failover() != null
                        && recovery.stage() != Stage.WAITING
                        && (recovery.waiting() == null || recovery.waiting().reason() != Waiting.Reason.DEPENDENCY));
    }

    /**
     * Why the reserve would not be proven after a person's request. Changes nothing.
     *
     * @return null if the reserve would be proven, if the request starts and grows no VM, or if the core refuses it
     *     anyway
     */
    public static @Nullable Sentence objection(State state, Now now, Request request) {
        StepDraft turn = new StepDraft(state, now);
        if (!turn.settings().reserve().wanted()
                || Requests.handle(turn, "", request) != null
                || (!grows(state, turn, request) && wanted(turn.vms()) <= wanted(state.vms()))) {
            return null;
        }
        Reserve reserve = new ReserveProof(Occupancy.of(turn), ReserveProof.MOST_WORK, 1).run();
        if (!reserve.gaps().isEmpty()) {
            return sentence(turn, reserve.gaps().getFirst());
        }
        return reserve.complete() ? null : unfinished(reserve);
    }

    /** A restart counts with the size that it brings, which this gives the draft. */
    private static boolean grows(State state, StepDraft turn, Request request) {
        if (!(request instanceof Request.RestartVm restart)) {
            return request.takesMoreRoom(state);
        }
        Vm now = turn.vm(restart.vm());
        Vm next = now.atNextStart();
        turn.put(next);
        return next.cpuCores() > now.cpuCores()
                || (next.hasPassthrough()
                        && !next.hardware()
                                .devices()
                                .passthrough()
                                .equals(now.hardware().devices().passthrough()))
                || HostCapacity.demand(turn, next) > HostCapacity.demand(turn, now);
    }

    /**
     * Why VMs that these requests add and start would stay down, although no host fails. Changes nothing.
     *
     * @return null if hosts would take all of them, or if the core refuses a request anyway
     */
    public static @Nullable Sentence obstacle(State state, Now now, List<Request> requests) {
        StepDraft turn = new StepDraft(state, now);
        if (requests.stream().anyMatch(request -> Requests.handle(turn, "", request) != null)) {
            return null;
        }
        var down = new TreeMap<>(Occupancy.of(turn).unplaced());
        down.keySet().removeIf(state.vms()::containsKey);
        return down.isEmpty() ? null : sentence(turn, new Reserve.Gap(List.of(), true, down));
    }

    private static long wanted(Map<VmId, Vm> vms) {
        return vms.values().stream()
                .filter(vm -> vm.requested() == RequestedState.STARTED)
                .count();
    }

    static Check line(StepDraft turn, Occupancy occupancy, Reserve reserve, Map<VmId, Protection> vms) {
        if (!reserve.gaps().isEmpty()) {
            List<Sentence> details = new ArrayList<>();
            reserve.gaps().forEach(gap -> details.add(sentence(turn, gap)));
            if (!reserve.complete()) {
                details.add(unfinished(reserve));
            }
            reserve.remedies().forEach(remedy -> details.add(sentence(turn, remedy)));
            return new Check(
                    Topic.RESERVE,
                    null,
                    reserve.mark(),
                    reserve.mark() == Mark.PROBLEM ? Finding.RESERVE_BROKEN : Finding.RESERVE_TIGHT,
                    List.of(goal(turn)),
                    details);
        }
        if (!reserve.complete()) {
            return line(Mark.UNKNOWN, Finding.RESERVE_UNFINISHED, goal(turn), Integer.toString(reserve.checked()));
        }
        List<String> rackless = occupancy.racks().entrySet().stream()
                .filter(host -> host.getValue().isEmpty())
                .map(host -> turn.name(host.getKey()))
                .toList();
        if (turn.settings().reserve().rack() && !rackless.isEmpty()) {
            return line(Mark.UNKNOWN, Finding.RESERVE_RACK_UNKNOWN, names(rackless.stream()));
        }
        List<String> siteless = SiteCheck.hostsWithoutSite(turn);
        if (turn.settings().reserve().site() && !siteless.isEmpty()) {
            return line(Mark.UNKNOWN, Finding.HOST_SITE_UNKNOWN, names(siteless.stream()));
        }
        // Room alone brings no VM back: that takes a proof and a manager, too.
        List<String> exposed = occupancy.cluster().vms().stream()
                .map(PlanVm::id)
                .filter(vm -> exposed(requireNonNull(vms.get(vm))))
                .map(turn::name)
                .toList();
        if (exposed.isEmpty() && !reserve.anchors().isEmpty()) {
            return line(
                    Mark.WARNING,
                    Finding.RESERVE_TIED,
                    names(reserve.anchors().stream().map(turn::name)));
        }
        return exposed.isEmpty()
                ? line(Mark.OK, Finding.RESERVE_HOLDS, goal(turn), Integer.toString(reserve.checked()))
                : line(Mark.PROBLEM, Finding.RESERVE_UNUSABLE, names(exposed.stream()));
    }

    static Check line(Mark mark, Finding finding, String... arguments) {
        return new Check(Topic.RESERVE, null, mark, finding, List.of(arguments));
    }

    private static boolean exposed(Protection protection) {
        return !protection.holds()
                && protection.finding() != Finding.VM_NOT_RUNNING
                && protection.finding() != Finding.VM_WILL_BE_HELD;
    }

    private static String goal(StepDraft turn) {
        ReservePolicy policy = turn.settings().reserve();
        if (!policy.site()) {
            return goalBelowSite(policy);
        }
        return policy.hosts() == 0 && !policy.rack()
                ? Phrase.RESERVE_SITE.asArgument()
                : Phrase.RESERVE_OR_SITE.asArgument(goalBelowSite(policy));
    }

    private static String goalBelowSite(ReservePolicy policy) {
        String hosts = policy.hosts() == 1
                ? Phrase.RESERVE_ONE_HOST.asArgument()
                : Phrase.RESERVE_HOSTS.asArgument(Integer.toString(policy.hosts()));
        if (!policy.rack()) {
            return hosts;
        }
        return policy.hosts() == 0 ? Phrase.RESERVE_RACK.asArgument() : Phrase.RESERVE_OR_RACK.asArgument(hosts);
    }

    private static Sentence unfinished(Reserve reserve) {
        return new Sentence(Phrase.GAP_SEARCH_ENDED, List.of(Integer.toString(reserve.checked())));
    }

    static Sentence sentence(StepDraft turn, Reserve.Gap gap) {
        String hosts = names(gap.hosts().stream().map(turn::name));
        var first = gap.down().entrySet().stream()
                .filter(vm -> vm.getValue().reason() != Waiting.Reason.DEPENDENCY)
                .findFirst()
                .orElse(null);
        if (first == null) {
            return new Sentence(Phrase.GAP_UNPROVEN, List.of(hosts));
        }
        Waiting why = RestartPlanning.whyNotStarted(turn, first.getKey(), first.getValue());
        String reason = why.reason().message().asArgument(why.arguments());
        String vms = names(gap.down().keySet().stream().map(turn::name));
        return gap.hosts().isEmpty()
                ? new Sentence(Phrase.GAP_NOW, List.of(vms, reason))
                : new Sentence(gap.certain() ? Phrase.GAP_CERTAIN : Phrase.GAP_POSSIBLE, List.of(hosts, vms, reason));
    }

    private static Sentence sentence(StepDraft turn, Reserve.Remedy remedy) {
        return switch (remedy) {
            case Reserve.Remedy.MoveVms move ->
                new Sentence(
                        Phrase.REMEDY_MOVE, List.of(names(move.vms().stream().map(turn::name)), turn.name(move.to())));
            case Reserve.Remedy.RelaxRule relax ->
                new Sentence(Phrase.REMEDY_RULE, List.of(relax.rule().value()));
            case Reserve.Remedy.AddMemory add ->
                new Sentence(Phrase.REMEDY_MEMORY, List.of(Integer.toString(add.gibibytes())));
            case Reserve.Remedy.AddHosts add ->
                new Sentence(Phrase.REMEDY_HOSTS, List.of(Integer.toString(add.count()), turn.name(add.like())));
        };
    }

    static String names(Stream<String> names) {
        List<String> all = names.sorted().toList();
        return all.size() <= MOST_NAMES
                ? String.join(", ", all)
                : String.join(", ", all.subList(0, MOST_NAMES)) + ", … (" + all.size() + ")";
    }
}
