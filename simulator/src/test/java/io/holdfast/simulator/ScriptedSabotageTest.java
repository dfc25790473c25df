package io.holdfast.simulator;

import static io.holdfast.simulator.Cut.cut;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Broken rules that a test of the core must find, because no history has shown them. They only cost time, need faults
 * at exact instants, or concern what the simulator does not play.
 */
class ScriptedSabotageTest {
    private final CutCore whole = new CutCore();

    @TestFactory
    List<DynamicTest> isFound() {
        return List.of(
                // Grants.
                broken(
                        "grants beside an older agent",
                        "SecondLegTest.nobodyGetsGrantsWhileAnOlderAgentCouldNotProveTheirEnd",
                        cut("Grants.answer", "noOlderAgent", true)),
                broken(
                        "grants for a host that cannot end its runs",
                        "StorageLossTest.aHostThatCannotEndItsGuestsGetsNoMoreGrantsAndIsReset",
                        cut("Grants.withheld", "stuckThere", false)),
                broken(
                        "a reported renewal does not count",
                        "SecondLegTest.aReportedRenewalOutweighsAStandstillThatWasReadBefore",
                        cut("Grants.answer", "renews", false)),
                broken(
                        "no grace on a network file system",
                        "SecondLegTest.guestsThatCannotBeParkedOutlastHalfAMinuteWithoutStorageAndManager",
                        cut("Grants.answer", "unboundedWrites", false)),
                broken(
                        "a later generation ends a run that grants carry",
                        "SecondLegTest.aCopyThatTakesTheSilentSlotEndsNoRunThatGrantsCarry",
                        cut("IsolationProofs.endedBySlot", "mayWrite", false)),
                broken(
                        "a later generation silences a guest that grants carry",
                        "SecondLegTest.aCopyThatTakesTheSlotOfALockedOutHostProvesNoGuestSilent",
                        cut("IsolationProofs.silence", "mayWrite", false)),
                broken(
                        "a confirmation ignores grants",
                        "SecondLegTest.aPersonIsNotBelievedWhileAGrantMayCarryTheLease",
                        cut("HostRequests", "mayCarry", false)),
                broken(
                        "a replacement ignores grants",
                        "SecondLegTest.aHostIsNotReplacedWhileAGrantMayCarryTheLease",
                        cut("HostReplacement", "mayCarry", false)),
                broken(
                        "an adoption ignores grants",
                        "SecondLegTest.anAdoptionLeavesNoHostOutWhileAGrantMayCarryTheLease",
                        cut("Adoption", "mayCarry", false)),
                broken(
                        "a new boot is believed in spite of grants",
                        "SecondLegTest.aCopyIsNotTakenForTheHostThatGrantsCarry",
                        cut("HostIdentity", "mayLiveOnGrants", false)),
                broken(
                        "a slow watchdog does not lengthen the expiry",
                        "LeaseInForceTest.watchdogThatKeepsItsTimeLengthensTheExpiryOfItsHost",
                        cut("LeaseInForce.of", "watchdogTimeoutMillis", 0L)),
                // Sudden silence.
                broken(
                        "a hung host is given F",
                        "SecondLegTest.aHungHostIsSwitchedOffBeforeItsLeaseIsLost",
                        cut("HostVerdicts", "shown", false),
                        cut("PowerFencing", "shown", false)),
                broken(
                        "a long lease is hurried",
                        "SecondLegTest.aLongLeaseKeepsItsPatience",
                        cut("SuddenSilence.hurries", "lossMillis", 0L)),
                broken(
                        "a host with one leg is hurried",
                        "LockOutTest.powerCutThatTakesTheBmcAlongIsProvenByTheStorageLongBeforeTheLeaseExpires",
                        cut("SuddenSilence.applies", "given", true)),
                broken(
                        "witnesses need not renew",
                        "SecondLegTest.aHostIsNotHurriedWhileItsWitnessesCannotRenewEither",
                        cut("SuddenSilence.shown", "hasJustRenewed", true)),
                broken(
                        "an earlier answer to a peer is forgotten",
                        "SecondLegTest.aHostIsNotHurriedThatAPeerHasReachedInItsSilence",
                        cut("SuddenSilence.shown", "aliveNanos", 0L)),
                broken(
                        "the lease may have outlived the reports",
                        "SecondLegTest.aHostIsNotHurriedWhoseLeaseOutlivedItsReports",
                        cut("SuddenSilence.shown", "lastChangeNanos", 0L)),
                broken(
                        "a standstill of before the silence counts",
                        "SecondLegTest.aStandstillThatWasSeenUnderGrantsIsNoSignOfDeath",
                        cut("SuddenSilence", "readLateEnough", true)),
                // A lost datastore.
                broken(
                        "no guest leaves its host",
                        "StorageLossTest.aHostThatAloneIsSilentLosesItsGuestsAfterTheWait",
                        cut("StorageLoss.judge", "leave", null)),
                broken(
                        "a host without carrier is waited for",
                        "StorageLossTest.aHostWithoutCarrierLosesItsGuestsSoon",
                        cut("StorageLoss.judge", "cutOff", false)),
                broken(
                        "a third host holds guests up for ever",
                        "StorageLossTest.aThirdHostThatComesAndGoesHoldsGuestsUpForTenWaitsAlsoWhereTheLeaseHasNoAge",
                        cut("StorageLoss.judge", "waitedLongEnough", false)),
                broken(
                        "a full storage counts as lost",
                        "StorageLossTest.fullStorageEndsNoGuestEvenWhereOneHostStillRenews",
                        cut("StorageLoss.reported", "full", false)),
                broken(
                        "one lost command counts as a lost SAN",
                        "StorageLossTest.oneLostCommandOnASanEndsNoGuest",
                        cut("StorageLoss.judge", "mayHangAlone", false)),
                broken(
                        "guests are ended that no host can start",
                        "StorageLossTest.onlyAsManyGuestsAreEndedAsOtherHostsCanStart",
                        cut("RestartPlanning.takenElsewhere", "contains", true),
                        cut("RestartPlanning.takenElsewhere", "containsAll", true)),
                broken(
                        "a common outage counts as errors of each disk",
                        "StorageLossTest.storageThatIsAwayForEverybodyEndsNoGuestAndIsOneAlarm",
                        cut("IoErrors", "holdsUp", false)),
                broken(
                        "a guest that waits for its disks counts as hung",
                        "HeartbeatTest.guestThatWaitsForItsDisksIsNotReset",
                        cut("GuestHeartbeats", "heldUpWithin", false)),
                // Parked guests.
                broken(
                        "a host that waits for its storage is given up",
                        "ParkingTest.aHostThatStillWaitsForItsStorageIsWaitedFor",
                        cut("Homecoming.awaits", "waitsForItsStorage", false)),
                broken(
                        "a host that has just said Hello is given up",
                        "ParkingTest.aHostThatHasJustSaidHelloGetsTimeForItsReport",
                        cut("Homecoming.awaits", "millisSince", Long.MAX_VALUE)),
                broken(
                        "a lease without age is not lacking",
                        "ParkingTest.aHostWithParkedGuestsWaitsForItsStorageAlsoWhereTheLeaseHasNoAge",
                        cut("Homecoming.waitsForItsStorage", "anyMatch", false)),
                broken(
                        "only the return of a witness counts",
                        "ParkingTest.aHostThatCameBackAndHasGoneAgainBeginsTheWaitAnew",
                        cut("Homecoming.awaits", "returnedNanos", 0L)),
                broken(
                        "a parked guest out of reach stays for ever",
                        "ParkingTest.aParkedGuestThatNoManagerReachesIsStartedElsewhere",
                        cut("IsolationProofs.endedBySlot", "parkedOutOfReach", false)),
                broken(
                        "it is given up while HA is paused",
                        "ParkingTest.aParkedGuestOutOfReachIsKeptWhileHaIsPaused",
                        cut("IsolationProofs.parkedOutOfReach", "haPaused", false)),
                broken(
                        "it is given up though no host can start it",
                        "ParkingTest.aParkedGuestOutOfReachIsKeptWhileNoOtherHostCanStartIt",
                        cut("IsolationProofs.parkedOutOfReach", "anotherHostTakes", true)),
                broken(
                        "its failover goes on when its host is back",
                        "ParkingTest.aShortSilenceCostsNoParkedGuestWhoseLeaseExpiredBefore",
                        cut("ParkedRuns.reported", "kept", null)),
                broken(
                        "it is woken during a lock-out",
                        "ParkingTest.aParkedGuestIsNotWokenWhileItsHostIsBeingLockedOut",
                        cut("ParkedRuns.reported", "lockOut", null)),
                broken(
                        "it is woken though it is to leave",
                        "ParkingTest.aParkedGuestThatIsToLeaveItsHostIsNotWoken",
                        cut("ParkedRuns.reported", "leaves", false)),
                broken(
                        "a repeated shutdown kills it",
                        "ParkingTest.aLostShutdownIsNotRepeatedWhileItWouldKillAParkedGuest",
                        cut("Shutdowns.repeat", "leaves", true)),
                broken(
                        "a parked run that was given up blocks an adoption",
                        "ParkingTest.anAdoptionPassesOverAParkedRunThatWasStartedElsewhere",
                        cut("Adoption.collect", "givenUp", false)),
                broken(
                        "Ceph locks a host that parks out at F",
                        "LockOutTest.hostThatParksAndAnswersItsPeersIsLockedOutOnlyWhenItsLeaseHasExpired",
                        cut("CephLockOutTiming.answersWithoutLease", "within", false),
                        cut("CephLockOutTiming.answersWithoutLease", "parks", false)),
                // The platform's own work.
                broken(
                        "a live move is given up in spite of progress",
                        "LongMoveTest.guestOf512GibibytesArrivesAt100MebibytesASecond",
                        cut("LiveMigrations", "stalled", true)),
                broken(
                        "a live move without progress goes on",
                        "LongMoveTest.moveThatStandsStillIsGivenUpAndTheGuestRunsOn",
                        cut("LiveMigrations", "stalled", false)),
                broken(
                        "a live move shelters a guest without storage",
                        "MoveWithoutStorageTest.vmWhoseSourceAloneLosesItsStorageRestartsAsSoonAsAnyOther",
                        cut("ForcedRelocation.wanted", "endsItsMove", false)),
                broken(
                        "the room that a live move holds counts as taken",
                        "MoveWithoutStorageTest.vmWhoseSourceAloneLosesItsStorageRestartsAsSoonAsAnyOther",
                        cut("StorageLoss.leave", "hasRoomAtTarget", false)),
                broken(
                        "a hand-over before the kill is thrown away",
                        "MoveWithoutStorageTest.handOverThatComesBeforeTheKillKeepsTheGuest",
                        cut("LiveMigrations.settled", "mayHaveArrived", false)),
                broken(
                        "the target is ended before its source",
                        "MoveWithoutStorageTest.handOverThatComesBeforeTheKillKeepsTheGuest",
                        cut("Shutdowns.reported", "spares", false)),
                broken(
                        "a live move goes on to a host without storage",
                        "MoveWithoutStorageTest.moveToATargetThatAloneLosesItsStorageIsCancelledAndTheGuestRunsOn",
                        cut("StorageLoss.leave", "callOff", null)),
                broken(
                        "a cancel is waited for without end",
                        "MoveWithoutStorageTest.moveThatNoCancelEndsIsGivenUpWithoutItsSourceWhoseGuestIsKept",
                        cut("LiveMigrations.migratingTick", "abort", null)),
                broken(
                        "maintenance cuts the power without leave",
                        "ShutdownTest.maintenanceCutsThePowerOnlyOnceThatIsAllowed",
                        cut("Shutdowns", "mayPowerOff", true),
                        cut("MigrationPlanning", "mayPowerOff", true)),
                broken(
                        "every shutdown kills",
                        "ShutdownTest.guestThatIsNeverToBeKilledOutlivesALostCommandANewLeaderAndANewAgent",
                        cut("Shutdowns", "kills", true)),
                broken(
                        "the host keeps no memory",
                        "HostMemoryTest.hostWith256GibibytesRefusesTheFourthVmOf64",
                        cut("HostCapacity.memory", "memoryForVms", Long.MAX_VALUE / 4)));
    }

    private DynamicTest broken(String sabotage, String test, Cut... cuts) {
        return dynamicTest(sabotage, () -> {
            run(test, whole);
            assertThatThrownBy(() -> run(test, new CutCore(cuts)), "%s does not find that %s", test, sabotage)
                    .isInstanceOf(AssertionError.class);
        });
    }

    private static void run(String test, CutCore core) throws ReflectiveOperationException {
        String[] names = test.split("\\.");
        Class<?> type = core.loadClass("io.holdfast.core." + names[0]);
        ReflectionSupport.invokeMethod(type.getDeclaredMethod(names[1]), ReflectionSupport.newInstance(type));
    }
}
