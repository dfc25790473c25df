package io.holdfast.agent.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ParkingTest covers a guest's write. */
class NeighboursTest {
    private static final int OWN_NETWORK = 0x40000000;
    /** So many neighbours need several answers. The kernel never gives the silent one up. */
    private static final String NETWORK = """
            ip link add near type veth peer name far
            ip address add 10.9.0.1/16 dev near
            ip address add fd00::1/64 dev near nodad
            echo 1000 | tee /proc/sys/net/ipv?/neigh/near/mcast_solicit
            ip link set near up
            ip link set far up
            for n in $(seq 1000); do
              echo neighbour add 10.9.$((n / 200 + 1)).$((n % 200)) lladdr 2:0:0:0:0:1 dev near
            done | ip -batch -
            """;

    @ParameterizedTest
    @ValueSource(strings = {"10.9.0.2", "fd00::2"})
    void onlyTheNeighbourThatDoesNotAnswerIsDropped(String silent) throws Exception {
        FutureTask<String> left = new FutureTask<>(() -> {
            // Only this thread, and what it starts, leaves the machine's network.
            LibC.syscall("unshare", SystemCall.UNSHARE, OWN_NETWORK, 0, 0, 0);
            shell(NETWORK);
            shell("echo >/dev/udp/" + silent + "/9");
            assertThat(shell("ip neighbour show nud incomplete")).contains(silent);

            Neighbours.dropWaitingPackets();

            return shell("ip neighbour");
        });
        Thread.ofPlatform().start(left);
        assertThat(left.get().lines().filter(line -> line.contains("INCOMPLETE")))
                .isEmpty();
        assertThat(left.get().lines().filter(line -> line.contains("PERMANENT")))
                .hasSize(1000);
    }

    private static String shell(String script) throws IOException {
        Program.Ended ended = Program.of("bash", "-ec", script).mergeErrors().run();
        assertThat(ended.failed()).as(ended.said()).isFalse();
        return ended.said();
    }
}
