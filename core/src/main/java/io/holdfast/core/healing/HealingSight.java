package io.holdfast.core.healing;

import io.holdfast.core.arbiter.ArbiterCandidate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the leader sees when it looks after the management nodes.
 *
 * @param pair whether it is one of a pair
 * @param busy a set-up or an upgrade runs on this node
 * @param nodes as its supervisor sees them; null: there is none, or it does not answer
 * @param arbiter address of the machine that runs it; empty: none does
 * @param hosts of all clusters
 * @param listening addresses of the spares that wait, and of the former nodes whose supervisor runs
 * @param objections by address: why a spare failed its last check
 * @param running the job that was wanted last, while it runs
 * @param ended how the job that was wanted last has ended; null: there is none, or it runs
 * @param sites of machines, by address
 */
public record HealingSight(
        long nowNanos,
        boolean pair,
        boolean busy,
        @Nullable Nodes nodes,
        String arbiter,
        List<ArbiterCandidate> hosts,
        Set<String> listening,
        Map<String, String> objections,
        HealingRule.@Nullable Job running,
        @Nullable Ended ended,
        Map<String, String> sites) {
    /** Whether the arbiter, or another node than the lost one, stands at the site of this address. */
    boolean besideVote(String address, String lost) {
        return nodes != null
                && sites.get(address) instanceof String site
                && Stream.concat(
                                Stream.of(arbiter, nodes.self().address()),
                                nodes.peers().stream().map(Peer::address))
                        .anyMatch(vote -> !vote.equals(lost) && site.equals(sites.get(vote)));
    }

    /**
     * Another node.
     *
     * @param name empty: it is not heard
     * @param heard its supervisor answers
     * @param serves its database is in the primary component
     */
    public record Peer(String name, String address, boolean heard, boolean serves) {}

    /**
     * This node and the other ones.
     *
     * @param peers as the supervisor is configured; one in a pair
     * @param members of this node's primary component, the arbiter included; 0: it is in none
     * @param arbiterSilent the arbiter's port takes no connection
     */
    public record Nodes(Roster.Node self, List<Peer> peers, int members, boolean arbiterSilent) {
        public Nodes {
            peers = List.copyOf(peers);
        }

        boolean supervisorAt(String address) {
            return self.address().equals(address)
                    || peer(address).filter(Peer::heard).isPresent();
        }

        Optional<Peer> peer(String address) {
            return peers.stream().filter(peer -> peer.address().equals(address)).findFirst();
        }

        /** The members when nothing is missing: every node and the arbiter. */
        int allVotes() {
            return peers.size() + 2;
        }

        /** Whether the supervisor is configured with exactly these nodes. */
        boolean has(List<Roster.Node> nodes) {
            return nodes.size() == peers.size() + 1
                    && nodes.stream()
                            .allMatch(node -> node.address().equals(self.address())
                                    || peer(node.address()).isPresent());
        }
    }

    /**
     * The end of a job.
     *
     * @param problem why it failed; empty: it did not
     * @param name of a dismissed node as a spare
     * @param code of that spare, sealed
     */
    public record Ended(HealingRule.Job job, String problem, String name, String code) {}

    Optional<ArbiterCandidate> hostAt(String address) {
        return hosts.stream().filter(host -> host.address().equals(address)).findFirst();
    }
}
