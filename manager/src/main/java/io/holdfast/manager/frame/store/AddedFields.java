package io.holdfast.manager.frame.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.core.Request.AdoptRuns.Forgotten;
import io.holdfast.core.backup.BackupPolicy;
import io.holdfast.core.backup.BackupStatus;
import io.holdfast.core.backup.RecoveryPlan;
import io.holdfast.core.backup.Repository;
import io.holdfast.core.drill.Drill;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.PowerFacts;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Datastore.Location;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.HaSettings;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostCpu;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.settings.ReservePolicy;
import io.holdfast.core.volumes.Lineage;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Template;
import io.holdfast.core.volumes.Volume;
import java.util.List;
import java.util.function.Function;

/**
 * The fields that stored records have gained, each with the value that an older record gets when it is read. This also
 * reaches the records that no migration can: those on hosts, on datastores and in backups.
 *
 * <p>An older program must not meet a new field. So a release that adds lines here also raises the schema's version.
 */
final class AddedFields {
    /** One line for each field. Never give a proof or a placement a value that its writer did not mean. */
    static final List<Field> ALL = List.of(
            // record, field, value of older records
            Field.of(Repository.class, "readBackDays", "7"),
            Field.of(Repository.class, "region", "\"\""),
            Field.of(Repository.class, "bucketLookup", "\"\""),
            Field.of(BackupPolicy.class, "keepDeletedDays", "0"),
            Field.of(BackupStatus.class, "firstMillis", "0"),
            Field.of(BackupStatus.class, "unfrozen", "false"),
            Field.of(BackupStatus.class, "nearLimit", "false"),
            Field.of(ofFeature("interchange.vsphere.VsphereVm$FlatDisk"), "uuid", "\"\""),
            Field.of(ofFeature("interchange.vsphere.WavePlan"), "encrypted", "false"),
            Field.of(ofFeature("interchange.vsphere.Original"), "members", "[]"),
            Field.of(ofFeature("interchange.vsphere.Original$Baseline"), "contents", "\"\""),
            Field.of(ofFeature("security.access.ApiToken"), "parent", "\"\""),
            Field.of(ofFeature("security.access.Reminder"), "sealedRequest", "\"\""),
            Field.of(ofFeature("compute.customization.Customization"), "heldLinks", "[]"),
            Field.of(ofFeature("security.keys.KeyServer"), "serverName", "\"\""),
            Field.of(ofFeature("security.keys.KeyServer"), "username", "\"\""),
            Field.of(ofFeature("security.keys.KeyServer"), "sealedPassword", "\"\""),
            Field.of(Volume.class, "template", "null"),
            Field.of(Template.class, "whole", "null"),
            Field.of(
                    Template.class,
                    "description",
                    "{\"version\":\"\",\"notes\":\"\",\"tags\":[],\"deprecated\":false}"),
            Field.of(
                    Vm.class,
                    "origin",
                    "{\"createdWallMillis\":0,\"templateId\":\"\",\"templateName\":\"\",\"templateVersion\":\"\","
                            + "\"address\":\"\",\"customized\":false}"),
            Field.of(Vm.Origin.class, "customized", "false"),
            Field.of(Template.class, "cloudInit", "false"),
            Field.of(Volume.Source.Copy.class, "snapshot", "null"),
            Field.of(Forgotten.class, "datastores", "[]"),
            Field.of(Forgotten.class, "networks", "[]"),
            Field.of(Forgotten.class, "switches", "[]"),
            new Field(
                    Forgotten.class,
                    "unfilteredNetworks",
                    copy -> copy.arrayNode().addAll(copy.path("networks").findValues("network"))),
            Field.of(Vm.class, "slots", "[]"),
            Field.of(Vm.class, "contact", "\"\""),
            Field.of(Vm.class, "displayName", "\"\""),
            Field.of(Vm.class, "folder", "\"\""),
            Field.of(ofFeature("frame.folders.Folder"), "allowed", "{\"networks\":null,\"datastores\":null}"),
            Field.of(ofFeature("frame.folders.Allowed"), "deviceLabels", "null"),
            Field.of(Shutdown.class, "restart", "\"NO\""),
            Field.of(Shutdown.class, "sequence", "null"),
            Field.of(Volume.class, "displayName", "\"\""),
            Field.of(
                    Volume.class,
                    "lineage",
                    "{\"id\":\"\",\"madeAs\":\"\",\"formerNames\":[],\"replacedBy\":\"\",\"origin\":null,"
                            + "\"firstSizeBytes\":0,\"heirWasEncrypted\":false}"),
            Field.of(Lineage.class, "heirWasEncrypted", "false"),
            Field.of(Snapshot.class, "displayName", "\"\""),
            Field.of(Snapshot.class, "description", "\"\""),
            Field.of(Snapshot.class, "rank", "0"),
            Field.of(Snapshot.class, "settings", "null"),
            Field.of(Snapshot.class, "memory", "null"),
            Field.of(Snapshot.class, "history", "null"),
            Field.of(Hardware.class, "machineVersion", "\"\""),
            Field.of(Hardware.class, "bootDisks", "[]"),
            Field.of(
                    Hardware.class,
                    "tuning",
                    "{\"fast\":false,\"hugePages\":false,\"numaNodes\":1,\"maxCpuCores\":0,\"maxMemoryBytes\":0}"),
            Field.of(Vm.class, "limits", "{\"diskIops\":0,\"diskBytesPerSecond\":0,\"networkBytesPerSecond\":0}"),
            Field.of(
                    Host.class,
                    "qualification",
                    "{\"atMillis\":0,\"machine\":\"\",\"watchdogAskedMillis\":0,\"watchdogResetMillis\":0,"
                            + "\"bmcAnswerMillis\":0,\"powerOffMillis\":0,\"leaseWrites\":[],\"preemptMillis\":0,"
                            + "\"moveBytesPerSecond\":0}"),
            Field.of(GuestDevices.class, "secureBoot2023", "false"),
            Field.of(GuestDevices.class, "passthrough", "[]"),
            Field.of(GuestDevices.class, "timeZone", "\"\""),
            Field.of(GuestDevices.class, "diskBuses", "{}"),
            Field.of(Vm.class, "generation", "0"),
            Field.of(Vm.class, "loans", "[]"),
            Field.of(Replica.class, "plugged", "[]"),
            Field.of(Vm.class, "biosUuid", "\"\""),
            Field.of(Nic.class, "model", "null"),
            Field.of(ofFeature("compute.vms.VmCreations$Order"), "snapshotPlan", "null"),
            Field.of(Host.class, "deviceLabels", "[]"),
            Field.of(Host.class, "site", "\"\""),
            Field.of(Rule.VmHost.class, "sites", "[]"),
            Field.of(Rule.Apart.class, "bySite", "false"),
            Field.of(Rule.Apart.class, "sites", "[]"),
            Field.of(ReservePolicy.class, "site", "false"),
            Field.of(ClusterSettings.class, "managementSites", "{}"),
            Field.of(Bmc.class, "certificate", "\"\""),
            Field.of(Bmc.class, "timeoutMillis", "20000"),
            Field.of(Bmc.class, "outlets", "[]"),
            Field.of(Location.SharedPath.class, "nfs", "null"),
            Field.of(Datastore.class, "evacuating", "false"),
            Field.of(Location.San.class, "triesReservations", "true"),
            Field.of(ClusterSettings.class, "moves", "{\"network\":\"\",\"streams\":4,\"longestPauseMillis\":2000}"),
            Field.of(ClusterSettings.class, "hardwareAction", "\"ALARM\""),
            Field.of(Drill.Outcome.class, "services", "[]"),
            Field.of(RecoveryPlan.class, "maxAgeHours", "48"),
            Field.of(RecoveryPlan.class, "lineages", "{}"),
            Field.of(Cluster.class, "cpuBaselines", "[]"),
            Field.of(Cluster.class, "homes", "[]"),
            new Field(
                    Cluster.class,
                    "unfilteredNetworks",
                    cluster -> cluster.path("networks").deepCopy()),
            Field.of(ofFeature("protection.sites.peers.Pairing"), "peerTlsKey", "\"\""),
            Field.of(ofFeature("protection.sites.SitePlan"), "stayOff", "[]"),
            Field.of(ofFeature("protection.sites.SitePlan"), "excludedDisks", "[]"),
            Field.of(ofFeature("protection.sites.SitePlan"), "pausedHome", "0"),
            Field.of(ofFeature("protection.sites.SitePlan"), "ipAddresses", "[]"),
            Field.of(ofFeature("protection.sites.retention.Retention"), "minutes", "60"),
            Field.of(ofFeature("protection.sites.retention.Retention"), "budgetBytes", "0"),
            Field.of(Vm.class, "replica", "null"),
            Field.of(Cluster.class, "architecture", "\"X86_64\""),
            Field.of(HostFacts.class, "architecture", "\"x86_64\""),
            Field.of(HostFacts.class, "cpu", "null"),
            Field.of(HostFacts.class, "pathPauseMillis", "0"),
            Field.of(HostCpu.class, "kernelSeries", "\"\""),
            Field.of(HostFacts.class, "cpuOfThisBoot", "false"),
            Field.of(Vm.class, "nestedVirtualization", "false"),
            Field.of(Vm.class, "cpu", "{\"shares\":100,\"reservationMillicores\":0}"),
            Field.of(Nic.class, "connected", "true"),
            Field.of(ClusterSettings.class, "patienceMillis", "15000"),
            Field.of(ClusterSettings.class, "powerOnAfterFence", "true"),
            Field.of(HaSettings.class, "patienceMillis", "0"),
            Field.of(
                    HostFacts.class,
                    "power",
                    "{\"bmcFailed\":false,\"signShown\":false,\"fencedMillis\":0,\"fencedBeforeMillis\":0,"
                            + "\"leftOff\":false}"),
            Field.of(PowerFacts.class, "bmcQuick", "false"),
            Field.of(HostFacts.class, "gracedOn", "[]"),
            Field.of(HostFacts.class, "removedVms", "[]"),
            Field.of(HostFacts.class, "retention", "{\"datastores\":[],\"runs\":[]}"),
            Field.of(ClusterSettings.class, "powerOffOnHang", "false"));

    private AddedFields() {}

    /** By its name, because the store must not depend on a feature. */
    private static Class<?> ofFeature(String record) {
        try {
            return Class.forName("io.holdfast.manager." + record, false, AddedFields.class.getClassLoader());
        } catch (ClassNotFoundException renamed) {
            throw new IllegalStateException(renamed);
        }
    }

    /** @param value from the record's JSON, in which the fields of earlier lines stand already */
    record Field(Class<?> record, String name, Function<ObjectNode, JsonNode> value) {
        /** A field with one value for all older records, given as JSON. */
        static Field of(Class<?> record, String name, String json) {
            JsonNode value = RecordUpgrades.constant(json);
            return new Field(record, name, _ -> value);
        }
    }
}
