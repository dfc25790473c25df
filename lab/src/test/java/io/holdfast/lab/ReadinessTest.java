package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.Waiting;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** "Is everything protected?" on real hosts: green where it is, and the right line turns where something fails. */
@ExtendWith(SharedLab.class)
final class ReadinessTest {

    /** BMCs are asked every 30 s. */
    private static final long BMC_SEEN_LIMIT_MILLIS = 60_000;

    private static final long SILENCE_SEEN_LIMIT_MILLIS = 20_000;

    private static JsonNode readiness() {
        return SharedLab.lab().client().get("/readiness");
    }

    /** State of the line about this part of a host; empty: there is none. */
    private static String state(String host, String topic) {
        for (JsonNode check : readiness().path("checks")) {
            if (check.path("host").path("name").asText("").equals(host)
                    && check.path("topic").asText().equals(topic)) {
                return check.path("state").asText();
            }
        }
        return "";
    }

    private static boolean vmsAreProtected() {
        JsonNode vms = readiness().path("vms");
        return vms.path("total").asInt() > 0
                && vms.path("protected").asInt() == vms.path("total").asInt();
    }

    private static void green() {
        for (LabHost host : SharedLab.lab().hosts()) {
            for (String topic :
                    List.of("agent", "bmc", "watchdog", "lease", "room", "clock", "certificate", "version")) {
                Waiting.until(
                        () -> state(host.name(), topic).equals("ok"),
                        500,
                        BMC_SEEN_LIMIT_MILLIS,
                        () -> host.name() + ": " + topic + " is not green in " + readiness());
            }
        }
        Waiting.until(
                ReadinessTest::vmsAreProtected,
                500,
                SILENCE_SEEN_LIMIT_MILLIS,
                () -> "not every VM is protected: " + readiness());
    }

    @Test
    void theRightLineTurnsWhenABmcDiesAndWhenAnAgentHangs() {
        green();
        LabHost host = SharedLab.busiest();

        SharedLab.lab().apply(SharedLab.call(Fault.BMC_DEAD, host));
        Waiting.until(
                () -> state(host.name(), "bmc").equals("warning"),
                500,
                BMC_SEEN_LIMIT_MILLIS,
                () -> "the dead BMC is not seen: " + readiness());
        assertThat(state(host.name(), "watchdog")).isEqualTo("ok");
        assertThat(vmsAreProtected()).as("the lease is a proof, too").isTrue();
        SharedLab.lab().apply(SharedLab.call(Fault.BMC_BACK, host));

        // Looked at while the agent hangs: the next test must find everything as it was.
        CompletableFuture<Void> seen = CompletableFuture.runAsync(() -> {
            Waiting.until(
                    () -> state(host.name(), "agent").equals("problem"),
                    100,
                    SILENCE_SEEN_LIMIT_MILLIS,
                    () -> "the hung agent is not seen: " + readiness());
            assertThat(vmsAreProtected()).isFalse();
        });
        Expect.nothingStopped(SharedLab.after(SharedLab.call(Fault.AGENT_STOP, host)));
        seen.join();
    }
}
