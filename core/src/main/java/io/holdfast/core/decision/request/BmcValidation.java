package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.NetworkAddress;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whether a BMC and outlets can be those of a host. One that two hosts share would switch the wrong host off. */
final class BmcValidation {
    private static final int MOST_OUTLETS = 8;

    private BmcValidation() {}

    static @Nullable Rejected check(StepDraft turn, Host host, @Nullable Bmc bmc) {
        if (bmc == null) {
            return null;
        }
        boolean alone = bmc.kind() == Bmc.Kind.PDU;
        Rejected rejected = Rejected.first(
                alone ? null : controller(turn, host, bmc),
                Validation.range(
                        "bmc.timeoutMillis", bmc.timeoutMillis(), Bmc.LEAST_TIMEOUT_MILLIS, Bmc.MOST_TIMEOUT_MILLIS),
                Validation.range("bmc.outlets", bmc.outlets().size(), alone ? 1 : 0, MOST_OUTLETS));
        for (int at = 0; rejected == null && at < bmc.outlets().size(); at++) {
            rejected = outlet(turn, host, bmc.outlets().get(at), bmc.outlets().subList(0, at));
        }
        return rejected;
    }

    private static @Nullable Rejected controller(StepDraft turn, Host host, Bmc bmc) {
        String address = bmc.address() + ":" + bmc.port();
        if (NetworkAddress.canonical(bmc.address()) == null || bmc.port() < 1 || bmc.port() > 65_535) {
            return reject(Rejected.Code.INVALID, "bmc", Refusal.REJECT_BMC_INVALID, address);
        }
        for (Host other : turn.hosts().values()) {
            Bmc its = other.bmc();
            // One controller answers both protocols, each at its own port.
            if (!other.id().equals(host.id())
                    && its != null
                    && NetworkAddress.same(its.address(), bmc.address())
                    && (its.port() == bmc.port() || (usualPort(its) && usualPort(bmc)))) {
                return reject(Rejected.Code.CONFLICT, "bmc", Refusal.REJECT_BMC_TAKEN, address, other.name());
            }
        }
        return null;
    }

    private static boolean usualPort(Bmc bmc) {
        return bmc.port() == (bmc.kind() == Bmc.Kind.REDFISH ? 443 : 623);
    }

    private static @Nullable Rejected outlet(StepDraft turn, Host host, Bmc.Outlet outlet, List<Bmc.Outlet> earlier) {
        String name = outlet.address() + "/" + outlet.plug();
        if (!outlet.agent().matches("[a-z][a-z0-9_]{0,40}")
                || NetworkAddress.canonical(outlet.address()) == null
                || outlet.port() < 0
                || outlet.port() > 65_535
                || !outlet.plug().matches("[\\p{L}\\p{N}][\\p{L}\\p{N} ._:-]{0,62}")) {
            return reject(Rejected.Code.INVALID, "bmc.outlets", Refusal.REJECT_OUTLET, outlet.agent() + " " + name);
        }
        for (Host other : turn.hosts().values()) {
            Bmc its = other.bmc();
            List<Bmc.Outlet> taken = other.id().equals(host.id()) || its == null ? List.of() : its.outlets();
            if (among(outlet, taken)) {
                return reject(Rejected.Code.CONFLICT, "bmc.outlets", Refusal.REJECT_OUTLET_TAKEN, name, other.name());
            }
        }
        return among(outlet, earlier)
                ? reject(Rejected.Code.INVALID, "bmc.outlets", Refusal.REJECT_OUTLET_TAKEN, name, host.name())
                : null;
    }

    private static boolean among(Bmc.Outlet outlet, List<Bmc.Outlet> others) {
        return others.stream()
                .anyMatch(other -> NetworkAddress.same(other.address(), outlet.address())
                        && other.port() == outlet.port()
                        && other.plug().equalsIgnoreCase(outlet.plug()));
    }
}
