package io.holdfast.agent.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.vm.LocalRun;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.Iscsi;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.Welcome;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LostRunsTest {
    private static final Welcome WELCOME = Welcome.newBuilder()
            .addDatastores(Datastore.newBuilder().setDatastoreId("luns").setIscsi(Iscsi.getDefaultInstance()))
            .addDatastores(Datastore.newBuilder().setDatastoreId("nfs").setSharedPath(SharedPath.getDefaultInstance()))
            .build();

    private static boolean stalled(boolean member, String datastore, long silentMillis) {
        LocalRun run = new LocalRun(
                "vm",
                1,
                "vm",
                "",
                Set.of(datastore),
                LocalRun.Phase.RUNNING,
                1,
                1,
                EndCause.END_CAUSE_NONE,
                "",
                0,
                false,
                LocalRun.Transfer.NONE,
                member,
                List.of());
        return LostRuns.stalled(
                run,
                WELCOME,
                _ -> LeaseStatus.newBuilder()
                        .setHeld(true)
                        .setStorageSilent(true)
                        .setAgeMillis(silentMillis));
    }

    @Test
    void aLongSilenceEndsOnlyAMemberWhoseWritesAKillDrops() {
        assertThat(stalled(true, "luns", 45_000)).isTrue();
        assertThat(stalled(true, "luns", 44_999)).isFalse();
        assertThat(stalled(false, "luns", 45_000)).isFalse();
        assertThat(stalled(true, "nfs", 45_000)).isFalse();
    }
}
