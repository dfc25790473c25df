package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Rare meetings of faults in which no guest may be ended. Each is the shrunk schedule of a random history. */
class SparedGuestsTest {
    @Test
    void agentThatHangsAtTheHandOverIsWaitedFor() {
        harmless(1002158, "841638/operator-maintenance@201851+48642:0.1," + "agent-stopped@204872+22891:0.0");
    }

    @Test
    void parkedGuestsAreKeptWhileTheLeaderReachesHardlyAnyHost() {
        harmless(
                1008999,
                "792368/manager-stops-before-commit@84427+20166:1.1,"
                        + "host-cloned@96734+75765:2.1,"
                        + "both-switches-down@330429+31760:0.1,"
                        + "host-unseen@332434+55673:2.0,"
                        + "management-cut@352358+44355:1.0");
    }

    @Test
    void hostIsNotAloneWithoutStorageWhileTheOthersPauseBetweenTheirReports() {
        harmless(1008509, "824516/storage-silent@604998+43008:1.0," + "storage-slow@606773+58492:0.0");
    }

    @Test
    void hostIsNotAloneWithoutStorageWhileTheSwitchBringsItsPortsUp() {
        harmless(
                1002414,
                "798730/storage-unplugged@84186+17695:1.0,"
                        + "vm-killed@101199+0:0.1,"
                        + "management-cut@488788+47399:2.0,"
                        + "storage-switch-down@489415+3890:0.0");
    }

    @Test
    void fewLateReportsOfAHostWithoutUplinkStopNoGuest() {
        harmless(
                1013368,
                "654680/manager-stops-after-commit@72118+14013:0.1,"
                        + "management-slow@96926+54635:0.1,"
                        + "operator-stops@99411+37485:2.1,"
                        + "vm-killed@104028+0:3.0,"
                        + "business-cut@306662+48263:0.0");
    }

    private static void harmless(long seed, String schedule) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        int code = Main.run(
                new String[] {"--seeds", "1", "--from", Long.toString(seed), "--schedule", schedule}, out, out);
        assertThat(code).as(() -> said.toString(StandardCharsets.UTF_8)).isZero();
    }
}
