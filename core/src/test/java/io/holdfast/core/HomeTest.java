package io.holdfast.core;

import static io.holdfast.core.PlanSite.PLAN;
import static io.holdfast.core.PlanSite.VM;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.network.Networking;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.core.volumes.Definitions;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A guest runs only at the home of its plan. */
class HomeTest {
    private final PlanSite site = PlanSite.primary();
    private final World world = site.world;

    private SiteRequest giveAway(long run) {
        return new SiteRequest.GiveAway(PLAN, 1, Map.of(VM, new SiteRequest.Sent(run, "last")));
    }

    private void stopToLeave() {
        site.done(new SiteRequest.SetLeaving(PLAN, 1, true));
        site.done(new Request.StopVm(VM, true, 0));
        site.untilOff();
    }

    private void peerHasTakenOver() {
        site.done(new SiteRequest.HeardOfHome(PLAN, 2, true, 0));
    }

    private void cutOff(boolean cut) {
        world.hosts.values().forEach(host -> host.managementCut = host.storageCut = cut);
    }

    @Test
    void aHomeIsGivenAwayOnlyWithTheLastWritesOfSilentGuests() {
        assertThat(site.refusal(giveAway(1))).contains("PLAN_MOVED");
        site.done(new SiteRequest.SetLeaving(PLAN, 1, true));
        assertThat(site.refusal(giveAway(1))).contains("PLAN_VM_MAY_RUN");
        site.host().end(VM, EndCause.CRASHED);
        site.untilRuns();
        stopToLeave();
        assertThat(site.refusal(new Request.StartVm(VM))).contains("PLAN_LEAVES");
        assertThat(site.refusal(giveAway(1))).contains("PLAN_VM_UNSENT");

        site.done(giveAway(2));
        site.done(new SiteRequest.BeginReceiving(VM, site.disk(Replica.JOURNAL)));
        site.untilRuns();

        assertThat(PlanSite.work(world.sent(Command.StartVm.class).getLast()))
                .isEqualTo(new Replica.Work(2, "last", false, ""));
        assertThat(site.refusal(new SiteRequest.SetLeaving(PLAN, 1, false))).contains("PLAN_MOVED");
    }

    @Test
    void aWitnessedGuestGoesOnlyToAHostWithTheSiteLease() {
        site.done(new SiteRequest.SetWitnessed(PLAN, 1, true));
        var without = world.placement(1).host();
        Networking told = new Networking(List.of(), List.of(), "", List.of(), List.of(PLAN + "/1"), List.of());
        world.told = (host, report) -> host.equals(without) ? Told.networking(report, told) : report;
        world.run(1000);
        site.host().end(VM, EndCause.CRASHED);
        world.until(60_000, () -> world.placement(1).run() == 2);
        assertThat(world.placement(1).host()).isNotEqualTo(without);
    }

    @Test
    void aGuestThatIsOnlyLockedOutKeepsTheHome() {
        site.done(new SiteRequest.SetLeaving(PLAN, 1, true));
        world.storageLocksOut();
        FakeHost host = site.host();
        host.watchdogArmed = false;
        host.bmcDead = true;
        world.run(1000);
        host.managementCut = host.storageCut = true;
        world.until(60_000, () -> world.placement(1).run() == 2);
        stopToLeave();
        assertThat(site.refusal(giveAway(2))).contains("PLAN_VM_MAY_RUN");
        site.done(new SiteRequest.SetLeaving(PLAN, 1, false));
        assertThat(site.refusal(new SiteRequest.SetLeaving(PLAN, 1, true))).contains("PLAN_VM_MAY_RUN");
    }

    @Test
    void aHigherHomeEndsAMovingGuestEvenWhileHaIsFrozen() {
        world.copyMillis = 20_000;
        site.done(new Request.MoveVm(VM, World.host(site.host() == world.at(1) ? 2 : 1), true));
        world.run(1000);
        site.done(new Request.SetHaMode(HaMode.FREEZE));
        peerHasTakenOver();
        world.run(1000);
        assertThat(world.hosts.values()).allMatch(host -> host.running.isEmpty());
        assertThat(world.placement(1).live()).isFalse();
    }

    @Test
    void aHigherHomeReachesAGuestThroughTheMailbox() {
        site.host().managementCut = true;
        world.run(6000);
        peerHasTakenOver();
        site.untilOff();
        assertThat(world.sent(Command.PowerOff.class)).isEmpty();
    }

    @Test
    void theUnsentWritesBecomeASnapshotBeforeAnythingIsReceived() {
        SiteRequest receive = new SiteRequest.BeginReceiving(VM, site.disk(Replica.JOURNAL));
        SnapshotId unsent = new SnapshotId("s1");
        peerHasTakenOver();
        site.untilOff();
        site.done(new Request.AddSnapshot(unsent, VM, "unsent"));
        assertThat(site.refusal(receive)).contains("PLAN_VM_MAY_RUN");
        world.until(10_000, () -> world.state.snapshots().get(unsent).stage() == Snapshot.Stage.READY);
        site.done(receive);
        site.untilRuns();
        assertThat(site.guestStarts()).isEqualTo(1);
        assertThat(site.vm().part().base()).isEmpty();
    }

    private SnapshotId receivesOverASnapshot() {
        SnapshotId id = new SnapshotId("s1");
        site.done(new Request.AddSnapshot(id, VM, "old"));
        site.done(new Request.FinishSnapshot(id, false));
        peerHasTakenOver();
        site.untilOff();
        site.done(new SiteRequest.BeginReceiving(VM, site.disk(Replica.JOURNAL)));
        site.untilRuns();
        return id;
    }

    @Test
    void aReceiverMakesWayForTheDeletionOfASnapshot() {
        site.done(new Request.DeleteSnapshot(receivesOverASnapshot()));
        world.until(5000, () -> world.state.snapshots().isEmpty());
        site.untilRuns();
        assertThat(site.guestStarts()).isEqualTo(1);
    }

    @Test
    void aDeletionThatCannotBeginHoldsNoFailoverUp() {
        site.done(new Request.DeleteSnapshot(receivesOverASnapshot()));
        world.startFails = _ -> true;
        world.run(10_000);
        world.startFails = _ -> false;
        site.done(new SiteRequest.TakeHome(PLAN, 3, Home.Got.PERSON, "ann", Map.of(VM, "")));
        assertThat(site.until(Replica.Role.PRIMARY)).isLessThan(1500);
        assertThat(site.guestStarts()).isEqualTo(1);
    }

    @Test
    void afterAColdStartOnlyAWordThatWasAskedForSinceReleasesTheStarts() {
        site.powerCut(true);
        long first = site.home().hold();
        site.powerCut(false);
        site.done(new SiteRequest.HeardOfHome(PLAN, 1, false, first));
        world.restartManager();
        world.run(10_000);
        assertThat(site.runs()).isFalse();
        assertThat(world.state.alarms()).containsKey("ALARM_HOME_UNCONFIRMED/" + PLAN);

        site.done(new SiteRequest.HeardOfHome(PLAN, 1, false, site.home().hold()));
        site.untilRuns();
        assertThat(world.state.alarms()).doesNotContainKey("ALARM_HOME_UNCONFIRMED/" + PLAN);
    }

    @Test
    void aShortOutageHoldsNoWakeAndALongOneWaitsForAPerson() {
        cutOff(true);
        world.run(20_000);
        cutOff(false);
        site.untilRuns();

        cutOff(true);
        world.run(125_000);
        assertThat(site.refusal(new SiteRequest.ConfirmHome(PLAN))).contains("PLAN_SITE_DOWN");
        cutOff(false);
        world.run(20_000);
        assertThat(site.runs()).isFalse();
        site.done(new SiteRequest.ConfirmHome(PLAN));
        site.untilRuns();
        assertThat(world.firstRunsGoOn()).isTrue();
    }

    @Test
    void aNewManagerWakesNoParkedGuestAndEndsItAtAHigherHome() {
        world.stopManager();
        cutOff(true);
        world.run(10_000);
        cutOff(false);
        world.restartManager();
        world.run(10_000);
        peerHasTakenOver();
        site.untilOff();
        assertThat(world.sent(Command.WakeVm.class)).isEmpty();
    }

    @Test
    void anEmptyHostThatReturnsFirstDoesNotSpeakForTheSite() {
        world.stopManager();
        cutOff(true);
        world.run(10_000);
        cutOff(false);
        site.host().managementCut = site.host().storageCut = true;
        world.restartManager();
        world.run(40_000);
        assertThat(site.home().startsHeld()).isTrue();
        assertThat(site.guestStarts()).isEqualTo(1);
    }

    @Test
    void aHostThatDiesWithTheManagerHoldsNothing() {
        site.host().powerOff();
        world.restartManager();
        site.untilRuns();
        assertThat(site.home().startsHeld()).isFalse();
    }

    @Test
    void aDatabaseThatLacksOnlyTheHandOverStartsNothing() {
        stopToLeave();
        world.run(2000);
        StoredState backup = world.database.stored;
        site.done(giveAway(1));
        world.restoreBackup(backup);
        world.run(2000);
        site.done(new SiteRequest.SetLeaving(PLAN, 1, false));
        site.done(new Request.StartVm(VM));
        world.run(10_000);
        assertThat(site.runs()).isFalse();
    }

    @Test
    void anAdoptedReceiverTellsAnOldDatabaseThatTheHomeIsGone() {
        StoredState backup = world.database.stored;
        stopToLeave();
        site.done(giveAway(1));
        site.done(new SiteRequest.BeginReceiving(VM, site.disk(Replica.JOURNAL)));
        site.untilRuns();
        site.restore(backup);
        site.host().powerOff();
        site.untilRuns();
        assertThat(site.home().here()).isFalse();
        assertThat(site.guestStarts()).isEqualTo(1);
    }

    @Test
    void soDoTheDefinitionsOfAVmThatIsOff() {
        StoredState backup = world.database.stored;
        peerHasTakenOver();
        site.untilOff();
        Vm defined = site.vm();
        site.restore(backup);
        assertThat(site.home().startsHeld()).isTrue();
        site.done(new SiteRequest.Recall(defined, List.of()));
        assertThat(site.refusal(new SiteRequest.ConfirmHome(PLAN))).contains("PLAN_MOVED");
    }

    @Test
    void anImportedPrimaryStartsOnlyOnAPersonsWord() {
        World other = World.withDefaults(2, 0, new Datastore.Location.SharedPath("/srv"));
        assertThat(other.request(new Request.ImportVm(new Definitions.Machine(site.vm(), true, List.of(), null), 1)))
                .isNull();
        assertThat(String.valueOf(other.request(new Request.StartVm(VM)))).contains("OUTDATED_HOME");
        other.request(new Request.AcceptVm(VM));
        other.request(new Request.StartVm(VM));
        other.until(5000, () -> other.runningOn(VM) != null);
    }

    @Test
    void noOrdinaryRequestGivesOrTakesAPartInAPlan() {
        site.done(new Request.ChangeVm(site.vm().withReplica(null)));
        site.done(new Request.AddVm(World.machine(2).withReplica(site.vm().part())));
        assertThat(world.state.stored().replicated()).containsOnlyKeys(VM);
    }
}
