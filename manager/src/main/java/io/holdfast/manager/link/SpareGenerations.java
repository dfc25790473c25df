package io.holdfast.manager.link;

import io.holdfast.core.health.LeaseStatus;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.ManagerMessage;
import io.holdfast.protocol.agent.StartVm;
import java.util.List;

/**
 * Former agents demand a lease for read-only disks too, and so do the runs that they have started. So a command also
 * names the other leases that its host holds. Without them such a VM could neither fail over nor move during an update.
 */
public final class SpareGenerations {
    private SpareGenerations() {}

    /** The message with these leases of its host, if it names generations; any other message as it is. */
    public static ManagerMessage add(ManagerMessage message, List<LeaseStatus> leases) {
        ManagerMessage.Builder result = message.toBuilder();
        var command = result.getCommandBuilder();
        switch (command.getKindCase()) {
            case START_VM -> add(command.getStartVmBuilder(), leases);
            case RECEIVE_REPLICA -> add(command.getReceiveReplicaBuilder().getVmBuilder(), leases);
            case WORK_ON_DISKS -> add(command.getWorkOnDisksBuilder().getVmBuilder(), leases);
            case PREPARE_INCOMING -> add(command.getPrepareIncomingBuilder().getVmBuilder(), leases);
            case MIGRATE_VM ->
                command.getMigrateVmBuilder()
                        .addAllGenerations(beyond(command.getMigrateVm().getGenerationsList(), leases));
            case RESUME_VM ->
                command.getResumeVmBuilder()
                        .addAllGenerations(beyond(command.getResumeVm().getGenerationsList(), leases));
            case WAKE_VM ->
                command.getWakeVmBuilder()
                        .addAllGenerations(beyond(command.getWakeVm().getGenerationsList(), leases));
            default -> {
                return message;
            }
        }
        return result.build();
    }

    /** Never for a writable disk: there only the placement's generation may admit a run. */
    private static void add(StartVm.Builder start, List<LeaseStatus> leases) {
        for (LeaseGeneration spare : beyond(start.getGenerationsList(), leases)) {
            List<Disk> there = start.getDisksList().stream()
                    .filter(disk -> disk.getDatastoreId().equals(spare.getDatastoreId()))
                    .toList();
            if (!there.isEmpty() && there.stream().allMatch(Disk::getReadOnly)) {
                start.addGenerations(spare);
            }
        }
    }

    private static List<LeaseGeneration> beyond(List<LeaseGeneration> named, List<LeaseStatus> leases) {
        List<String> datastores =
                named.stream().map(LeaseGeneration::getDatastoreId).toList();
        return leases.stream()
                .filter(lease ->
                        lease.renews() && !datastores.contains(lease.datastore().value()))
                .map(lease -> LeaseGeneration.newBuilder()
                        .setDatastoreId(lease.datastore().value())
                        .setGeneration(lease.generation())
                        .setSpare(true)
                        .build())
                .toList();
    }
}
