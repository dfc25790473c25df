package io.holdfast.agent.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.state.StatusBoard;
import io.holdfast.agent.testing.Releases;
import io.holdfast.protocol.agent.AgentStatus;
import io.holdfast.protocol.agent.StoredSiteLeases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A guest that ran under the site lease of a release stays under it when its agent is upgraded. */
class ReleasedSiteLeaseTest {
    static List<Path> hosts() throws IOException {
        return Releases.archives("sender.tar.gz");
    }

    @ParameterizedTest
    @MethodSource("hosts")
    void theGuestStaysGuarded(Path archive, @TempDir Path folder) throws Exception {
        Path file = Releases.unpack(archive, folder).resolve("site-leases");
        StoredSiteLeases.Builder stored = StoredSiteLeases.parseFrom(Files.readAllBytes(file)).toBuilder();
        assertThat(stored.toString())
                .contains("standby_url", "witness_url", "key")
                .doesNotContainPattern("(?m)^ *\\d+[: ]");
        // The lab's addresses must not be dialled.
        stored.getOrdersBuilderList().forEach(order -> order.clearStandbyUrl().clearWitnessUrl());
        Files.write(file, stored.build().toByteArray());
        String vm = stored.getOrders(0).getVmIds(0);
        AgentStatus.Builder status = AgentStatus.newBuilder();
        List.of(vm, "other").forEach(id -> status.addRunsBuilder().setVmId(id).setRun(1));
        SiteGuard guard = new SiteGuard(new KeeperView(new StatusBoard(folder, "host", "boot"), () -> 1), () -> {});

        guard.load(folder);
        guard.addTo(status);

        assertThat(status.getSiteLeaseUntilNanosMap()).containsOnlyKeys(vm);
    }
}
