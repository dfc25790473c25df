package io.holdfast.core.health;

import io.holdfast.core.cpu.Architecture;
import java.util.Set;

/**
 * First message of an agent on a new connection.
 *
 * @param bootId identity of this boot of the host
 * @param agentStart counts the starts of the agent process in this boot, from 1
 * @param highestCommit latest commit of which a manager of its highest epoch has told it; 0: none
 * @param accelerator KVM or TCG
 * @param machine identity of the hardware, which a copied disk or certificate does not bring along; empty: unknown
 * @param address from which it dialled; empty: unknown
 * @param machineTypes of its QEMU, such as pc-q35-7.2; none: unknown
 * @param architecture an {@link Architecture#code}, or one that only a later version knows
 * @param level of its agent, as in {@code AgentLevels}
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
        Set<String> machineTypes,
        String architecture,
        int level) {
    public Hello {
        machineTypes = Set.copyOf(machineTypes);
    }

    /** Of an agent on x86_64 that knows all hardware, has heard of no commit, and names no machine types. */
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
                Set.of(),
                Architecture.X86_64.code(),
                Integer.MAX_VALUE);
    }

    /** The same where machine and address are unknown. */
    public Hello(
            String bootId,
            long agentStart,
            String version,
            long highestEpoch,
            int cpuCores,
            long memoryBytes,
            String accelerator) {
        this(bootId, agentStart, version, highestEpoch, cpuCores, memoryBytes, accelerator, "", "");
    }

    /** This Hello of an agent that has heard of this commit. */
    public Hello withHighestCommit(long commit) {
        return with(commit, machineTypes, architecture, level);
    }

    /** This Hello of an agent whose QEMU has these machines. */
    public Hello withMachineTypes(Set<String> types) {
        return with(highestCommit, types, architecture, level);
    }

    public Hello withArchitecture(String other) {
        return with(highestCommit, machineTypes, other, level);
    }

    public Hello withLevel(int other) {
        return with(highestCommit, machineTypes, architecture, other);
    }

    private Hello with(long commit, Set<String> types, String itsArchitecture, int itsLevel) {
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
                types,
                itsArchitecture,
                itsLevel);
    }
}
