package io.holdfast.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.Change;
import io.holdfast.core.Event;
import io.holdfast.core.Now;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.StoredState;
import io.holdfast.core.decision.Core;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Failover;
import io.holdfast.core.recovery.FailoverId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecorderTest {
    private static final HostId HOST = new HostId("host1");

    private static Now second(int number) {
        return new Now(number * 1_000_000_000L, number * 1000L);
    }

    /** The host is suspect for 20 s, and then a failover is recorded. */
    private static int secondsRecorded(List<Change> runs) {
        Host host = new Host(HOST, "host1", "192.0.2.1", 0, 0, null, 0, List.of(), List.of(), AdminState.ENABLED);
        State state = State.restore(StoredState.empty(Cluster.of(new ClusterId("c1"), "east"))
                .apply(new Change.PutHost(host))
                .apply(runs));
        state = Core.step(state, new Event.HostDisconnected(second(1), HOST)).state();
        assertThat(state.working.suspects()).containsExactly(HOST);
        List<Recording> finished = new ArrayList<>();
        Recorder recorder = new Recorder(finished::add);
        Change failover = new Change.PutFailover(new Failover(
                new FailoverId("f1"), List.of(HOST), Verdict.DEAD, 1, 1, 1, List.of(), List.of(), List.of()));
        for (int at = 1; at <= 20; at++) {
            Step step = new Step(state, at < 20 ? List.of() : List.of(failover), List.of(), null);
            recorder.stepped(state, new Event.Tick(second(at)), step);
        }
        return finished.getFirst().steps().size();
    }

    @Test
    void theWholeSuspicionOfAHostWithARunIsKept() {
        Placement run = Placement.of(new VmId("vm1"), 1, HOST, "boot", List.of(), List.of());
        assertThat(secondsRecorded(List.of(new Change.PutPlacement(run)))).isEqualTo(20);
    }

    @Test
    void anEmptyHostThatIsAwayKeepsNoMoreThanACalmCluster() {
        assertThat(secondsRecorded(List.of())).isEqualTo(3);
    }
}
