package io.holdfast.agent.storage.san;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.protocol.lease.LeaseAreaLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A lock-out that has counted holds for the rest of the victim's generation, whatever the victim's agent does. */
class ReservationTest {
    /** More than a lock-out sends. */
    private static final int MOST_COMMANDS = 13;

    private static final int THIRD = 3;

    private PlayedArray array;
    private Host victim;
    private Host other;

    private final class Host {
        final int slot;
        final List<PlayedArray.Port> paths = new ArrayList<>(List.of(array.new Port(), array.new Port()));
        Registration agent = new Registration(array::land);
        long generation = 1;
        boolean watchdog = true;

        Host(int slot) {
            this.slot = slot;
        }

        void step() {
            try {
                agent.tend(new Registration.Lease(slot, generation, writes(), watchdog, List.of(3 - slot)), paths);
            } catch (IOException logged) {
                return;
            }
        }

        void settle() {
            for (int step = 0; step < 4; step++) {
                step();
            }
        }

        void newPath() {
            paths.addFirst(array.new Port());
        }

        boolean writes() {
            return paths.stream().anyMatch(PlayedArray.Port::writes);
        }

        boolean whole() {
            return paths.stream().allMatch(array.registered::containsKey);
        }
    }

    @BeforeEach
    void twoHostsHaveRegistered() {
        array = new PlayedArray();
        victim = new Host(1);
        other = new Host(2);
        victim.settle();
        other.settle();
    }

    private boolean lockOut(long generation) throws IOException {
        return whyAwaited(generation).isEmpty();
    }

    private Optional<String> whyAwaited(long generation) throws IOException {
        return new Reservation(other.paths).lockOut(other.slot, victim.slot, generation, List.of(victim.slot, THIRD));
    }

    private boolean proven(long generation) {
        try {
            lockOut(generation);
            return true;
        } catch (IOException noProof) {
            return false;
        }
    }

    private void staysOut() {
        array.land();
        victim.settle();
        victim.agent = new Registration(array::land);
        victim.settle();
        assertThat(victim.writes()).as("the victim writes after the proof").isFalse();
    }

    @Test
    void aHostStaysOutUntilItsNextGeneration() throws IOException {
        assertThat(lockOut(1)).as("aborted").isTrue();
        victim.newPath();
        staysOut();
        assertThat(lockOut(1)).as("a repeated request has not aborted itself").isFalse();
        victim.generation++;
        victim.settle();
        assertThat(victim.whole()).isTrue();
        assertThat(proven(1)).as("a late request").isFalse();
        assertThat(victim.whole()).isTrue();
        assertThat(proven(2)).isTrue();
    }

    @Test
    void theLunIsResetOnceForAHostThatHasNotHeldTheReservation() throws IOException {
        array.holder = Reservation.key(other.slot);
        assertThat(lockOut(1)).as("drained").isTrue();
        assertThat(whyAwaited(1)).as("a repeated request").contains("the key was gone already");
        assertThat(array.resets).isOne();
        staysOut();
    }

    @Test
    void theTrialOfTheResetSendsNone() throws IOException {
        Reservation lun = new Reservation(other.paths);
        lun.tryReset();
        array.aborts = false;
        assertThatIOException().isThrownBy(lun::tryReset);
        array.aborts = true;
        array.tellsOfAborts = false;
        assertThatIOException().isThrownBy(lun::tryReset);
        assertThat(array.resets).isZero();
        assertThat(victim.whole()).isTrue();
    }

    @Test
    void aResetWithoutAnAnswerLeavesTheWaitAndIsNotRepeated() throws IOException {
        array.holder = Reservation.key(other.slot);
        array.stalls = true;
        assertThat(lockOut(1)).as("drained").isFalse();
        assertThat(array.resets).isOne();
        staysOut();
    }

    @Test
    void noResetIsBelievedBesideAnotherLockOut() throws IOException {
        for (int command = 0; true; command++) {
            twoHostsHaveRegistered();
            array.holder = Reservation.key(other.slot);
            new Host(THIRD).settle();
            array.before(command, () -> {
                try {
                    other.paths.getFirst().preempt(Reservation.key(other.slot), Reservation.key(THIRD), true);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            boolean drained = lockOut(1);
            if (!array.interrupted()) {
                assertThat(drained).as("alone").isTrue();
                return;
            }
            assertThat(drained).as("before command %d", command).isFalse();
        }
    }

    @Test
    void aWriteThatWasSentUnderTheLockOutArrivesBeforeTheHostRegistersAgain() throws IOException {
        lockOut(1);
        List<Boolean> accepted = new ArrayList<>();
        array.inFlight.add(() -> accepted.add(victim.writes()));
        victim.generation++;
        victim.settle();
        array.land();
        assertThat(accepted).containsExactly(false);
        assertThat(victim.whole()).isTrue();
    }

    @Test
    void theAbortOfAHostThatDidNotHoldTheReservationIsNotBelieved() throws IOException {
        array.tellsOfAborts = false;
        assertThat(new Reservation(victim.paths).lockOut(victim.slot, other.slot, 1, List.of(other.slot)))
                .contains("the array does not tell hosts of their aborted commands");
        assertThat(array.resets).as("resets that would stop healthy guests").isZero();
        assertThat(other.writes()).isFalse();
    }

    @Test
    void theTrialTellsWhetherTheArrayKnowsTheAbortAndChangesNothing() throws IOException {
        array = new PlayedArray();
        Reservation lun = new Reservation(new Host(1).paths);
        assertThat(lun.knowsAbort()).isTrue();
        array.aborts = false;
        assertThat(lun.knowsAbort()).isFalse();
        assertThat(lun.keys()).isEqualTo(new Nexus.Keys(0, Set.of()));
    }

    @Test
    void aLunInUseIsNotReservedBeforeEveryHostHasRegisteredAllItsPaths() throws IOException {
        array = new PlayedArray();
        Host early = new Host(1);
        Host late = new Host(2);
        late.paths.getFirst().write(LeaseAreaLayout.slotOffset(late.slot), new byte[] {1});
        early.settle();
        late.paths.getFirst().register(Reservation.key(late.slot), true);
        early.settle();
        assertThat(late.paths).allMatch(PlayedArray.Port::writes);
        late.settle();
        assertThat(array.reserved).isTrue();
        assertThat(late.whole()).isTrue();
    }

    @Test
    void aLookFindsALockOutAndMakesNone() throws IOException {
        Reservation lun = new Reservation(other.paths);
        assertThat(lun.keepsOut(victim.slot, 1)).isFalse();
        assertThat(victim.writes()).isTrue();
        lockOut(1);
        assertThat(lun.keepsOut(victim.slot, 1)).isTrue();
    }

    @Test
    void aLockOutAtAnyInstantOfARegistrationHoldsOrDoesNotCount() {
        int proofs = 0;
        int instants = 0;
        for (boolean reached = true; reached; instants++) {
            twoHostsHaveRegistered();
            AtomicBoolean counted = new AtomicBoolean();
            victim.newPath();
            array.before(instants, () -> counted.set(proven(1)));
            victim.settle();
            reached = array.interrupted();
            if (counted.get()) {
                proofs++;
                staysOut();
            } else {
                assertThat(victim.whole()).isTrue();
            }
        }
        assertThat(proofs).isBetween(1, instants - 2);
    }

    /** The victim takes its promise back at one instant. At a later one its registration lands, and it promises. */
    @Test
    void aRegistrationThatSpansAnyPartOfALockOutCannotUndoIt() {
        for (int first = 0; first < MOST_COMMANDS; first++) {
            for (int later = 0; later < MOST_COMMANDS; later++) {
                int lands = later;
                twoHostsHaveRegistered();
                victim.newPath();
                array.delays = true;
                array.before(first, () -> {
                    victim.step();
                    array.before(lands, victim::settle);
                });
                boolean counted = proven(1);
                array.interrupted();
                if (counted) {
                    staysOut();
                }
            }
        }
    }

    @Test
    void noPromiseIsGivenWhileARegistrationMayStillLand() {
        victim.newPath();
        array.delays = true;
        victim.step();
        assertThat(array.inFlight).hasSize(1);
        PlayedArray.Port silent = victim.paths.removeFirst();
        victim.settle();
        assertThat(proven(1)).isTrue();
        array.land();
        assertThat(silent.writes()).isFalse();
    }

    @Test
    void aStandbyPathIsRegisteredBeforeItIsNeeded() {
        victim.newPath();
        victim.paths.getFirst().standby = true;
        victim.settle();
        assertThat(victim.whole()).isTrue();
        assertThat(proven(1)).isTrue();
    }

    @Test
    void anArrayThatCannotAbortLocksOutToo() throws IOException {
        array.aborts = false;
        assertThat(lockOut(1)).as("aborted").isFalse();
        staysOut();
    }

    @Test
    void thereIsNoProofWithoutAReservationOrWithAStrangersKey() {
        array.reserved = false;
        assertThatThrownBy(() -> lockOut(1)).hasMessageContaining("not reserved");
        array.reserved = true;
        array.registered.put(victim.paths.getFirst(), 0x123abcL);
        assertThatThrownBy(() -> lockOut(1)).hasMessageContaining("not Holdfast's");
    }

    @Test
    void anArrayThatForgetsNeedsTheHostsWatchdog() {
        array.durable = false;
        victim.watchdog = false;
        victim.settle();
        assertThat(proven(1)).isFalse();
        assertThat(victim.whole()).isTrue();
    }

    @Test
    void afterTheArrayHasForgottenNobodyReservesBeforeAllHaveRegistered() {
        array.registered.clear();
        array.reserved = false;
        other.settle();
        assertThat(victim.writes()).isTrue();
        victim.settle();
        assertThat(victim.whole() && other.whole()).isTrue();
        assertThat(proven(1)).isTrue();
    }
}
