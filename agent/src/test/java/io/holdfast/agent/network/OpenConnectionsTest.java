package io.holdfast.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.DiskDirectory;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.protocol.agent.FilterRule;
import io.holdfast.protocol.agent.PortGroupConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules change under open connections, in a real Open vSwitch. */
class OpenConnectionsTest {
    private static final Path RESOURCES = Path.of("src/test/resources").toAbsolutePath();
    private static final String VM = "11111111-1111-4111-8abc-0123456789ab";

    @TempDir(factory = DiskDirectory.class)
    Path directory;

    @Test
    void newRulesEndTheConnectionsThatTheyDenyAndNoOthers() throws Exception {
        try (TestHost host = new TestHost(directory.resolve("host"), 1)) {
            String script = RESOURCES.resolve("switch.sh").toString();
            host.run("bash", script, "start");
            host.run("bash", script, "guest", "web", "3", "tor", VM);
            String before = flows(host, "before", rule(true, false, "", 9, 9));
            String after = flows(
                    host,
                    "after",
                    rule(true, true, "10.98.0.0/24", 80, 81),
                    rule(true, true, "10.98.0.9", 82, 82),
                    rule(true, true, "fd00::/64", 82, 82),
                    FilterRule.newBuilder().setProtocol("icmp").build(),
                    FilterRule.newBuilder().setInbound(true).setProtocol("any").build(),
                    rule(false, false, "10.98.0.2", 84, 87));

            String passed = host.run(
                    "python3",
                    RESOURCES.resolve("connections.py").toString(),
                    before,
                    after,
                    "far:web:81",
                    "far:web:82",
                    "web:far:83",
                    "web:far:85");

            assertThat(passed.lines())
                    .containsExactly(
                            "far:web:81 reply request", "far:web:82", "web:far:83 reply request", "web:far:85");
        }
    }

    private static FilterRule rule(boolean inbound, boolean allow, String remote, int firstPort, int lastPort) {
        return FilterRule.newBuilder()
                .setInbound(inbound)
                .setAllow(allow)
                .setProtocol("udp")
                .setRemote(remote)
                .setFirstPort(firstPort)
                .setLastPort(lastPort)
                .build();
    }

    private String flows(TestHost host, String name, FilterRule... rules) throws IOException, InterruptedException {
        PortGroupConfig group = PortGroupConfig.newBuilder()
                .setAntiSpoofing(true)
                .addAllRules(List.of(rules))
                .build();
        PortFilter.Guest guest = new PortFilter.Guest(port(host, "web"), "52:54:00:00:00:03", VM, 1, null);
        return Files.writeString(directory.resolve(name), PortFilter.flows(group, port(host, "far"), List.of(guest)))
                .toString();
    }

    private static String port(TestHost host, String name) throws IOException, InterruptedException {
        return host.run("ovs-vsctl", "get", "Interface", name, "ofport").strip();
    }
}
