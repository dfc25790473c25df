package io.holdfast.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.Peer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PeerWatchTest {
    @Test
    void aPeerIsSilentWhileAnotherHostAnswersAtItsAddress() throws IOException {
        try (PeerProbe c = listen("c");
                PeerProbe a = listen("a")) {
            List<Peer> peers = new ArrayList<>(List.of(peer("a", c), peer("aa", a), peer("c", c)));
            AtomicLong nanos = new AtomicLong();
            PeerWatch watch = new PeerWatch("b", () -> peers, nanos::get);

            watch.look();
            nanos.set(12_000_000_000L);
            watch.look();
            assertThat(said(watch)).containsExactly("c 0", "a 12000");

            peers.set(0, peer("a", a));
            watch.look();
            assertThat(said(watch)).containsExactly("c 0", "a 0");
        }
    }

    private static List<String> said(PeerWatch watch) {
        return watch.reaches().stream()
                .map(reach -> reach.getHostId() + " " + reach.getSilentMillis())
                .toList();
    }

    private static PeerProbe listen(String host) throws IOException {
        PeerProbe probe = new PeerProbe("127.0.0.1:0", host, "boot");
        Thread.ofPlatform().daemon().start(probe);
        return probe;
    }

    private static Peer peer(String host, PeerProbe at) {
        return Peer.newBuilder()
                .setHostId(host)
                .setAddress("127.0.0.1:" + at.port())
                .build();
    }
}
