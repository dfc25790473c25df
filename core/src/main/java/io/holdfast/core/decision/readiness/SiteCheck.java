package io.holdfast.core.decision.readiness;

import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.ceph.PoolFacts;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Topic;
import io.holdfast.core.stretch.HostSites;
import io.holdfast.core.stretch.VoteSites;
import java.util.List;
import java.util.Optional;

/** Whether the management and the Ceph of a stretched cluster outlive the loss of any one site. */
public final class SiteCheck {
    private SiteCheck() {}

    static List<Check> of(StepDraft turn, VoteSites votes) {
        if (HostSites.of(turn.hosts().values()).size() < 2) {
            return List.of();
        }
        List<String> siteless = hostsWithoutSite(turn);
        return siteless.isEmpty()
                ? List.of(votes(turn, votes))
                : List.of(
                        votes(turn, votes),
                        line(Mark.WARNING, Finding.HOST_SITE_UNKNOWN, ReserveCheck.names(siteless.stream())));
    }

    /** A pool with a replica in each of three data centres needs no stretch mode. */
    public static Optional<Check> ofPool(State state, String name, PoolFacts pool) {
        return pool.stretch() != null
                        || pool.failureDomain().equals("datacenter")
                        || HostSites.of(state.hosts().values()).size() < 2
                ? Optional.empty()
                : Optional.of(line(
                        state.cluster().settings().reserve().site() ? Mark.PROBLEM : Mark.WARNING,
                        Finding.POOL_NOT_STRETCHED,
                        name));
    }

    static List<String> hostsWithoutSite(StepDraft turn) {
        return turn.hosts().values().stream()
                .filter(host -> host.site().isEmpty())
                .map(Host::name)
                .toList();
    }

    private static Check votes(StepDraft turn, VoteSites votes) {
        for (VoteSites.Vote vote : votes.votes()) {
            if (votes.needs(vote.site())) {
                return line(
                        Mark.PROBLEM, Finding.VOTES_SHARE_SITE, vote.site(), String.join(", ", votes.at(vote.site())));
            }
        }
        if (votes.votes().size() < 2) {
            return line(Mark.UNKNOWN, Finding.VOTES_UNKNOWN);
        }
        return votes.at("").isEmpty()
                ? line(Mark.OK, Finding.VOTES_SPREAD)
                : line(
                        Mark.UNKNOWN,
                        Finding.VOTE_SITE_UNKNOWN,
                        String.join(", ", votes.at("")),
                        turn.cluster().name());
    }

    private static Check line(Mark mark, Finding finding, String... arguments) {
        return new Check(Topic.STRETCH, null, mark, finding, List.of(arguments));
    }
}
