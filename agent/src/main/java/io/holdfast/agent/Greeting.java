package io.holdfast.agent;

import io.holdfast.agent.state.BootRecord;
import io.holdfast.agent.state.EpochMemory;
import io.holdfast.agent.system.Architecture;
import io.holdfast.agent.system.HostFacts;
import io.holdfast.agent.system.Machine;
import io.holdfast.agent.system.MachineTypes;
import io.holdfast.protocol.agent.AgentMessage;
import io.holdfast.protocol.agent.Hello;
import io.holdfast.protocol.release.Releases;
import java.io.IOException;

/** What the agent says first to each manager: which host and machine this is, and what the agent can do. */
final class Greeting {
    /** The start script reads the version from the installation or the checkout. */
    private static final String VERSION = System.getProperty("holdfast.version", "unknown");

    private Greeting() {}

    static AgentMessage of(
            AgentConfiguration configuration, BootRecord boot, Machine machine, boolean kvm, EpochMemory.Heard heard) {
        try {
            return AgentMessage.newBuilder()
                    .setHello(Hello.newBuilder()
                            .setHostId(configuration.hostId())
                            .setBootId(boot.bootId())
                            .setAgentStart(boot.agentStart())
                            .setVersion(VERSION)
                            .setLevel(Releases.AGENT_LEVEL)
                            .setHighestEpoch(heard.epoch())
                            .setHighestCommit(heard.commit())
                            .setCpuCores(HostFacts.cpuCores())
                            .setMemoryBytes(HostFacts.memory().totalBytes())
                            .setAccelerator(kvm ? "kvm" : "tcg")
                            .setMachine(machine.id())
                            .setArchitecture(Architecture.host().word())
                            .addAllMachineTypes(MachineTypes.of(configuration.emulator()))
                            // A manager of 0.4.0 gives an agent only the work that these flags name.
                            .setKnowsHardware(true)
                            .setKnowsDiskWork(true)
                            .setKnowsMemory(true)
                            .setKnowsThinSan(true)
                            .setKnowsTuning(true)
                            .setKnowsLinksAndShares(true)
                            .setKnowsFirmwareVolumes(true)
                            .setKnowsReplication(true)
                            .setKnowsSharedDisks(true)
                            .setKnowsEncryption(true)
                            .setKnowsPassthrough(true)
                            .setKnowsGuestDevices(true))
                    .build();
        } catch (IOException e) {
            throw new IllegalStateException("/proc can't be read", e);
        }
    }
}
