package io.holdfast.manager.view;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.NullNode;
import org.junit.jupiter.api.Test;

class EventHubTest {
    @Test
    void nothingIsWantedWithoutAStreamAndAClientThatMissedSomethingGetsASnapshot() throws InterruptedException {
        EventHub hub = new EventHub("one");
        hub.publish("alarm", NullNode.instance);
        assertThat(hub.wants()).isFalse();
        hub.publish("alarm", NullNode.instance);
        assertThat(requireNonNull(hub.open("one-1", () -> NullNode.instance).next(0))
                        .text())
                .contains("event: snapshot");
        assertThat(hub.wants()).isTrue();
    }
}
