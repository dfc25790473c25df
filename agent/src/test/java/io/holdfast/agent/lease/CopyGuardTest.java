package io.holdfast.agent.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.Renewal;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.PlaneView;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The keeper renews on one disk in memory, while the address may lead to another. */
class CopyGuardTest {
    private static final int SLOT = 3;

    private final MemoryLeaseArea original = new MemoryLeaseArea(new MemoryLeaseArea.Disk());
    private final MemoryLeaseArea copy = new MemoryLeaseArea(new MemoryLeaseArea.Disk());
    private Supplier<LeaseArea> address = () -> original;
    private final LeaseStatus.Builder keeper =
            LeaseStatus.newBuilder().setHeld(true).setGeneration(2).setSequence(50);
    private int moved;

    private final OwnLease own = new OwnLease() {
        @Override
        public Identity identity() {
            return new Identity("cluster", "filer", "host1", SLOT, 0);
        }

        @Override
        public LeaseTimes times() {
            return LeaseTimes.ofMillis(50, 300, 50, 300, 100, 800, 10_000);
        }

        @Override
        public boolean storageHeld() {
            return true;
        }
    };

    private CopyGuard guard(Duration patience) {
        return new CopyGuard(
                own,
                keeper::build,
                new CopyGuard.Way(() -> address.get(), true, patience, Duration.ZERO, () -> moved++));
    }

    private final CopyGuard guard = guard(Duration.ofSeconds(30));

    private static void write(LeaseArea area, int slot, long generation, long sequence) throws IOException {
        HostSlot content = new HostSlot("host", generation, sequence, PlaneView.OK, PlaneView.OK, 0, true, List.of());
        area.write(LeaseAreaLayout.slotOffset(slot), content.encode(), LeaseArea.Durability.ACKNOWLEDGED);
    }

    @BeforeEach
    void copyAndGoOn() throws IOException {
        write(copy, SLOT, 2, 49);
        write(original, SLOT, 2, 50);
    }

    @Test
    void copyIsRefusedUntilTheAddressLeadsBack() throws IOException {
        guard.require();
        address = () -> copy;
        assertThatThrownBy(guard::require).hasMessageContaining("two copies");
        assertThat(guard.elsewhere()).isTrue();
        assertThat(moved).isZero();
        address = () -> original;
        guard.step();
        assertThat(guard.elsewhere()).isFalse();
        assertThat(moved).isOne();
    }

    @Test
    void renewalThatIsNotAcknowledgedYetShowsNoCopy() {
        keeper.setSequence(51).setAgeMillis(2000);
        CopyGuard impatient = guard(Duration.ofMillis(200));
        assertThatThrownBy(impatient::require).hasMessageContaining("does not answer");
        assertThat(impatient.elsewhere()).isFalse();
    }

    @Test
    void deadServerIsGivenUpOn() {
        CountDownLatch back = new CountDownLatch(1);
        address = () -> {
            try {
                back.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return original;
        };
        assertThatThrownBy(guard(Duration.ofMillis(50))::require).hasMessageContaining("does not answer");
        back.countDown();
    }

    @Test
    void targetMustReadWhatTheSourceHasWritten() throws IOException {
        Renewal made = Renewal.newBuilder().setGeneration(7).setSequence(20).build();
        write(original, 4, 7, 19);
        assertThatThrownBy(() -> guard.require(4, made)).hasMessageContaining("two copies");
        write(original, 4, 8, 1);
        guard.require(4, made);
    }
}
