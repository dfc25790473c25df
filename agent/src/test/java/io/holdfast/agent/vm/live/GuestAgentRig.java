package io.holdfast.agent.vm.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.GuestProgram;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.RescueAnswer;
import io.holdfast.protocol.agent.RescueGuest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The real guest agent for each test, and the steps of a rescue through it. */
abstract class GuestAgentRig {
    @TempDir
    Path folder;

    RealGuestAgent guest;

    @BeforeEach
    void startAgent() throws IOException {
        guest = new RealGuestAgent(folder);
    }

    @AfterEach
    void stopAgent() throws IOException {
        guest.close();
    }

    CommandResult ask(RescueGuest.Builder step) {
        return new GuestRescue(GuestProbesTest.running(), guest.hypervisor())
                .carryOut(Command.newBuilder()
                        .setRescueGuest(step.setVmId("vm").setRun(7))
                        .build());
    }

    RescueAnswer done(RescueGuest.Builder step) {
        CommandResult result = ask(step);
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
        return result.getRescue();
    }

    RescueAnswer run(GuestProgram.Builder program) {
        long process = done(RescueGuest.newBuilder().setStart(program)).getProcess();
        return await().atMost(Duration.ofSeconds(patienceSeconds()))
                .until(() -> done(RescueGuest.newBuilder().setProcess(process)), RescueAnswer::getExited);
    }

    /** For a program to end. */
    int patienceSeconds() {
        return 30;
    }
}
