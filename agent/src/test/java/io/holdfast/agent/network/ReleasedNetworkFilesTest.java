package io.holdfast.agent.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.holdfast.agent.testing.Releases;
import io.holdfast.protocol.agent.HostNetworkConfig;
import io.holdfast.protocol.agent.HostNetworkConfig.Role;
import io.holdfast.protocol.agent.HostNetworksConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReleasedNetworkFilesTest {
    static List<Path> hosts() throws IOException {
        return Releases.archives("host-networks.tar.gz");
    }

    @ParameterizedTest
    @MethodSource("hosts")
    void aHostThatAReleaseHasInstalledStillFollowsTheProfile(Path archive, @TempDir Path folder) throws Exception {
        HostNetworksConfig config = NetworkFiles.read(Releases.unpack(archive, folder), UnaryOperator.identity())
                .orElseThrow();

        assertThat(config.getGateway()).isEqualTo("10.77.1.254");
        assertThat(config.getNetworksList())
                .extracting(
                        HostNetworkConfig::getRole,
                        HostNetworkConfig::getAdaptersList,
                        HostNetworkConfig::getAddress,
                        HostNetworkConfig::getMtu)
                .containsExactly(
                        tuple(Role.MANAGEMENT, List.of("m0"), "10.77.1.12/24", 1500),
                        tuple(Role.STORAGE, List.of("s0"), "10.77.2.12/24", 1500),
                        tuple(Role.GUEST, List.of("b0"), "", 1500));
        // A change replaces files by their names, so one with another name would stay in force.
        assertThat(NetworkFiles.of(config, UnaryOperator.identity()).keySet())
                .containsExactlyElementsOf(Cards.names(folder));
    }
}
