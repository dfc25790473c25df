package io.holdfast.agent.vm.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.protocol.agent.MemoryCopy;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CopyWatchTest {
    private final List<Object> pauses = new ArrayList<>();
    private long rest;

    private final Hypervisor hypervisor = (Hypervisor) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Hypervisor.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("allowPause")) {
                    return pauses.add(arguments[1]);
                }
                return Optional.of(
                        MemoryCopy.newBuilder().setRemainingBytes(rest).build());
            });
    private CopyWatch watch = new CopyWatch(hypervisor, "uuid", 3000);

    @Test
    void aLongFirstPassKeepsTheShortestPause() {
        pass(5000);
        assertThat(pauses).isEmpty();
    }

    @Test
    void thePauseOfABusyGuestGrowsStepByStepToItsLimit() {
        for (int pass = 0; pass < 100; pass++) {
            pass(3);
        }
        assertThat(pauses).containsExactly(200L, 400L, 800L, 1600L, 3000L);
    }

    @Test
    void aCopyThatGainsWithEachPassKeepsTheShortestPause() {
        for (long size = 5000; size > 10; size = size * 3 / 4) {
            pass(size);
        }
        assertThat(pauses).isEmpty();
    }

    @Test
    void withoutALimitThePauseDoesNotGrow() {
        watch = new CopyWatch(hypervisor, "uuid", 0);
        for (int pass = 0; pass < 100; pass++) {
            pass(3);
        }
        assertThat(pauses).isEmpty();
    }

    private void pass(long size) {
        for (rest = size; rest > 0; rest--) {
            watch.look();
        }
    }
}
