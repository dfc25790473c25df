package io.holdfast.core.decision.placement;

import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What strict rules say about VMs together: which stay on one host, and which are kept apart. */
public final class VmGroups {
    private VmGroups() {}

    /** VMs that strict rules bind to one host with this one, itself included. */
    public static TreeSet<VmId> boundTogether(StepDraft turn, VmId vm) {
        TreeSet<VmId> group = new TreeSet<>();
        group.add(vm);
        boolean grows = true;
        while (grows) {
            grows = false;
            for (Rule rule : turn.rules().values()) {
                if (rule instanceof Rule.Together together
                        && together.strict()
                        && together.vms().stream().anyMatch(group::contains)) {
                    grows |= group.addAll(together.vms());
                }
            }
        }
        return group;
    }

    /**
     * Hosts that another member of a strict apart-rule may come back to, because its live migration away from there is
     * not over.
     */
    public static List<HostId> mayComeBackTo(StepDraft turn, VmId vm) {
        List<HostId> result = new ArrayList<>();
        for (Rule rule : turn.moves().isEmpty() ? List.<Rule>of() : turn.rules().values()) {
            if (rule instanceof Rule.Apart apart
                    && apart.strict()
                    && apart.vms().contains(vm)) {
                for (VmId other : apart.vms()) {
                    Placement placement = turn.placements().get(other);
                    if (!other.equals(vm) && placement != null && placement.migrating()) {
                        result.addAll(apart.near(placement.servingHost()));
                    }
                }
            }
        }
        return result;
    }

    /**
     * A strict rule that says apart, and of which another member may live on this host or is about to be started there;
     * null: none.
     */
    public static @Nullable Rule forbids(StepDraft turn, VmId vm, HostId host) {
        for (Rule rule : turn.rules().values()) {
            if (rule instanceof Rule.Apart apart
                    && apart.strict()
                    && apart.vms().contains(vm)) {
                for (VmId other : apart.vms()) {
                    boolean there = apart.near(host).stream()
                            .anyMatch(near -> turn.guestsOn(near).contains(other) || plannedOn(turn, other, near));
                    if (!other.equals(vm) && there) {
                        return Objects.requireNonNull(rule);
                    }
                }
            }
        }
        return null;
    }

    private static boolean plannedOn(StepDraft turn, VmId vm, HostId host) {
        Recovery recovery = turn.recoveries.get(vm);
        return recovery != null && recovery.stage() == Stage.PLACED && host.equals(recovery.plannedHost());
    }
}
