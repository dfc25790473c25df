package io.holdfast.agent.vm;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.vm.Hypervisor.GuestState;
import io.holdfast.agent.vm.Hypervisor.Pause;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.agent.vm.LocalRun.Transfer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which guests that stand still are ended. */
class HaltedGuestsTest {
    private static final long S = 1_000_000_000L;
    private static final String START = "2026-01-05 10:00:00.000+0000: starting up libvirt version: 9.0.0\n";

    private final LocalRuns runs = new LocalRuns();
    private final LocalRun run =
            LocalRun.starting("vm", 7, "web", Set.of()).process(42, 1).in(Phase.PAUSED);
    private final List<String> ends = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();
    private Pause pause = Pause.OTHER;
    private String status = "internal-error";
    private boolean excused;
    private long nanos;
    private Path log;
    private HaltedGuests halted;

    private final Hypervisor hypervisor = (Hypervisor) Proxy.newProxyInstance(
            Hypervisor.class.getClassLoader(),
            new Class<?>[] {Hypervisor.class},
            (_, method, arguments) -> switch (method.getName()) {
                case "pause" -> pause;
                case "reset" -> asked.add("reset");
                case "monitor" -> {
                    asked.add((String) arguments[1]);
                    yield "{\"return\":{\"status\":\"" + status + "\",\"singlestep\":false,\"running\":false}}";
                }
                default -> throw new AssertionError(method);
            });

    @BeforeEach
    void aGuestStandsStill(@TempDir Path folder) {
        runs.add(run);
        log = folder.resolve("web-" + run.uuid() + ".log");
        halted = new HaltedGuests(
                runs,
                hypervisor,
                _ -> excused,
                (_, cause, why) -> ends.add(cause + " " + why),
                Runnable::run,
                new QemuLog(folder),
                () -> nanos);
    }

    private void told() {
        halted.guest(run.uuid(), GuestState.PAUSED);
    }

    @Test
    void guestThatKvmGaveUpEndsAsCrashedWithTheLineOfItsOwnRun() throws IOException {
        Files.writeString(
                log,
                "x".repeat(1 << 20) + START + "KVM: entry failed, hardware error 0x7\n" + START
                        + "KVM internal error. Suberror: 1\nemulation failure\nEAX=0000b800\n");
        told();
        assertThat(ends).containsExactly("END_CAUSE_CRASHED halted: KVM internal error. Suberror: 1");
    }

    @Test
    void itEndsWithoutALogToo() {
        told();
        assertThat(ends).singleElement().asString().startsWith("END_CAUSE_CRASHED halted: KVM internal error");
    }

    @Test
    void guestThatPanickedWhileLibvirtdWasAwayEndsAsCrashed() {
        status = "guest-panicked";
        halted.guest(run.uuid(), GuestState.OTHER);
        assertThat(ends).containsExactly("END_CAUSE_CRASHED halted: the guest has panicked");
    }

    @Test
    void noOtherPauseEndsAGuest() {
        for (String other : List.of("paused", "debug", "suspended", "io-error", "prelaunch", "save-vm", "running")) {
            status = other;
            told();
            nanos += 100 * S;
            told();
        }
        assertThat(ends).isEmpty();
    }

    @Test
    void onlyASleepingGuestIsWokenAndNotWhileItIsParked() {
        status = "paused";
        told();
        status = "suspended";
        excused = true;
        told();
        assertThat(asked).noneMatch(command -> command.contains("system_wakeup"));
        excused = false;
        told();
        assertThat(asked.getLast()).contains("system_wakeup");
    }

    @Test
    void qemuIsNotAskedWhereTheQuestionWouldHangOrTheReasonIsKnown() {
        pause = Pause.WISHED;
        told();
        pause = Pause.OTHER;
        excused = true;
        told();
        excused = false;
        runs.change("vm", 7, r -> r.moving(Transfer.OUTGOING));
        told();
        runs.change("vm", 7, r -> r.moving(Transfer.NONE).in(Phase.STARTING).commandedAt(5));
        told();
        assertThat(asked).isEmpty();

        runs.change("vm", 7, r -> r.commandedAt(0));
        told();
        assertThat(ends).as("a former agent has started it").hasSize(1);
    }

    @Test
    void guestThatIsOffEndsAsShutDownOnlyWhenLibvirtLeavesItSo() {
        status = "shutdown";
        told();
        nanos += 40 * S;
        halted.guest(run.uuid(), GuestState.RUNNING);
        told();
        nanos += 29 * S;
        told();
        assertThat(ends).as("it has rebooted in between").isEmpty();
        nanos += S;
        told();
        assertThat(ends).containsExactly("END_CAUSE_GUEST_SHUTDOWN shut down inside the guest");
    }

    @Test
    void resetLetsAGuestRunUnlessItIsPausedForAReason() throws Hypervisor.Failure {
        for (Pause known : List.of(Pause.NOT, Pause.WISHED, Pause.IO_ERROR, Pause.MIGRATION)) {
            pause = known;
            HaltedGuests.reset(hypervisor, run);
        }
        assertThat(asked).containsOnly("reset");

        pause = Pause.OTHER;
        HaltedGuests.reset(hypervisor, run);
        assertThat(asked).endsWith("reset", "{\"execute\":\"cont\"}");
    }
}
