package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.lab.machines.BmcSimulator;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A real keeper writes to ipmi_sim, and ipmitool reads that over the management network. */
@ExtendWith(SharedLab.class)
class SignOfLifeTest {
    private static final long LIMIT_MILLIS = 25_000;

    private final Lab lab = SharedLab.lab();
    private final LabHost host = lab.hosts().getLast();

    private String timer() {
        String login = " -U " + BmcSimulator.USER + " -P " + BmcSimulator.PASSWORD;
        String address = lab.bmc(host).address();
        return Shell.run(("ipmitool -I lanplus -C 3 -H " + address + login + " raw 6 0x25").split(" "))
                .strip();
    }

    /** While the manager answers, it changes only every 10 s. */
    private void awaitValues(int count) {
        Set<String> seen = new HashSet<>();
        Waiting.until(() -> seen.add(timer()) && seen.size() == count, 100, LIMIT_MILLIS, () -> "only " + seen);
    }

    @Test
    void itCanBeSwitchedOffNeedsNoCableAndStopsInAHang() {
        awaitValues(2);
        host.signOfLife(false);
        Waiting.pause(600);
        assertThat(timer()).endsWith("84 00 00 00 00 00");
        host.signOfLife(true);
        awaitValues(2);

        host.pull(Network.values());
        awaitValues(8);
        host.hang();
        Waiting.pause(200);
        String last = timer();
        Waiting.pause(800);
        assertThat(timer()).isEqualTo(last).doesNotEndWith("00 00");
    }
}
