package io.holdfast.agent.keeper;

import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.lease.OwnLease;
import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.agent.state.LeaseMemory;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.lease.OwnershipRecord;
import io.holdfast.protocol.lease.PlaneView;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The keeper's loops on one datastore with 20 VMs, for a test that takes their steps itself. */
public final class SteppedKeeper implements LeaseRenewal.Surroundings, OwnersLook.Runs {
    public final LeaseRenewal renewal;
    public final List<Supplier<Duration>> loops;

    public SteppedKeeper(OwnLease.Identity who, LeaseArea area, Path folder, LongSupplier clock) throws IOException {
        LeaseMemory memory = new LeaseMemory(folder, folder, who.datastoreId(), "boot");
        renewal = new LeaseRenewal(who, LeaseTimes.fast(), area, memory, this, clock);
        loops = List.of(renewal::step, new OwnersLook(renewal, area, this)::step);
    }

    public LeaseStatus status() {
        return renewal.status().getStatus();
    }

    @Override
    public boolean vmsAlive(String datastoreId) {
        return false;
    }

    @Override
    public LeaseRenewal.Contents contents() {
        return new LeaseRenewal.Contents(PlaneView.OK, PlaneView.OK, List.of());
    }

    @Override
    public boolean admitted() {
        return true;
    }

    @Override
    public void changed() {}

    @Override
    public List<GuardedRun> on(String datastoreId) {
        return IntStream.range(0, 20)
                .mapToObj(vm ->
                        GuardedRun.newBuilder().setOwnershipIndex(250 * vm).build())
                .toList();
    }

    @Override
    public void superseded(GuardedRun run, OwnershipRecord by) {}
}
