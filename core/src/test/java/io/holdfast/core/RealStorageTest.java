package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.WhatIf;
import io.holdfast.core.health.NfsMount;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Datastore.Location.SharedPath;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Outage;
import io.holdfast.core.readiness.Prediction;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What NFS servers and grown SANs do that a played storage does not. */
class RealStorageTest {
    private final World world = new World(3).withVms(3);

    private void mounted(NfsMount mount, int metadataPercent) {
        world.told = (host, report) -> Told.storage(report, mount, metadataPercent);
        world.run(1000);
    }

    @Test
    void unsafeMountIsAnAlarmAndHarmsNoGuest() {
        mounted(new NfsMount(NfsMount.Flaw.SOFT, "4.2", 0), 0);
        assertThat(Told.alarms(world)).hasSize(3).containsOnly(Message.ALARM_NFS_UNSAFE);
        assertThat(Told.findings(world)).contains(Finding.MOUNT_UNSAFE);
        mounted(new NfsMount(NfsMount.Flaw.NONE, "3", 0), 0);
        assertThat(Told.alarms(world)).isEmpty();
        assertThat(world.firstRunsGoOn()).isTrue();
    }

    @Test
    void restartWaitsForTheLocksOfTheDeadHostAsPredicted() {
        mounted(new NfsMount(NfsMount.Flaw.NONE, "4.2", 90_000), 0);
        assertThat(Told.findings(world)).contains(Finding.MOUNT_LOCKS);
        Prediction prediction = new WhatIf(world.state, world.now(), Told.facts(world))
                .play(new Outage(List.of(World.host(1)), Outage.Plane.POWER, "", true, false));
        assertThat(prediction.vms().getFirst().downMillis()).isBetween(92_000L, 96_000L);
        VmId vm = world.on(1).getFirst();
        world.at(1).powerOff();
        world.run(30_000);
        assertThat(world.state.recoveries().get(vm).waiting().reason()).isEqualTo(Waiting.Reason.FILE_LOCKS);
        assertThat(world.until(68_000, () -> world.runningOn(vm) != null)).isGreaterThan(62_200);
    }

    @Test
    void versionIsStoredOnceAllHostsHaveTakenTheSame() {
        Datastore.Nfs export = new Datastore.Nfs("nas1", "/vms", "");
        World nas = World.withDefaults(3, 3, SharedPath.mounted(FakeHost.STORE, export));
        NfsMount three = new NfsMount(NfsMount.Flaw.NONE, "3", 0);
        NfsMount four = new NfsMount(NfsMount.Flaw.LOST_LOCKS, "4.2", 90_000);
        nas.told = (host, report) -> Told.storage(report, host.equals(World.host(2)) ? four : three, 0);
        nas.run(2000);
        assertThat(nas.state.datastores().get(FakeHost.STORE).location())
                .isEqualTo(SharedPath.mounted(FakeHost.STORE, export));
        assertThat(Told.alarms(nas)).containsExactly(Message.ALARM_NFS_UNSAFE);
        assertThat(nas.request(new Request.SetEvacuating(FakeHost.STORE, true))).isNull();

        for (NfsMount mount : List.of(three, four)) {
            nas.told = (host, report) -> Told.storage(report, mount, 0);
            nas.run(2000);
            assertThat(nas.state.datastores().get(FakeHost.STORE).location())
                    .isEqualTo(SharedPath.mounted(FakeHost.STORE, export.withVersion("3")));
        }
        assertThat(nas.state.datastores().get(FakeHost.STORE).evacuating()).isTrue();
        assertThat(Told.findings(nas)).contains(Finding.MOUNT_UNSAFE);
        assertThat(nas.firstRunsGoOn()).isTrue();
    }

    @Test
    void oneExportIsOneDatastoreHoweverItIsWritten() {
        assertThat(add("one", "NAS1", "/export/vms")).isNull();
        assertThat(add("two", "nas1", "/export//vms/").message()).isEqualTo(Refusal.REJECT_LOCATION_TAKEN);
        assertThat(add("three", "-osoft", "/export").message()).isEqualTo(Refusal.REJECT_NFS);
        assertThat(add("four", "nas2", "/export/vms")).isNull();
    }

    private Rejected add(String name, String server, String export) {
        DatastoreId id = new DatastoreId(name);
        return world.request(new Request.AddDatastore(new Datastore(
                id, name, Datastore.Location.SharedPath.mounted(id, new Datastore.Nfs(server, export, "")))));
    }

    @Test
    void sanWhoseMetadataFillHalfTheirRoomIsAnAlarm() {
        mounted(null, 55);
        assertThat(Told.alarms(world)).containsExactly(Message.ALARM_SAN_METADATA);
        mounted(null, 20);
        assertThat(Told.alarms(world)).isEmpty();
    }

    @Test
    void aHostThatDialsItsNfsServerAMinuteAfterTheOthersKeepsItsGuests() {
        world.withTwoLegs();
        mounted(new NfsMount(NfsMount.Flaw.NONE, "3", 0), 0);
        world.hosts.values().forEach(host -> host.storageCut = true);
        world.run(120_000);
        world.at(2).storageCut = false;
        world.at(3).storageCut = false;
        world.run(62_000);
        assertThat(world.firstRunsGoOn()).isTrue();
        world.until(35_000, () -> world.on(1).isEmpty());
    }
}
