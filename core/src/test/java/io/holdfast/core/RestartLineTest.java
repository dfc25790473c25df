package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.recovery.RestartLine;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Sentence;
import io.holdfast.core.text.Severity;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The history of a VM says in one line that HA has restarted it, why, and how long it was down. */
class RestartLineTest {
    private final World world = new World(3);

    private List<TimelineEntry> lines(Message message) {
        return world.database.timeline.stream()
                .filter(line -> line.message() == message)
                .toList();
    }

    @Test
    void aFailedHostLeavesOneWarningThatLeadsToTheFailover() {
        world.withVms(1);
        assertThat(lines(Message.VM_RESTARTED_BY_HA))
                .as("a start is no restart")
                .isEmpty();
        HostId host = world.placement(1).host();
        Objects.requireNonNull(world.hosts.get(host)).powerOff();
        world.until(30_000, () -> !lines(Message.VM_RESTARTED_BY_HA).isEmpty());
        world.run(5_000);

        assertThat(lines(Message.VM_RESTARTED_BY_HA)).singleElement().satisfies(line -> {
            assertThat(line.severity()).isEqualTo(Severity.WARNING);
            assertThat(line.vm()).isEqualTo(World.vm(1));
            assertThat(line.failover()).isEqualTo(world.database.failovers.firstKey());
            assertThat(line.message().english(line.arguments()))
                    .matches("vm1 was restarted by HA: " + host + " failed. Down for \\d s.");
        });
    }

    @Test
    void aCrashedProcessIsNamedAsTheCause() {
        world.withVms(1);
        HostId host = world.placement(1).host();
        Objects.requireNonNull(world.hosts.get(host)).end(World.vm(1), EndCause.CRASHED);
        world.until(30_000, () -> !lines(Message.VM_RESTARTED_BY_HA).isEmpty());

        TimelineEntry line = lines(Message.VM_RESTARTED_BY_HA).getFirst();
        assertThat(line.message().english(line.arguments())).contains("it crashed on " + host);
    }

    @Test
    void aLongOutageIsToldInMinutes() {
        assertThat(List.of(-5L, 50_200L, 3_600_000L))
                .map(millis -> Sentence.fill("{0}", List.of(RestartLine.duration(millis)), false))
                .containsExactly("1 s", "51 s", "60 min");
    }
}
