package io.holdfast.core.decision.crosscluster;

import static io.holdfast.core.decision.crosscluster.CrossClusterSteps.blocked;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.crosscluster.Departure;
import io.holdfast.core.crosscluster.Ties;
import io.holdfast.core.decision.crosscluster.CrossClusterSteps.Nested;
import io.holdfast.core.guests.Service;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.core.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gives the rules, services and recovery plans of some VMs to the cluster that gets those VMs. */
final class TieHandOver {
    private TieHandOver() {}

    /** Comes before the release of the VMs, which is refused while one has a tie. */
    static @Nullable Rejected release(StepDraft turn, Ties ties, Nested nested) {
        for (VmId id : ties.vms()) {
            if (!(turn.stored().departures().get(id) instanceof Departure departure)
                    || departure.stage() != Departure.Stage.SEALED) {
                return blocked(turn.name(id), Phrase.LEAVING_OUTDATED);
            }
            List<Rejected> blockers = Partners.findBlockers(turn.stored(), turn.vm(id), ties.vms());
            if (!blockers.isEmpty()) {
                return blockers.getFirst();
            }
        }
        if (!ties.equals(Partners.collect(turn.stored(), ties.vms()))) {
            return blocked(turn.name(ties.vms().getFirst()), Phrase.LEAVING_OUTDATED);
        }
        List<Request> removals = new ArrayList<>();
        ties.rules().forEach(rule -> removals.add(new Request.RemoveRule(rule.id())));
        ties.services().forEach(service -> removals.add(new Request.RemoveService(service.name())));
        ties.homes().forEach(home -> removals.add(new Request.Site(new SiteRequest.CloseHome(home.plan()))));
        return nested.applyAll(removals);
    }

    /** Comes after the receipt of the VMs. They start only now, so their rules and their home hold from the start. */
    static @Nullable Rejected receive(StepDraft turn, CrossClusterRequest.ReceiveTies receive, Nested nested) {
        Ties ties = receive.ties();
        String first = turn.name(ties.vms().getFirst());
        String cluster = turn.cluster().name();
        List<Request> additions = new ArrayList<>();
        for (Rule rule : ties.rules()) {
            if (turn.rules().containsKey(rule.id())) {
                return blocked(
                        first, Phrase.ARRIVAL_RULE_TAKEN, cluster, rule.id().value());
            }
            additions.add(new Request.PutRule(rule));
        }
        for (Service service : ties.services()) {
            if (turn.stored().services().containsKey(service.name())) {
                return blocked(first, Phrase.ARRIVAL_SERVICE_TAKEN, cluster, service.name());
            }
            additions.add(new Request.PutService(service));
        }
        for (Home home : ties.homes()) {
            if (turn.cluster().home(home.plan()) != null) {
                return blocked(first, Phrase.LEAVING_OUTDATED);
            }
            turn.put(turn.cluster().withHome(home));
        }
        for (VmId vm : ties.vms()) {
            if (ties.plans().get(vm) instanceof String plan) {
                additions.add(new Request.Site(new SiteRequest.Join(plan, vm)));
            }
        }
        return nested.applyAll(additions) instanceof Rejected refused
                ? refused
                : Arrivals.start(turn, receive.starts(), nested);
    }
}
