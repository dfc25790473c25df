package io.holdfast.core.readiness;

import io.holdfast.core.inventory.CpuBaseline;
import io.holdfast.core.inventory.HostCpu;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.Waiting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The CPUs of a cluster, and the guests that they hold back.
 *
 * @param vendors those that hosts have told
 * @param hosts those that have told a CPU
 * @param untold hosts that should have KVM, and have not told whose CPU they have
 * @param restarts running guests that some host of their vendor, or every other host, can't take live
 * @param beforeQemu10 running guests that Debian 13 would not take live
 * @param ownModels VMs whose CPU model is not auto at their next start
 * @param unportable those of them whose next run may not fit every host of its vendor
 */
public record CpuSurvey(
        List<Vendor> vendors,
        List<OfHost> hosts,
        List<HostId> untold,
        List<Restart> restarts,
        List<VmId> beforeQemu10,
        List<VmId> ownModels,
        List<VmId> unportable) {
    /**
     * @param pinned null: the first VM that needs it will pin {@code shared}
     * @param shared what the vendor's hosts have in common today; null: no model
     */
    public record Vendor(
            String name,
            @Nullable CpuBaseline pinned,
            @Nullable CpuBaseline shared) {
        /** What guests get at their start. */
        public @Nullable CpuBaseline inForce() {
            return pinned != null ? pinned : shared;
        }

        /** The features that raising it would add. */
        public List<String> gains() {
            return pinned == null || shared == null ? List.of() : shared.beyond(pinned);
        }
    }

    /** @param lacks of its vendor's baseline */
    public record OfHost(HostId host, HostCpu cpu, List<String> lacks) {}

    /** @param tied no other host can take it live */
    public record Restart(VmId vm, HostId host, boolean tied, Waiting why) {}
}
