package io.holdfast.core.inventory;

import io.holdfast.core.cpu.CpuAllocation;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A virtual machine as configured.
 *
 * @param cpuCores virtual cores, at least 1
 * @param ownershipIndex index of its ownership record in the lease area of every datastore with a disk of it, 0..8191;
 *     in a request -1
 * @param next what it becomes at its next start; null: what it is
 * @param tags words by which people group VMs, sorted
 * @param notes what people want to know of it
 * @param schedule when it is started and shut down by itself; null: never
 * @param shutdown how its live run was told to end; null: it was not
 * @param slots where its devices sit, and where disks sat that went. Read them through {@link Slots#of}
 * @param contact whom to ask about it
 * @param displayName its name as people write it; empty: it has only its name
 * @param folder id of its folder; empty, or a folder that is gone: it lies in none
 * @param limits on its disks and cards
 * @param cpu its CPU shares and its reservation
 * @param nestedVirtualization its guest can be a hypervisor, from its next start on
 * @param replica its part in a plan with two sites; null: it is not replicated
 * @param generation rises whenever its disks may have gone back in time. The core alone sets it
 * @param loans its disks that other VMs have for a while. They are not among its disks meanwhile
 * @param biosUuid the SMBIOS UUID that it has brought along, in lower case; empty: its guest sees its id
 */
@RecordBuilder
public record Vm(
        VmId id,
        String name,
        int cpuCores,
        long memoryBytes,
        List<Disk> disks,
        List<Nic> nics,
        Boot boot,
        RequestedState requested,
        RestartPriority priority,
        int ownershipIndex,
        HaSettings ha,
        Hardware hardware,
        @Nullable NextStart next,
        List<String> tags,
        String notes,
        @Nullable PowerSchedule schedule,
        @Nullable Shutdown shutdown,
        List<Slot> slots,
        String contact,
        String displayName,
        String folder,
        IoLimits limits,
        CpuAllocation cpu,
        boolean nestedVirtualization,
        @Nullable Replica replica,
        long generation,
        Origin origin,
        List<Loan> loans,
        String biosUuid)
        implements VmBuilder.With {
    /** The lease area has this many ownership records. */
    public static final int OWNERSHIP_RECORDS = 8192;

    public Vm {
        disks = List.copyOf(disks);
        nics = List.copyOf(nics);
        slots = List.copyOf(slots);
        loans = List.copyOf(loans);
        tags = tags.stream().distinct().sorted().toList();
    }

    /**
     * Changes that a running VM can't take. Its record stays what the live run is, for proofs and capacity go by that.
     */
    public record NextStart(int cpuCores, long memoryBytes, Hardware hardware) {}

    /**
     * Where a VM came from. It outlives its template, so it keeps that template's name and version as they were.
     *
     * @param createdWallMillis 0: not known
     * @param templateId empty: it is of no template
     * @param address the static address that its guest was given, without a prefix; empty: none
     * @param customized a customization sets its guest's network up, whatever MAC addresses the adapters have
     */
    public record Origin(
            long createdWallMillis,
            String templateId,
            String templateName,
            String templateVersion,
            String address,
            boolean customized) {
        public static final Origin UNKNOWN = new Origin(0, "", "", "", "", false);

        /** Stands in a request for the time at which the core adds the VM. */
        public static final long NOW = -1;

        public Origin withCreated(long wallMillis) {
            return new Origin(wallMillis, templateId, templateName, templateVersion, address, customized);
        }

        public Origin withAddress(String other) {
            return new Origin(createdWallMillis, templateId, templateName, templateVersion, other, customized);
        }

        public Origin withCustomized(boolean other) {
            return new Origin(createdWallMillis, templateId, templateName, templateVersion, address, other);
        }
    }

    /** @param order the ids of all disks of the owner, by which this one finds its position again */
    public record Loan(Disk disk, List<String> order) {
        public Loan {
            order = List.copyOf(order);
        }
    }

    /** A VM without notes. */
    public Vm(
            VmId id,
            String name,
            int cpuCores,
            long memoryBytes,
            List<Disk> disks,
            List<Nic> nics,
            Boot boot,
            RequestedState requested,
            RestartPriority priority,
            int ownershipIndex,
            HaSettings ha,
            Hardware hardware) {
        this(
                id,
                name,
                cpuCores,
                memoryBytes,
                disks,
                nics,
                boot,
                requested,
                priority,
                ownershipIndex,
                ha,
                hardware,
                null,
                List.of(),
                "",
                null,
                null,
                List.of(),
                "",
                "",
                "",
                IoLimits.NONE,
                CpuAllocation.USUAL,
                false,
                null,
                0,
                Origin.UNKNOWN,
                List.of(),
                "");
    }

    /** A VM of the kind that all were once. */
    public Vm(
            VmId id,
            String name,
            int cpuCores,
            long memoryBytes,
            List<Disk> disks,
            List<Nic> nics,
            Boot boot,
            RequestedState requested,
            RestartPriority priority,
            int ownershipIndex,
            HaSettings ha) {
        this(
                id,
                name,
                cpuCores,
                memoryBytes,
                disks,
                nics,
                boot,
                requested,
                priority,
                ownershipIndex,
                ha,
                Hardware.CLASSIC);
    }

    /** Returns a stopped VM with the default settings, and without cores, memory or devices. */
    public static Vm blank(VmId id, String name) {
        return new Vm(
                id,
                name,
                0,
                0,
                List.of(),
                List.of(),
                Boot.FROM_DISK,
                RequestedState.STOPPED,
                RestartPriority.MEDIUM,
                -1,
                HaSettings.DEFAULT);
    }

    /** Null: it has a BIOS, or an older version made it, and its firmware's state lies beside its first disk. */
    public @Nullable Disk firmwareDisk() {
        for (Disk disk : disks) {
            if (disk.firmware()) {
                return disk;
            }
        }
        return null;
    }

    /** A text that people write, by the name of its field. */
    public record FreeText(String field, String text, int longest) {}

    public List<FreeText> freeTexts() {
        return List.of(new FreeText("notes", notes, 4000), new FreeText("contact", contact, 200));
    }

    /** The SMBIOS UUID that its guest sees. */
    public String guestUuid() {
        return biosUuid.isEmpty() ? id.value() : biosUuid;
    }

    /** The models of all its adapters, and that of a new one. */
    public List<GuestDevices.NicModel> nicModels() {
        return Stream.concat(
                        Stream.of(hardware.devices().nicModel()),
                        nics.stream().flatMap(nic -> Stream.ofNullable(nic.model())))
                .toList();
    }

    /** What people call it. */
    public String title() {
        return displayName.isEmpty() ? name : displayName;
    }

    /** It has a shared disk, so its guest must never stand still and then go on. */
    public boolean sharesDisks() {
        for (Disk disk : disks) {
            if (disk.shared()) {
                return true;
            }
        }
        return false;
    }

    /** It gets a device of its host, which goes on working while the guest stands still. */
    public boolean hasPassthrough() {
        return !hardware.devices().passthrough().isEmpty();
    }

    /** Of its first encrypted disk; empty: it has none. */
    public String keyId() {
        for (Disk disk : disks) {
            if (disk.encrypted()) {
                return disk.keyId();
            }
        }
        return "";
    }

    /** At least one of its disks is. */
    public boolean encrypted() {
        return !keyId().isEmpty();
    }

    /** The disks that its guest sees. */
    public List<Disk> guestDisks() {
        return disks.stream()
                .filter(disk -> !disk.firmware() && !(onStandby() && Replica.isJournal(disk)))
                .toList();
    }

    /** Cloud-init has tied its guest's network to its MAC addresses. A customized guest's seed sets nothing up. */
    public boolean usesCloudInit() {
        return !origin.customized() && disks.stream().anyMatch(disk -> disk.id().equals(Disk.SEED));
    }

    /** It stands for a VM of the peer site, and its guest must not run. */
    public boolean onStandby() {
        return replica != null && replica.role() != Replica.Role.PRIMARY;
    }

    /** It is a replica, and shares no network with that VM. So both may have one MAC address. */
    public boolean standsByApartFrom(Vm other) {
        return onStandby()
                && !other.onStandby()
                && nics.stream()
                        .noneMatch(nic -> other.nics.stream()
                                .anyMatch(its -> its.network().equals(nic.network())));
    }

    /** {@link #replica} of a VM that is known to have one. */
    public Replica part() {
        return Objects.requireNonNull(replica);
    }

    /** Datastores with a disk of this VM, read-only ones included, each once, sorted. */
    public List<DatastoreId> datastores() {
        if (disks.size() == 1) {
            return List.of(disks.getFirst().datastore());
        }
        TreeSet<DatastoreId> result = new TreeSet<>();
        disks.forEach(disk -> result.add(disk.datastore()));
        return List.copyOf(result);
    }

    /** The networks whose faults its guest feels. */
    public List<String> connectedNetworks() {
        return nics.stream().filter(Nic::connected).map(Nic::network).toList();
    }

    /** A network adapter of it is disconnected. */
    public boolean disconnected() {
        return !nics.stream().allMatch(Nic::connected);
    }

    /** This VM with other network interfaces. Cards that only get new addresses keep their slots. */
    @Override
    public Vm withNics(List<Nic> other) {
        return but().nics(other).slots(Slots.following(slots, nics, other)).build();
    }

    /** This VM on the machine version that its run has. Another one that waits for the next start goes on waiting. */
    public Vm runningOn(String machineVersion) {
        Hardware computer = hardware.withMachineVersion(machineVersion);
        if (next == null) {
            return withHardware(computer);
        }
        Hardware later = next.hardware().machineVersion().equals(hardware.machineVersion())
                ? next.hardware().withMachineVersion(machineVersion)
                : next.hardware();
        NextStart wanted = new NextStart(next.cpuCores(), next.memoryBytes(), later);
        boolean same = wanted.equals(new NextStart(cpuCores, memoryBytes, computer));
        return sized(cpuCores, memoryBytes, computer, same ? null : wanted);
    }

    /** The ids of the disks that the firmware tries, in order. */
    public List<String> bootDisks() {
        List<String> present = Slots.disks(this).stream().map(Disk::id).toList();
        List<String> chosen =
                hardware.bootDisks().stream().filter(present::contains).toList();
        return chosen.isEmpty() ? present.stream().limit(1).toList() : chosen;
    }

    /** This VM with another disc wherever it has that one, also at its next start. */
    public Vm withDiscReplaced(Hardware.Disc former, Hardware.Disc disc) {
        NextStart then = next == null
                ? null
                : new NextStart(
                        next.cpuCores(), next.memoryBytes(), next.hardware().withDiscReplaced(former, disc));
        return but().hardware(hardware.withDiscReplaced(former, disc))
                .next(then)
                .build();
    }

    /** What it becomes at its next start. */
    public Vm atNextStart() {
        if (next == null) {
            return this;
        }
        Hardware computer = next.hardware().withDiscsOf(hardware, hardware);
        return sized(next.cpuCores(), next.memoryBytes(), computer, null);
    }

    /**
     * This VM as the computer that {@code running} is; what differs waits for the next start, but for the disc in the
     * drive.
     */
    public Vm waitingFor(Vm running) {
        Hardware computer = running.hardware.withDiscsOf(hardware, running.hardware);
        NextStart wanted = new NextStart(cpuCores, memoryBytes, hardware);
        NextStart present = new NextStart(running.cpuCores, running.memoryBytes, computer);
        return sized(running.cpuCores, running.memoryBytes, computer, wanted.equals(present) ? null : wanted);
    }

    /** It has a tuning or limits. */
    public boolean tuned() {
        return !hardware.tuning().equals(Tuning.NONE) || !limits.equals(IoLimits.NONE);
    }

    /** Whether its run can take this size: it is no smaller, and within its {@link Tuning}. */
    public boolean canGrowTo(int cores, long memory) {
        Tuning tuning = hardware.tuning();
        return cores >= cpuCores
                && cores <= Math.max(cpuCores, tuning.maxCpuCores())
                && memory >= memoryBytes
                && memory <= Math.max(memoryBytes, tuning.maxMemoryBytes())
                && (memory - memoryBytes) % Tuning.MEMORY_STEP_BYTES == 0;
    }

    /** This VM after its run has grown. What has grown is also that large at the next start. */
    public Vm grownTo(int cores, long memory) {
        Vm later = atNextStart();
        return later.but()
                .cpuCores(cores == cpuCores ? later.cpuCores : cores)
                .memoryBytes(memory == memoryBytes ? later.memoryBytes : memory)
                .build()
                .waitingFor(sized(cores, memory, hardware, null));
    }

    /** This VM with other words about it. */
    public Vm described(List<String> otherTags, String otherNotes) {
        return but().tags(otherTags).notes(otherNotes).build();
    }

    private Vm sized(int cores, long memory, Hardware computer, @Nullable NextStart later) {
        return but().cpuCores(cores)
                .memoryBytes(memory)
                .hardware(computer)
                .next(later)
                .build();
    }

    /**
     * Datastores with a writable disk of this VM. Each of them needs a proof before another run may begin. A VM without
     * a writable disk needs a proof about its host or its process.
     */
    public List<DatastoreId> writableDatastores() {
        TreeSet<DatastoreId> result = new TreeSet<>();
        for (Disk disk : disks) {
            if (!disk.readOnly()) {
                result.add(disk.datastore());
            }
        }
        return List.copyOf(result);
    }

    /** Begins a changed copy. Another VM is made from this one by {@code Derivation}. */
    public VmBuilder but() {
        return with();
    }
}
