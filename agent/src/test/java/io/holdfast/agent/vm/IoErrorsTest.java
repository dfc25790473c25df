package io.holdfast.agent.vm;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.vm.Hypervisor.GuestState;
import io.holdfast.agent.vm.Hypervisor.Pause;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.protocol.agent.EndCause;
import java.lang.reflect.Proxy;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a guest that a disk's error has stopped is let run again, and when it is not. */
class IoErrorsTest {
    private static final long S = 1_000_000_000L;

    private final LocalRuns localRuns = new LocalRuns();
    private Pause pause = Pause.IO_ERROR;
    private boolean held = true;
    private int resumed;

    /** Only these two are asked. */
    private final Hypervisor hypervisor = (Hypervisor) Proxy.newProxyInstance(
            Hypervisor.class.getClassLoader(), new Class<?>[] {Hypervisor.class}, (proxy, method, arguments) -> {
                switch (method.getName()) {
                    case "pause" -> {
                        return pause;
                    }
                    case "resume" -> {
                        resumed++;
                        pause = Pause.NOT;
                        return null;
                    }
                    default -> throw new AssertionError(method);
                }
            });

    private final IoErrors errors =
            new IoErrors(localRuns, hypervisor, datastore -> held, _ -> false, Runnable::run, () -> {});

    @BeforeEach
    void aGuestIsStopped() {
        LocalRun running = LocalRun.starting("vm1", 7, "vm1", Set.of("san")).in(Phase.RUNNING);
        localRuns.add(running);
        errors.happened(running);
        localRuns.change("vm1", 7, r -> Inventory.moved(r, GuestState.IO_ERROR, ""));
    }

    private Phase phase() {
        return localRuns.find("vm1").orElseThrow().phase();
    }

    @Test
    void isLetRunWhileTheLeaseIsHeldAndCountsAsRunningOnlyWhenItHasRunForAWhile() {
        assertThat(phase()).isEqualTo(Phase.PAUSED);
        errors.round(0);
        assertThat(resumed).isEqualTo(1);
        errors.round(S);
        assertThat(phase()).as("it may fail again at once").isEqualTo(Phase.PAUSED);
        pause = Pause.IO_ERROR;
        errors.round(2 * S);
        errors.round(3 * S);
        assertThat(errors.concern("vm1", 7)).isTrue();
        errors.round(4 * S);
        assertThat(resumed).isEqualTo(2);
        assertThat(phase()).isEqualTo(Phase.RUNNING);
        assertThat(errors.concern("vm1", 7)).isFalse();
    }

    @Test
    void isNeverLetRunWithoutTheLeaseNorWhenItIsBeingKilled() {
        held = false;
        errors.round(0);
        errors.round(S);
        assertThat(resumed).isZero();
        held = true;
        localRuns.change("vm1", 7, r -> r.ending(EndCause.END_CAUSE_SELF_FENCED, ""));
        errors.round(2 * S);
        assertThat(resumed).isZero();
        assertThat(errors.concern("vm1", 7)).isFalse();
    }

    @Test
    void whomAPersonHasPausedStaysPaused() {
        pause = Pause.WISHED;
        errors.round(0);
        assertThat(resumed).isZero();
        assertThat(phase()).isEqualTo(Phase.PAUSED);
        assertThat(errors.concern("vm1", 7)).isFalse();
    }
}
