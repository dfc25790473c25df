package io.holdfast.core.decision.readiness;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.GuestCpu;
import io.holdfast.core.health.HostHardware;
import io.holdfast.core.health.LeaderInstant;
import io.holdfast.core.health.LeaseLegs;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.PlaneState;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.SlotVm;
import io.holdfast.core.health.UplinkStatus;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.readiness.Outage;
import io.holdfast.core.settings.LeaseProfile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stands in for a host in a {@link WhatIf}. It goes on from the host's last report, and obeys every command. */
final class PlayedHost {
    private final Report last;
    private final boolean granted;
    private final Map<VmId, Vm> vms;
    private final Map<VmId, VmStatus> runs = new TreeMap<>();
    private final Map<VmId, GuestCpu> cpus = new TreeMap<>();
    private @Nullable Outage outage;
    private long outageMillis;
    private long reports;
    private boolean power = true;

    PlayedHost(Report last, Map<VmId, Vm> vms, boolean granted) {
        this.granted = granted;
        this.last = last;
        this.vms = vms;
        last.vms().stream()
                .filter(run -> run.state() != VmState.ENDED && vms.containsKey(run.vm()))
                .forEach(this::put);
        last.hardware().guestCpus().forEach(guests -> guests.vms().forEach(vm -> setCpu(vm, guests.cpu())));
    }

    void suffer(Outage failure) {
        outage = failure;
        power &= failure.plane() != Outage.Plane.POWER;
    }

    void powerOff() {
        power = false;
    }

    boolean power() {
        return power;
    }

    boolean bmcDead() {
        return outage != null && outage.silences() && !outage.bmcSurvives();
    }

    boolean reachable() {
        return power && !lacks(Outage.Plane.MANAGEMENT, "");
    }

    private boolean lacks(Outage.Plane plane, String part) {
        return outage != null && outage.cuts(plane, part);
    }

    private boolean lacksDisk(VmId vm) {
        return lostDatastore(vm) != null;
    }

    boolean renews(DatastoreId datastore) {
        return power
                && !lacks(Outage.Plane.STORAGE, datastore.value())
                && last.leases().stream()
                        .anyMatch(lease -> lease.renews() && lease.datastore().equals(datastore));
    }

    void put(VmStatus run) {
        runs.put(run.vm(), run);
    }

    @Nullable
    GuestCpu cpuOf(VmId vm) {
        return cpus.get(vm);
    }

    /** One that is unread today would stay so for the whole play, so it counts as not told. */
    void setCpu(VmId vm, @Nullable GuestCpu cpu) {
        if (cpu == null || cpu.unread()) {
            cpus.remove(vm);
        } else {
            cpus.put(vm, cpu);
        }
    }

    private HostHardware hardware() {
        Map<GuestCpu, List<VmId>> guests = new LinkedHashMap<>();
        cpus.forEach(
                (vm, cpu) -> guests.computeIfAbsent(cpu, _ -> new ArrayList<>()).add(vm));
        return new HostHardware(
                List.of(),
                0,
                0,
                guests.entrySet().stream()
                        .map(alike -> new GuestCpu.OfGuests(alike.getKey(), alike.getValue()))
                        .toList(),
                last.hardware().networking(),
                last.hardware().devices(),
                last.hardware().diskRefusesWrites());
    }

    void end(VmId vm, long run, EndCause cause) {
        runs.computeIfPresent(
                vm,
                (id, its) -> its.run() == run && its.state() != VmState.ENDED
                        ? new VmStatus(vm, run, VmState.ENDED, cause, "")
                        : its);
    }

    void forget(VmId vm, long run) {
        runs.values().removeIf(its -> its.vm().equals(vm) && its.run() == run);
    }

    /** The VMs that run here with all their disks and networks. */
    Stream<VmId> serving() {
        return runs.values().stream()
                .filter(run -> power && run.state() != VmState.ENDED && run.state() != VmState.INCOMING)
                .map(VmStatus::vm)
                .filter(vm -> outage == null
                        || (!lacksDisk(vm)
                                && requireNonNull(vms.get(vm)).connectedNetworks().stream()
                                        .noneMatch(network -> lacks(Outage.Plane.BUSINESS, network))));
    }

    /** The network that a guest here has lost although it runs and has its disks; null: there is none. */
    @Nullable
    String lostNetwork(VmId vm) {
        boolean runsHere =
                power && runs.values().stream().anyMatch(run -> run.vm().equals(vm) && run.state() == VmState.RUNNING);
        return !runsHere || lacksDisk(vm)
                ? null
                : requireNonNull(vms.get(vm)).connectedNetworks().stream()
                        .filter(network -> lacks(Outage.Plane.BUSINESS, network))
                        .findFirst()
                        .orElse(null);
    }

    /** A datastore of this VM that the outage has taken from this host; null: there is none. */
    @Nullable
    DatastoreId lostDatastore(VmId vm) {
        return requireNonNull(vms.get(vm)).writableDatastores().stream()
                .filter(datastore -> lacks(Outage.Plane.STORAGE, datastore.value()))
                .findFirst()
                .orElse(null);
    }

    /**
     * Lets time pass. A host that has lost a lease ends the VMs with a disk there: a parked one serves nobody either.
     */
    void pass(long millis, LeaseProfile lease) {
        outageMillis += outage == null ? 0 : millis;
        if (outageMillis >= lease.lossMillis() && !livesOnGrants()) {
            List.copyOf(runs.values()).stream()
                    .filter(run -> lacksDisk(run.vm()))
                    .forEach(run -> end(run.vm(), run.run(), EndCause.SELF_FENCED));
        }
    }

    /** Its lease slot after one more renewal. */
    LeaseObservation renewed(LeaseObservation slot) {
        List<SlotVm> listed = runs.values().stream()
                .map(run -> new SlotVm(run.vm(), run.run(), run.state() == VmState.ENDED))
                .toList();
        return new LeaseObservation(
                slot.datastore(),
                slot.host(),
                slot.generation(),
                slot.sequence() + 1,
                0,
                true,
                reachable() ? slot.management() : PlaneState.FAULT,
                slot.business(),
                slot.mailboxAcknowledged(),
                listed);
    }

    private boolean livesOnGrants() {
        return granted && reachable();
    }

    private LeaseStatus later(LeaseStatus lease, LeaseProfile profile, LeaderInstant now) {
        if (!lacks(Outage.Plane.STORAGE, lease.datastore().value())) {
            return lease.with(lease.legs(), now);
        }
        boolean silent = outageMillis >= profile.lossMillis();
        boolean held = lease.held() && (!silent || livesOnGrants());
        return new LeaseStatus(lease.datastore(), lease.generation(), lease.sequence(), outageMillis, held, "", 0)
                .with(new LeaseLegs(granted, held && silent, 0, false, false, false), LeaderInstant.UNKNOWN)
                .with(lease.lateWrites());
    }

    /** @param slots of all other hosts */
    Report report(List<LeaseObservation> slots, LeaseProfile profile, LeaderInstant now) {
        List<LeaseStatus> leases =
                last.leases().stream().map(lease -> later(lease, profile, now)).toList();
        List<UplinkStatus> uplinks = last.uplinks().stream()
                .map(link -> lacks(Outage.Plane.BUSINESS, link.network())
                        ? new UplinkStatus(link.interfaceName(), link.network(), false, true)
                        : link)
                .toList();
        List<DatastoreId> read =
                leases.stream().map(LeaseStatus::datastore).filter(this::renews).toList();
        reports++;
        return new Report(
                last.sequence() + reports,
                leases,
                List.copyOf(runs.values()),
                uplinks,
                slots.stream().filter(slot -> read.contains(slot.datastore())).toList(),
                last.libvirtConnected(),
                last.watchdog(),
                last.highestEpoch(),
                last.cpuLoadCores(),
                last.memoryUsedBytes(),
                last.inventoryComplete(),
                last.managementUplinks(),
                last.highestCommit(),
                last.leaseProfile(),
                last.sentNanos(),
                last.serviceMemoryBytes(),
                hardware());
    }
}
