package io.holdfast.agent.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.protocol.agent.SiteLink;
import io.holdfast.protocol.replica.FromReplica;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteLineTest {
    @Test
    void eachEndTakesOnlyThePinnedCertificate(@TempDir Path folder) throws Exception {
        TestAuthority keys = new TestAuthority(folder, "127.0.0.1", "site");
        keys.issueAgent("other");
        List<SiteLink> links = List.of(keys.link("manager", "agent"));
        ReplicaPort.Service greeting = (line, link) -> line.send(
                FromReplica.newBuilder().setRefusal("hello " + link.getPeer()).build());
        try (ReplicaPort port = new ReplicaPort("127.0.0.1:0", () -> links, greeting)) {
            assertThatThrownBy(() -> call(port, keys.link("agent", "manager"))).hasMessageEndingWith("hello agent");
            assertThatThrownBy(() -> call(port, keys.link("agent", "other"))).hasMessageContaining("wrong certificate");
            assertThatThrownBy(() -> call(port, keys.link("other", "manager"))).hasMessageContaining("no connection");
        }
    }

    private static void call(ReplicaPort port, SiteLink link) throws IOException {
        try (SiteLine line = SiteLine.unconnected()) {
            line.dial("127.0.0.1:" + port.port(), link);
            line.reply();
        }
    }

    @Test
    void aReceiverFindsItsAddressInTheSubnet() throws IOException {
        assertThat(ReplicaPort.addressIn("127.0.0.0/31")).isEqualTo("127.0.0.1");
        assertThatThrownBy(() -> ReplicaPort.addressIn("127.0.0.2/31")).hasMessageContaining("no address");
    }

    @Test
    void idleTimeEarnsNoBurstAboveTheLimit() {
        Bandwidth bandwidth = new Bandwidth();
        bandwidth.limit(1000);
        for (long nanos : new long[] {0, 3_600_000_000_000L}) {
            assertThat(bandwidth.waitMillis(1000, nanos)).isZero();
            assertThat(bandwidth.waitMillis(1000, nanos)).isEqualTo(950);
            assertThat(bandwidth.waitMillis(1000, nanos)).isEqualTo(1950);
        }
    }

    @Test
    void aFailureWithoutAMessageIsToldInWords() {
        assertThat(Problem.of(new NoRouteToHostException())).isEqualTo("no route to host");
    }
}
