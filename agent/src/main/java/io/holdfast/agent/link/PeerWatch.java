package io.holdfast.agent.link;

import io.holdfast.protocol.agent.Peer;
import io.holdfast.protocol.agent.PeerReach;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tries the stored addresses of a few peers. An agent dials its managers by itself, so a host with a wrong address
 * looks well until a live move or a probe needs it.
 */
public final class PeerWatch implements Runnable {
    private static final long PERIOD_MILLIS = 3000;
    private static final int TIMEOUT_MILLIS = 1500;

    /** Each host tries the next ones by id, so each is tried by as many. */
    private static final int PEERS = 2;

    private final String hostId;
    private final Supplier<List<Peer>> peers;
    private final LongSupplier nanos;
    private final Map<Peer, Long> silentSince = new HashMap<>();
    private volatile List<PeerReach> reaches = List.of();

    public PeerWatch(String hostId, Supplier<List<Peer>> peers, LongSupplier nanos) {
        this.hostId = hostId;
        this.peers = peers;
        this.nanos = nanos;
    }

    /** As last tried. */
    public List<PeerReach> reaches() {
        return reaches;
    }

    @Override
    public void run() {
        try {
            while (true) {
                look();
                Thread.sleep(PERIOD_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void look() {
        List<Peer> next = peers.get().stream()
                .filter(peer -> !peer.getAddress().isEmpty())
                .sorted(Comparator.comparing((Peer peer) -> peer.getHostId().compareTo(hostId) < 0)
                        .thenComparing(Peer::getHostId))
                .limit(PEERS)
                .toList();
        silentSince.keySet().retainAll(next);
        List<PeerReach> all = new ArrayList<>();
        for (Peer peer : next) {
            long now = nanos.getAsLong();
            PeerReach.Builder reach =
                    PeerReach.newBuilder().setHostId(peer.getHostId()).setAddress(peer.getAddress());
            if (PeerProbe.reaches(peer.getHostId(), peer.getAddress(), TIMEOUT_MILLIS)) {
                silentSince.remove(peer);
            } else {
                reach.setSilentMillis((now - silentSince.computeIfAbsent(peer, _ -> now)) / 1_000_000);
            }
            all.add(reach.build());
        }
        reaches = List.copyOf(all);
    }
}
