package io.holdfast.agent.vm;

import io.holdfast.agent.encryption.VolumeKeys;
import io.holdfast.agent.lease.DatastoreLease;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.lease.StrangerWatch;
import io.holdfast.agent.passthrough.Device;
import io.holdfast.agent.passthrough.DeviceChoice;
import io.holdfast.agent.passthrough.GivenDevice;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.storage.Sharing;
import io.holdfast.agent.storage.drivers.DrillDisks;
import io.holdfast.agent.storage.drivers.FileOwners;
import io.holdfast.agent.system.Architecture;
import io.holdfast.agent.vm.arm.Virt;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.disk.KeyIds;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.OwnershipRecord;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a run must pass before a process of it may exist on this host, started or incoming from another host (safety
 * argument, section 1), in this order, each checked again as late as possible: epoch, not ended here, every disk's
 * lease held in the generation that was meant, ownership record on every datastore, journal.
 */
public final class Admission {
    /** Why a run is refused, with the code that the manager goes by. */
    public static final class Refusal extends Exception {
        private final String code;

        public Refusal(String code, String message) {
            super(message);
            this.code = code;
        }

        public String code() {
            return code;
        }

        public String text() {
            return String.valueOf(getMessage());
        }
    }

    private static final String SITE_LEASE = "site-lease";

    private final VmCommands.Parts parts;
    private final DiskWork diskWork;

    public Admission(VmCommands.Parts parts) {
        this.parts = parts;
        diskWork = new DiskWork(parts);
    }

    /**
     * Everything before the process can exist: any failure here means that nothing runs. Gives the domain.
     *
     * @param localRun among the local runs already, so that a fence or a stop meanwhile reaches it
     * @param phase as it's written down
     */
    public String admit(
            long epoch, StartVm start, LocalRun localRun, RunJournal.Phase phase, DomainXml.Environment environment)
            throws Refusal, IOException {
        checkStillAllowed(epoch, start.getGenerationsList(), localRun.datastores());
        for (String datastore : localRun.datastores()) {
            // Before anything touches its path, or claims the VM there.
            parts.drivers().copies().refuse(datastore);
        }
        if (Sharing.member(start) && (phase != RunJournal.Phase.STARTING || start.hasMemory())) {
            throw new IllegalArgumentException("a VM with a shared disk must boot; it can't go on from its memory");
        }
        requireArchitecture(start, Architecture.host());
        List<GivenDevice> given = start.getDevicesCount() == 0 ? List.of() : takeDevices(start, phase);
        List<Disk> volumes = start.getDisksList().stream()
                .filter(disk -> !DrillDisks.is(disk))
                .toList();
        FileOwners owners =
                new FileOwners(start, volumes, phase == RunJournal.Phase.STARTING, environment.datastores());
        String xml = DomainXml.of(start, environment, false, given, owners.label());
        try {
            StorageLogin.tell(
                    parts.hypervisor(),
                    start.getDisksList().stream()
                            .map(Disk::getDatastoreId)
                            .distinct()
                            .toList(),
                    environment.datastores());
            prepareKeys(start, localRun);
        } catch (Hypervisor.Failure e) {
            throw new IOException(e.getMessage(), e);
        }
        for (String datastore : localRun.datastores()) {
            takeOwnership(start, datastore, phase == RunJournal.Phase.STARTING);
        }
        RunJournal.Entry entry = RunJournal.Entry.open(
                localRun.vmId(),
                localRun.run(),
                localRun.name(),
                localRun.datastores(),
                parts.bootId(),
                phase,
                start.getOwnershipIndex());
        if (!parts.journal().starting(entry)) {
            checkNotEnded(localRun);
        }
        parts.drivers().reach(volumes, environment.datastores());
        owners.handOver(FirmwareVolume::is);
        if (phase == RunJournal.Phase.STARTING) {
            parts.drivers().takeOver(start.getVmId(), volumes, environment.datastores());
            // Saved memory knows the disks at their former size.
            diskWork.grow(localRun, start.hasMemory() ? List.of() : volumes);
        }
        if (volumes.size() < start.getDisksCount()) {
            FirmwareStart.prepareDrill(start, parts);
        } else {
            FirmwareStart.prepare(start, phase != RunJournal.Phase.STARTING, environment.datastores(), parts);
        }
        if (start.getHardware().getTuning().getHugePages()
                && parts.hugePages().take(start.getVmId(), start.getMemoryBytes(), () -> awaited(localRun))) {
            xml = DomainXml.of(start, environment, true, given, owners.label());
        }
        checkStillAllowed(epoch, start.getGenerationsList(), localRun.datastores());
        checkSiteLease(start);
        checkNotEndedElsewhere(localRun);
        return xml;
    }

    static void requireArchitecture(StartVm start, Architecture host) {
        Architecture guest = Virt.architecture(start.getHardware());
        if (guest != host) {
            throw new IllegalArgumentException("the VM is made for " + guest.word() + ", and this host is "
                    + host.word() + "; run it in a cluster of its own architecture");
        }
    }

    /** They are the run's until it leaves the local runs, also when it fails to start. */
    private List<GivenDevice> takeDevices(StartVm start, RunJournal.Phase phase) throws Refusal {
        if (phase != RunJournal.Phase.STARTING || start.hasMemory()) {
            throw new IllegalArgumentException(
                    "a VM with a device of its host must boot; it can't go on from its memory");
        }
        if (start.getDisksList().stream().anyMatch(DrillDisks::is)) {
            throw new IllegalArgumentException("a drill copy is isolated, so it gets no device of its host");
        }
        try {
            List<Device> present = Device.all(Device.SYSFS);
            synchronized (parts.localRuns()) {
                List<GivenDevice> given = new DeviceChoice(
                                present, parts.localRuns().deviceHolders().keySet())
                        .choose(start.getDevicesList());
                parts.localRuns().change(start.getVmId(), start.getRun(), r -> r.holding(GivenDevice.addresses(given)));
                return given;
            }
        } catch (DeviceChoice.NoDevice e) {
            throw new Refusal("no-device", String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new Refusal("no-device", "the host's devices can't be read: " + e);
        }
    }

    private void prepareKeys(StartVm start, LocalRun localRun) throws Refusal, Hypervisor.Failure, IOException {
        List<String> keys = start.getDisksList().stream()
                .map(disk -> KeyIds.of(disk.getVolume()))
                .filter(key -> !key.isEmpty())
                .distinct()
                .toList();
        for (String key : keys) {
            try {
                VolumeKeys.require(key);
            } catch (IOException missing) {
                throw new Refusal("no-key", String.valueOf(missing.getMessage()));
            }
            StorageLogin.tellKey(parts.hypervisor(), key);
        }
        if (!keys.isEmpty()) {
            new QemuLog(ConsoleLogs.DIRECTORY).keepInMemory(localRun);
        }
        if (FirmwareStart.encrypted(start)) {
            ConsoleLogs.prepareMemory(localRun);
        }
    }

    private boolean awaited(LocalRun wanted) {
        return parts.localRuns()
                .find(wanted.vmId())
                .filter(r -> r.run() == wanted.run() && r.awaited())
                .isPresent();
    }

    /**
     * The datastores whose leases guard a run, sorted: each with a writable disk, and each whose generation the manager
     * names.
     */
    public static Set<String> leasedDatastores(StartVm start) {
        Set<String> leased = new TreeSet<>();
        for (Disk disk : start.getDisksList()) {
            String datastore = disk.getDatastoreId();
            if (!disk.getReadOnly()
                    || start.getGenerationsList().stream()
                            .anyMatch(named ->
                                    !named.getSpare() && named.getDatastoreId().equals(datastore))) {
                leased.add(datastore);
            }
        }
        return leased;
    }

    /** Also asked before the keeper hears of a run: it would kill one that has no lease. */
    public void checkSiteLease(StartVm start) throws Refusal {
        if (parts.leases().sites().obstacle(start) instanceof String obstacle) {
            throw new Refusal(SITE_LEASE, obstacle);
        }
    }

    /** Every call to such a QEMU would hang. */
    public void checkNotSiteFrozen(LocalRun run) throws Refusal {
        if (parts.leases().siteFrozen(run.vmId(), run.run())) {
            throw new Refusal(SITE_LEASE, "the guest is frozen, because its site lease has lapsed");
        }
    }

    public void checkNotEnded(LocalRun wanted) throws Refusal {
        long ended = parts.journal().highestEnded(wanted.vmId());
        if (wanted.run() <= ended) {
            throw new Refusal("run-ended", "run " + ended + " has ended here; only a higher run can be started");
        }
    }

    /** Fenced or stopped while it was being prepared. */
    private void checkNotEndedElsewhere(LocalRun wanted) throws Refusal {
        boolean ending = parts.localRuns()
                .find(wanted.vmId())
                .filter(r -> r.run() == wanted.run() && r.intended() == EndCause.END_CAUSE_NONE)
                .isEmpty();
        if (ending) {
            throw new Refusal("ended-meanwhile", "the run was stopped while it was being prepared");
        }
    }

    /**
     * The epoch is the highest, and every one of these leases is held in the generation that the command was meant for.
     */
    public void checkStillAllowed(long epoch, List<LeaseGeneration> generations, Set<String> datastores)
            throws Refusal {
        if (epoch < parts.epochs().highest()) {
            throw new Refusal("epoch-old", "a manager of a higher epoch leads now");
        }
        if (!parts.leases().guardRuns()) {
            throw new Refusal("host-stops", "the lease keeper of this host has been stopped");
        }
        for (String datastore : datastores) {
            List<LeaseGeneration> meant = generations.stream()
                    .filter(g -> g.getDatastoreId().equals(datastore))
                    .toList();
            Optional<DatastoreLease> lease = parts.leases().find(datastore);
            if (meant.isEmpty() || lease.isEmpty()) {
                throw new Refusal(
                        "generation", "the command or this host has no lease generation for datastore " + datastore);
            }
            LeaseStatus own = lease.get().status().build();
            if (own.getStorageSilent()) {
                throw new Refusal("generation", "datastore " + datastore + " does not answer this host");
            }
            if (!own.getHeld() || own.getGeneration() != meant.getFirst().getGeneration()) {
                throw new Refusal(
                        "generation",
                        "the command is meant for lease generation "
                                + meant.getFirst().getGeneration() + " on datastore " + datastore + ", this host "
                                + (own.getHeld() ? "holds" : "does not hold") + " generation " + own.getGeneration());
            }
        }
    }

    private void takeOwnership(StartVm start, String datastore, boolean afresh) throws IOException, Refusal {
        DatastoreLease lease = parts.leases()
                .find(datastore)
                .orElseThrow(() -> new IOException("the lease on " + datastore + " is gone"));
        long offset = LeaseAreaLayout.ownershipOffset(start.getOwnershipIndex());
        Decoded<OwnershipRecord> found =
                OwnershipRecord.decode(lease.use(area -> area.read(offset, LeaseAreaLayout.OWNERSHIP_BYTES)));
        OwnershipRecord none = new OwnershipRecord(start.getVmId(), 0, "", 0);
        OwnershipRecord before = switch (found) {
            case Decoded.Empty<OwnershipRecord> empty -> none;
            case Decoded.Unreadable<OwnershipRecord>(String why) ->
                throw new Refusal("ownership", "ownership record on " + datastore + " is unreadable: " + why);
            case Decoded.Present<OwnershipRecord>(OwnershipRecord owner) -> {
                checkOwner(start, owner, datastore);
                yield owner.vmId().equals(start.getVmId()) ? owner : none;
            }
        };
        checkNoStranger(lease.strangers(), before, datastore);
        OwnershipRecord own = new OwnershipRecord(
                start.getVmId(),
                start.getRun(),
                parts.hostId(),
                afresh ? start.getRun() : before.startedRun(),
                afresh ? start.getSignature() : before.signature());
        lease.use(area -> {
            area.write(offset, own.encode(), LeaseArea.Durability.FLUSHED);
            return true;
        });
    }

    /**
     * The manager has a proof against every host that it knows, whatever their slots still list. Against a stranger it
     * has none. The slots are read anew only when the record names one, so a failover does not wait for that.
     */
    private static void checkNoStranger(StrangerWatch strangers, OwnershipRecord last, String datastore)
            throws IOException, Refusal {
        if (!last.hostId().isEmpty() && strangers.strange(last.hostId())) {
            strangers.refresh();
        }
        String host = strangers.runs().get(last.vmId());
        if (host != null) {
            throw new Refusal(
                    "ownership",
                    "the slot of host " + host + " on " + datastore
                            + " still lists the VM, and that host is not in the inventory; shut the guest down there");
        }
    }

    private void checkOwner(StartVm start, OwnershipRecord owner, String datastore) throws Refusal {
        if (!owner.vmId().equals(start.getVmId())) {
            return;
        }
        boolean another = owner.run() == start.getRun() && !owner.hostId().equals(parts.hostId());
        if (owner.run() > start.getRun() || another) {
            throw new Refusal(
                    "ownership",
                    "ownership record on " + datastore + " shows run " + owner.run() + " of host " + owner.hostId());
        }
    }
}
