import io.holdfast.agent.vm.DomainXml;
import io.holdfast.protocol.agent.GuestDevices;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.Welcome;

/**
 * Prints the XML that an agent with KVM writes for a default VM on an iSCSI LUN. The lab does not link to the agent, so
 * it runs this source on the agent's class path. Arguments: name, portal, target, LUN, bytes of disk and of memory.
 */
class AgentsDomain {
    public static void main(String[] arguments) {
        Welcome.Builder host = Welcome.newBuilder();
        host.addDatastoresBuilder().setDatastoreId("san").getIscsiBuilder().setPortal(arguments[1]).setTarget(arguments[2]);
        host.addNetworksBuilder().setName("business").setBridge("vmbr0");

        StartVm.Builder start = StartVm.newBuilder().setVmId(arguments[0]).setVmName(arguments[0]).setRun(1);
        start.setCpuCores(1).setMemoryBytes(Long.parseLong(arguments[5]));
        start.getHardwareBuilder().setMachine(Machine.Q35).setDrive(true);
        start.getHardwareBuilder().getDevicesBuilder().setDiskBus(GuestDevices.DiskBus.VIRTIO_SCSI);
        start.getHardwareBuilder().getTuningBuilder().setFast(true).setNumaNodes(1);
        // The newest that both releases know.
        start.getLayoutBuilder().setMachineVersion("7.2");
        start.addDisksBuilder()
                .setDiskId("disk")
                .setDatastoreId("san")
                .setVolume(arguments[3])
                .setSizeBytes(Long.parseLong(arguments[4]));
        start.addNicsBuilder().setNetwork("business").setMac("52:54:00:77:00:" + arguments[3]);

        String emulator = "/usr/bin/qemu-system-x86_64";
        System.out.println(DomainXml.of(start.build(), DomainXml.Environment.of("host", true, emulator, host.build())));
    }
}
