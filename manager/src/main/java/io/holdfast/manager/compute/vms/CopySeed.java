package io.holdfast.manager.compute.vms;

import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.NetworkAddress;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Template;
import io.holdfast.manager.compute.customization.NewCustomization;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.view.Fields;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The seed that a clone, a deployed VM or an import gets unasked, because its original's seed has stayed behind. */
enum CopySeed {
    NONE,
    /** Cloud-init has tied the network to other MAC addresses, so it must set the guest up again. */
    RENEWING,
    /** The guest's settings still fit, or a customization replaces them. */
    KEEPING;

    /** Of a request whose disks bring a guest along: the MAC addresses for which cloud-init has set that up. */
    static final String FIELD = "cloudInitMacs";

    /** @param source the template, or what one would keep of the clone's original; null: there is neither */
    static CopySeed of(Fields fields, @Nullable Template source, List<Nic> nics, Hardware hardware) {
        List<String> former = formerMacs(fields, source);
        if (former == null || fields.has("cloudInit")) {
            return NONE;
        }
        if (!fields.has(NewCustomization.FIELD)
                && !nics.isEmpty()
                && !former.contains(
                        String.valueOf(NetworkAddress.mac(nics.getFirst().mac())))) {
            return RENEWING;
        }
        // Cloudbase-Init would take any seed for a new instance, and set a new password.
        return hardware.devices().windows() ? NONE : KEEPING;
    }

    /** Null: cloud-init has not set the guest up, as far as is known. */
    private static @Nullable List<String> formerMacs(Fields fields, @Nullable Template source) {
        if (fields.has(FIELD)) {
            return fields.texts(FIELD).stream().map(CopySeed::mac).toList();
        }
        return source != null && source.cloudInit()
                ? source.nics().stream().map(Nic::mac).toList()
                : null;
    }

    private static String mac(String typed) {
        if (NetworkAddress.mac(typed) instanceof String mac) {
            return mac;
        }
        throw ProblemException.about(FIELD, ProblemText.FIELD_VALUE, FIELD, typed, "52:54:00:12:34:56, …");
    }

    Map<String, String> contents(VmId id, String name, List<Nic> nics) {
        return this == RENEWING ? CloudInit.contentsOfCopy(id, name, nics) : CloudInit.contentsThatKeep(id);
    }
}
