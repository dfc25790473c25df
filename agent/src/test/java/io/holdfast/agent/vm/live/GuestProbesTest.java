package io.holdfast.agent.vm.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ProbeGuest;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GuestProbesTest {
    private final List<String> begun = new ArrayList<>();
    private String status = "{\"return\":{\"exited\":false}}";
    private final GuestProbes probes = new GuestProbes(running(), (Hypervisor) Proxy.newProxyInstance(
            Hypervisor.class.getClassLoader(),
            new Class<?>[] {Hypervisor.class},
            (proxy, method, arguments) -> arguments.length == 1 ? "<domain/>" : answer((String) arguments[1])));

    static LocalRuns running() {
        LocalRuns runs = new LocalRuns();
        runs.add(new LocalRun(
                "vm",
                7,
                "vm",
                "uuid",
                Set.of(),
                LocalRun.Phase.RUNNING,
                1,
                1,
                EndCause.END_CAUSE_NONE,
                "",
                0,
                false,
                LocalRun.Transfer.NONE,
                false,
                List.of()));
        return runs;
    }

    private String answer(String question) {
        if (question.contains("guest-exec-status")) {
            return status;
        }
        if (question.contains("guest-exec")) {
            begun.add(question);
            return "{\"return\":{\"pid\":42}}";
        }
        return """
                {"return":[{"name":"eth0","ip-addresses":[{"ip-address":"127.0.0.2","prefix":8}]}]}""";
    }

    private CommandResult probe(ProbeGuest.Builder probe) {
        return probes.carryOut(Command.newBuilder()
                .setProbeGuest(probe.setVmId("vm").setTimeoutMillis(100))
                .build());
    }

    @Test
    void aCommandThatHangsIsNotBegunAgainUntilItHasEnded() {
        ProbeGuest.Builder command =
                ProbeGuest.newBuilder().setRun(7).addCommand("check").addCommand("a \"b\"");
        assertThat(probe(command).getOutcome()).isEqualTo(Outcome.FAILED);
        assertThat(probe(command).getMessage()).contains("still runs");
        assertThat(begun).singleElement().asString().contains("a \\u0022b\\u0022");

        status = "{\"return\":{\"exitcode\":3,\"exited\":true}}";
        assertThat(probe(command).getMessage()).endsWith("with 3");
        status = status.replace("3", "0");
        assertThat(probe(command).getOutcome()).isEqualTo(Outcome.DONE);
    }

    @Test
    void anotherRunIsNotAsked() {
        assertThat(probe(ProbeGuest.newBuilder().setRun(6).addCommand("check")).getOutcome())
                .isEqualTo(Outcome.REFUSED);
        assertThat(begun).isEmpty();
    }

    @Test
    void aGuestCannotPointTheProbeAtItsHost() throws Exception {
        try (ServerSocket hostsOwn = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.2"))) {
            ProbeGuest.Builder port = ProbeGuest.newBuilder().setRun(7).setPort(hostsOwn.getLocalPort());

            assertThat(probe(port).getOutcome()).isEqualTo(Outcome.REFUSED);
        }
    }
}
