package io.holdfast.core.inventory;

import io.holdfast.core.passthrough.DeviceLabel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A hypervisor host.
 *
 * @param managementAddress address on the management network, where its agent's probe port is
 * @param cpuCores physical cores; 0: as its agent reports
 * @param memoryBytes memory for VMs; 0: as its agent reports
 * @param bmc its management controller, if it has one
 * @param leaseSlot its slot in every lease area, 0..249; in a request -1, the core assigns it
 * @param rack name of its rack, as a person has given it; empty: not known
 * @param site the building in which it stands, in a stretched cluster; empty: not known
 * @param qualification what was measured on site; only {@code Request.QualifyHost} changes it
 * @param deviceLabels by address; only {@code Request.LabelDevices} changes them
 */
public record Host(
        HostId id,
        String name,
        String managementAddress,
        int cpuCores,
        long memoryBytes,
        @Nullable Bmc bmc,
        int leaseSlot,
        List<DatastoreId> datastores,
        List<HostNetwork> networks,
        AdminState admin,
        String rack,
        String site,
        Qualification qualification,
        List<DeviceLabel> deviceLabels) {
    public Host {
        datastores = List.copyOf(datastores);
        networks = List.copyOf(networks);
        deviceLabels = List.copyOf(deviceLabels);
    }

    /** A new host, whose rack and site are not known. */
    public Host(
            HostId id,
            String name,
            String managementAddress,
            int cpuCores,
            long memoryBytes,
            @Nullable Bmc bmc,
            int leaseSlot,
            List<DatastoreId> datastores,
            List<HostNetwork> networks,
            AdminState admin) {
        this(
                id,
                name,
                managementAddress,
                cpuCores,
                memoryBytes,
                bmc,
                leaseSlot,
                datastores,
                networks,
                admin,
                "",
                "",
                Qualification.NONE,
                List.of());
    }

    /** This host in another rack. */
    public Host withRack(String other) {
        return new Host(
                id,
                name,
                managementAddress,
                cpuCores,
                memoryBytes,
                bmc,
                leaseSlot,
                datastores,
                networks,
                admin,
                other,
                site,
                qualification,
                deviceLabels);
    }

    /** This host at another site. */
    public Host withSite(String other) {
        return new Host(
                id,
                name,
                managementAddress,
                cpuCores,
                memoryBytes,
                bmc,
                leaseSlot,
                datastores,
                networks,
                admin,
                rack,
                other,
                qualification,
                deviceLabels);
    }

    /** This host with another administrative state. */
    public Host withAdmin(AdminState other) {
        return new Host(
                id,
                name,
                managementAddress,
                cpuCores,
                memoryBytes,
                bmc,
                leaseSlot,
                datastores,
                networks,
                other,
                rack,
                site,
                qualification,
                deviceLabels);
    }

    /** This host with another BMC, or none. */
    public Host withBmc(@Nullable Bmc other) {
        return new Host(
                id,
                name,
                managementAddress,
                cpuCores,
                memoryBytes,
                other,
                leaseSlot,
                datastores,
                networks,
                admin,
                rack,
                site,
                qualification,
                deviceLabels);
    }

    /** This host with other networks. */
    public Host withNetworks(List<HostNetwork> other) {
        return new Host(
                id,
                name,
                managementAddress,
                cpuCores,
                memoryBytes,
                bmc,
                leaseSlot,
                datastores,
                other,
                admin,
                rack,
                site,
                qualification,
                deviceLabels);
    }

    /** This host with a lease slot. */
    public Host withLeaseSlot(int other) {
        return new Host(
                id,
                name,
                managementAddress,
                cpuCores,
                memoryBytes,
                bmc,
                other,
                datastores,
                networks,
                admin,
                rack,
                site,
                qualification,
                deviceLabels);
    }

    /** This host with other datastores. */
    public Host withDatastores(List<DatastoreId> other) {
        return new Host(
                id,
                name,
                managementAddress,
                cpuCores,
                memoryBytes,
                bmc,
                leaseSlot,
                other,
                networks,
                admin,
                rack,
                site,
                qualification,
                deviceLabels);
    }

    /** This host with other labels on its devices. */
    public Host withDeviceLabels(List<DeviceLabel> other) {
        return new Host(
                id,
                name,
                managementAddress,
                cpuCores,
                memoryBytes,
                bmc,
                leaseSlot,
                datastores,
                networks,
                admin,
                rack,
                site,
                qualification,
                other);
    }

    /** This host with other measurements. */
    public Host withQualification(Qualification other) {
        return new Host(
                id,
                name,
                managementAddress,
                cpuCores,
                memoryBytes,
                bmc,
                leaseSlot,
                datastores,
                networks,
                admin,
                rack,
                site,
                other,
                deviceLabels);
    }
}
