package io.holdfast.core;

import static io.holdfast.core.World.host;
import static io.holdfast.core.World.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.Hello;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.PeerAnswer;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A second machine says Hello under a host's identity: a clone, a restored system disk, a copied certificate. */
class HostIdentityTest {
    private static final String ALARM = "ALARM_TWO_MACHINES/host1";

    private final World world = new World(4).withVms(4);
    private final List<VmId> residents = world.on(1);

    private static Hello hello(String machine) {
        return hello(machine, "10.77.1.99");
    }

    private static Hello hello(String machine, String address) {
        return new Hello("boot-of-the-spare", 1, "test", 1, 8, 32L << 30, "KVM", machine, address);
    }

    private void partition() {
        world.at(1).managementCut = true;
        world.at(1).bmcDead = true;
        world.run(20_000);
        assertThat(residents).isNotEmpty();
    }

    private void nothingHasEnded() {
        assertThat(world.on(1)).containsExactlyElementsOf(residents);
        for (int number = 1; number <= 4; number++) {
            assertThat(world.placement(number).run()).isEqualTo(1);
        }
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
    }

    @Test
    void secondMachineIsRefusedAndEndsNothingWhileTheFirstIsCutOff() {
        partition();
        for (int tries = 0; tries < 50; tries++) {
            assertThat(world.admitted(host(1), hello("spare"))).isFalse();
            world.run(400);
        }
        nothingHasEnded();
        assertThat(world.database.stored.alarms().get(ALARM).arguments())
                .as("what tells them apart")
                .containsExactly(
                        "host1",
                        "machine of host1",
                        "host1-boot1",
                        "10.77.1.11",
                        "spare",
                        "boot-of-the-spare",
                        "10.77.1.99");
    }

    @Test
    void secondMachineTakesNoConnectionFromAHostThatReports() {
        for (int tries = 0; tries < 50; tries++) {
            assertThat(world.admitted(host(1), hello("spare"))).isFalse();
            world.run(400);
        }
        nothingHasEnded();
        assertThat(world.state.health().get(host(1)).reporting()).isTrue();
        assertThat(world.database.stored.alarms()).containsKey(ALARM);
        world.run(62_000);
        assertThat(world.database.stored.alarms()).as("it has gone").doesNotContainKey(ALARM);
    }

    /** Two connections within the same moment: the door did not know yet. */
    @Test
    void whatASecondMachineReportsIsNotTheHostsWord() {
        partition();
        world.feed(new Event.HostConnected(world.now(), host(1), hello("spare")));
        FakeHost spare = new FakeHost(host(1), new java.util.HashMap<>());
        for (int reports = 0; reports < 40; reports++) {
            world.run(500);
            world.feed(new Event.HostReported(world.now(), host(1), spare.report(world.nanos)));
        }
        nothingHasEnded();
        assertThat(world.database.stored.alarms()).containsKey(ALARM);
        world.at(1).managementCut = false;
        world.at(1).connected = false; // The spare took its place.
        world.run(2000);
        assertThat(world.state.health().get(host(1)).reporting()).isTrue();
        nothingHasEnded();
    }

    /** Copied virtual machines, or boards without a number of their own. */
    @Test
    void secondMachineThatLooksTheSameEndsNothingWhileTheLeaseIsRenewed() {
        partition();
        for (int tries = 0; tries < 50; tries++) {
            assertThat(world.admitted(host(1), hello(world.at(1).machine))).isFalse();
            world.run(400);
        }
        nothingHasEnded();
        assertThat(world.database.stored.alarms()).containsKey(ALARM);
    }

    /** The agent of the real host is restarted: nobody renews the lease, and its VMs write. */
    private void nothingEndsWhileTheAgentIsAway(Hello second) {
        FakeHost first = world.at(1);
        first.bmcDead = true;
        first.agent = false;
        world.disconnect(1);
        refused(second, 8);
        first.agent = true;
        first.agentStart++;
        world.run(5000);
        nothingHasEnded();
        assertThat(world.state.health().get(host(1)).reporting()).isTrue();
    }

    private void refused(Hello second, int times) {
        for (int tries = 0; tries < times; tries++) {
            assertThat(world.admitted(host(1), second)).isFalse();
            world.run(400);
        }
    }

    @Test
    void secondMachineThatLooksTheSameEndsNothingWhileTheAgentIsAway() {
        nothingEndsWhileTheAgentIsAway(hello(world.at(1).machine));
    }

    @Test
    void secondMachineWithTheSameAddressEndsNothingEither() {
        Hello second = hello(world.at(1).machine, world.at(1).address);
        refused(second, 5);
        nothingEndsWhileTheAgentIsAway(second);
    }

    /** The host's agent has been older than the identity of machines so far. */
    @Test
    void secondMachineEndsNothingWhileTheFirstHasNotToldWhichItIs() {
        HostFacts facts = world.database.stored.facts().get(host(1)).withMachine("");
        world.at(1).agent = false;
        world.database.stored = world.database.stored.apply(new Change.PutHostFacts(facts));
        world.restartManager();
        world.run(1000);
        nothingEndsWhileTheAgentIsAway(hello("spare"));
    }

    @Test
    void managerThatHasJustStartedKnowsTheMachineOfAHostThatIsSilent() {
        partition();
        world.restartManager();
        assertThat(world.admitted(host(1), hello("spare"))).isFalse();
        world.run(2000);
        nothingHasEnded();
        assertThat(world.database.stored.alarms()).containsKey(ALARM);
    }

    @Test
    void replacementIsTheHostOnceItIsEnrolledAnewAndNothingIsPlacedThere() {
        partition();
        world.request(new Request.EnrolHost(host(1)));
        assertThat(world.admitted(host(1), hello("spare")))
                .as("VMs may be alive on the old one")
                .isFalse();
        world.at(1).powerOff();
        world.run(20_000);
        assertThat(residents).allMatch(vm -> world.runningOn(vm) != null);
        assertThat(world.admitted(host(1), hello("spare"))).isFalse();
        world.request(new Request.EnrolHost(host(1)));
        assertThat(world.admitted(host(1), hello("spare"))).isTrue();
        world.at(1).machine = "spare";
        world.at(1).managementCut = false;
        world.at(1).powerOn(world.nanos);
        world.run(5000);
        assertThat(world.state.health().get(host(1)).reporting()).isTrue();
        assertThat(world.state.facts().get(host(1)).machine()).isEqualTo("spare");
    }

    private Refusal whyNotReplaced() {
        return world.request(new Request.ReplaceHost(host(1))).message();
    }

    @Test
    void hardwareIsReplacedOnlyWhenTheFormerMachineShowsNoSignOfLife() {
        assertThat(whyNotReplaced()).isEqualTo(Refusal.REJECT_REPLACE_REPORTS);
        world.restartManager();
        assertThat(whyNotReplaced()).isEqualTo(Refusal.REJECT_REPLACE_UNKNOWN);
        world.run(2000);
        partition();
        assertThat(whyNotReplaced()).isEqualTo(Refusal.REJECT_REPLACE_RENEWS);
        world.at(1).powerOff();
        world.run(3000);
        assertThat(whyNotReplaced()).as("the lease has not expired").isEqualTo(Refusal.REJECT_REPLACE_RUNS);
        world.run(20_000);
        assertThat(world.admitted(host(1), hello("spare"))).isFalse();

        assertThat(world.request(new Request.ReplaceHost(host(1)))).isNull();

        assertThat(world.admitted(host(1), hello("spare"))).isTrue();
    }

    @Test
    void agentThatAnswersItsPeersIsNotReplacedButABareMachineAtItsAddressIsNoObstacle() {
        world.at(1).powerOff();
        world.run(20_000);
        peersFind(PeerAnswer.AGENT_ANSWERS);
        assertThat(whyNotReplaced()).isEqualTo(Refusal.REJECT_REPLACE_REPORTS);
        peersFind(PeerAnswer.REFUSED);
        assertThat(world.request(new Request.ReplaceHost(host(1)))).isNull();
    }

    private void peersFind(PeerAnswer answer) {
        world.lost = Command.ProbePeer.class::isInstance;
        world.run(6000);
        world.state
                .health()
                .get(host(1))
                .suspicion()
                .peers()
                .pending()
                .forEach((peer, operation) ->
                        world.feed(new Event.PeerProbed(world.now(), peer, host(1), operation, answer)));
    }

    @Test
    void rebootOfTheSameMachineIsNoSecondMachine() {
        world.at(1).bmcDead = true;
        world.at(1).powerOff();
        world.run(3000);
        world.at(1).powerOn(world.nanos);
        world.until(4000, () -> residents.stream().allMatch(vm -> world.runningOn(vm) != null));
        assertThat(world.database.stored.alarms()).doesNotContainKey(ALARM);
        assertThat(world.runningOn(vm(1))).isNotNull();
    }

    @Test
    void hostThatBootsAgainAndAgainIsNoSecondMachine() {
        world.at(1).bmcDead = true;
        for (int boots = 0; boots < 3; boots++) {
            world.at(1).reboot(world.nanos);
            world.until(4000, () -> world.state.health().get(host(1)).reporting() && world.at(1).connected);
            world.run(20_000);
            assertThat(world.database.stored.alarms()).doesNotContainKey(ALARM);
        }
    }
}
