package io.holdfast.agent.vm;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.rule.Heartbeat;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShutdownRequestsTest {
    private static final String BUTTON = "button";
    private static final String AGENT = "{\"execute\":\"guest-shutdown\"}";

    private final List<Object> heard = new ArrayList<>();
    private Heartbeat.Answer guestAgent = Heartbeat.Answer.ANSWERED;

    private final Hypervisor hypervisor = (Hypervisor) Proxy.newProxyInstance(
            Hypervisor.class.getClassLoader(), new Class<?>[] {Hypervisor.class}, (_, method, arguments) -> {
                if (method.getName().equals("shutdown")) {
                    heard.add(BUTTON);
                } else if (arguments.length == 1) {
                    return guestAgent;
                } else {
                    heard.add(arguments[1]);
                }
                return "";
            });

    private final ShutdownRequests requests = new ShutdownRequests(hypervisor, 1);

    @Test
    void pressesTheButtonAndAsksTheGuestAgent() throws Hypervisor.Failure {
        requests.send("guest");

        assertThat(heard).containsExactly(BUTTON, AGENT);
    }

    @Test
    void leavesNoOrderWithAGuestAgentThatHangs() throws Hypervisor.Failure {
        guestAgent = Heartbeat.Answer.SILENT;

        requests.send("guest");

        assertThat(heard).containsExactly(BUTTON);
    }

    @Test
    void asksAgainUntilAGuestThatBootsHearsIt() throws InterruptedException {
        guestAgent = Heartbeat.Answer.CANNOT_BE_ASKED;

        requests.repeat(
                "guest",
                30_000,
                () -> {
                    if (heard.size() == 2) {
                        guestAgent = Heartbeat.Answer.ANSWERED;
                    }
                    return !heard.contains(AGENT);
                },
                () -> false);

        assertThat(heard).containsExactly(BUTTON, BUTTON, BUTTON, AGENT);
    }

    @Test
    void doesNotAskAgainWhileQemuIsFrozen() throws InterruptedException {
        requests.repeat("guest", 50, () -> true, () -> true);

        assertThat(heard).containsExactly(BUTTON, AGENT);
    }
}
