package io.holdfast.core.health;

import io.holdfast.core.cpu.Architecture;
import java.util.Set;

/**
 * First message of an agent on a new connection.
 *
 * @param bootId identity of this boot of the host
 * @param agentStart counts the starts of the agent process in this boot, from 1
 * @param highestCommit latest commit of which a manager of its highest epoch has told it; 0: none, or it keeps no such
 *     memory
 * @param accelerator KVM or TCG
 * @param machine identity of the hardware, which a copied disk or certificate does not bring along; empty: unknown
 * @param address from which it dialled; empty: unknown
 * @param knowsHardware it starts a VM as the computer that it is; older agents know one kind only
 * @param knowsDiskWork it can work on the disks of a VM that is off
 * @param knowsFirmwareVolumes it keeps UEFI variables and TPM state in a volume
 * @param knowsGuestDevices it knows disk buses and models of network cards
 * @param machineTypes of its QEMU, such as pc-q35-7.2; none: the agent knows neither machine versions nor slots
 * @param knowsTuning it knows tuning, limits, NFS exports, and moves in several streams
 * @param knowsMemory it saves the memory of a guest, and lets a guest go on from it
 * @param knowsLinksAndShares it knows disconnected network adapters, CPU shares and reservations
 * @param knowsReplication it sends and receives points, and knows site leases
 * @param knowsSharedDisks it runs VMs with shared disks
 * @param knowsEncryption it opens encrypted volumes
 * @param knowsPassthrough it gives devices of its host to guests
 * @param architecture an {@link Architecture#code}, or one that only a later version knows
 */
public record Hello(
        String bootId,
        long agentStart,
        String version,
        long highestEpoch,
        long highestCommit,
        int cpuCores,
        long memoryBytes,
        String accelerator,
        String machine,
        String address,
        boolean knowsHardware,
        boolean knowsDiskWork,
        boolean knowsGuestDevices,
        boolean knowsFirmwareVolumes,
        Set<String> machineTypes,
        boolean knowsTuning,
        boolean knowsMemory,
        boolean knowsLinksAndShares,
        boolean knowsReplication,
        boolean knowsSharedDisks,
        boolean knowsEncryption,
        boolean knowsPassthrough,
        String architecture) {
    public Hello {
        machineTypes = Set.copyOf(machineTypes);
    }

    /** Of an agent that knows hardware. */
    public Hello(
            String bootId,
            long agentStart,
            String version,
            long highestEpoch,
            int cpuCores,
            long memoryBytes,
            String accelerator,
            String machine,
            String address) {
        this(
                bootId,
                agentStart,
                version,
                highestEpoch,
                0,
                cpuCores,
                memoryBytes,
                accelerator,
                machine,
                address,
                true,
                true,
                true,
                true,
                Set.of(),
                true,
                true,
                true,
                true,
                true,
                true,
                true,
                Architecture.X86_64.code());
    }

    /** This Hello of an agent that has heard of this commit. */
    public Hello withHighestCommit(long commit) {
        return with(commit, machineTypes, architecture);
    }

    /** This Hello of an agent whose QEMU has these machines. */
    public Hello withMachineTypes(Set<String> types) {
        return with(highestCommit, types, architecture);
    }

    public Hello withArchitecture(String other) {
        return with(highestCommit, machineTypes, other);
    }

    private Hello with(long commit, Set<String> types, String itsArchitecture) {
        return new Hello(
                bootId,
                agentStart,
                version,
                highestEpoch,
                commit,
                cpuCores,
                memoryBytes,
                accelerator,
                machine,
                address,
                knowsHardware,
                knowsDiskWork,
                knowsGuestDevices,
                knowsFirmwareVolumes,
                types,
                knowsTuning,
                knowsMemory,
                knowsLinksAndShares,
                knowsReplication,
                knowsSharedDisks,
                knowsEncryption,
                knowsPassthrough,
                itsArchitecture);
    }

    /** Of an agent that does not tell its machine. */
    public Hello(
            String bootId,
            long agentStart,
            String version,
            long highestEpoch,
            int cpuCores,
            long memoryBytes,
            String accelerator) {
        this(
                bootId,
                agentStart,
                version,
                highestEpoch,
                0,
                cpuCores,
                memoryBytes,
                accelerator,
                "",
                "",
                false,
                false,
                false,
                false,
                Set.of(),
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                Architecture.X86_64.code());
    }
}
