package io.holdfast.core.stretch;

import java.util.List;

/**
 * Where the management nodes and the arbiter stand.
 *
 * @param votes the leader's first; one for a single manager, none while they are not known
 */
public record VoteSites(List<Vote> votes) {
    public static final VoteSites UNKNOWN = new VoteSites(List.of());

    public VoteSites {
        votes = List.copyOf(votes);
    }

    /** @param site empty: not known */
    public record Vote(String address, String site) {}

    /** The addresses of the votes at this site. */
    public List<String> at(String site) {
        return votes.stream()
                .filter(vote -> vote.site().equals(site))
                .map(Vote::address)
                .toList();
    }

    /** Whether the others have no majority without this site. */
    public boolean needs(String site) {
        return !site.isEmpty() && !votes.isEmpty() && 2 * at(site).size() >= votes.size();
    }

    public boolean leaderAt(String site) {
        return !site.isEmpty() && !votes.isEmpty() && votes.getFirst().site().equals(site);
    }
}
