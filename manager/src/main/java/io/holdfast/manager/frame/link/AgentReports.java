package io.holdfast.manager.frame.link;

import io.holdfast.core.Event;
import io.holdfast.core.cpu.Architecture;
import io.holdfast.core.dates.TimeZones;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.GuestCpu;
import io.holdfast.core.health.GuestHeartbeat;
import io.holdfast.core.health.GuestLayout;
import io.holdfast.core.health.HostHardware;
import io.holdfast.core.health.LeaderInstant;
import io.holdfast.core.health.LeaseLegs;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.LinkTrouble;
import io.holdfast.core.health.LunPath;
import io.holdfast.core.health.MemoryCopy;
import io.holdfast.core.health.NfsMount;
import io.holdfast.core.health.PeerAnswer;
import io.holdfast.core.health.PlaneState;
import io.holdfast.core.health.SlotVm;
import io.holdfast.core.health.Space;
import io.holdfast.core.health.UplinkStatus;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.health.Watchdog;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HostCpu;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Slot;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.passthrough.HostDevice;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.volumes.LateWrites;
import io.holdfast.protocol.agent.CpuAbilities;
import io.holdfast.protocol.agent.Hello;
import io.holdfast.protocol.agent.Layout;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.lease.HandOverMarks;
import io.holdfast.protocol.lease.KilledMarks;
import io.holdfast.protocol.lease.ParkedMarks;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Translates what agents say into events for the core. A value that this version does not know becomes the one that
 * proves nothing.
 */
public final class AgentReports {
    private static final int DIGEST_DIGITS = 20;

    private AgentReports() {}

    /**
     * Hello.
     *
     * @param address from which the agent dialled; empty: unknown
     */
    public static io.holdfast.core.health.Hello hello(Hello hello, String address) {
        return new io.holdfast.core.health.Hello(
                hello.getBootId(),
                hello.getAgentStart(),
                hello.getVersion(),
                hello.getHighestEpoch(),
                hello.getHighestCommit(),
                (int) Math.min(hello.getCpuCores(), Integer.MAX_VALUE),
                hello.getMemoryBytes(),
                hello.getAccelerator(),
                hello.getMachine(),
                address,
                Set.copyOf(hello.getMachineTypesList()),
                hello.getArchitecture().isEmpty() ? Architecture.X86_64.code() : hello.getArchitecture(),
                hello.getLevel());
    }

    /** A report. */
    public static io.holdfast.core.health.Report report(Report report, Map<VmId, Vm> vms) {
        return report(report, vms(report, vms), List.of());
    }

    static List<VmStatus> vms(Report report, Map<VmId, Vm> vms) {
        // A list of this kind is not copied again by the core.
        return List.copyOf(report.getVmsList().stream().map(vm -> vm(vm, vms)).toList());
    }

    /** A report whose VMs and devices are translated already. */
    public static io.holdfast.core.health.Report report(Report report, List<VmStatus> vms, List<HostDevice> devices) {
        return new io.holdfast.core.health.Report(
                report.getSequence(),
                each(report.getLeasesList(), AgentReports::lease),
                vms,
                each(report.getUplinksList(), AgentReports::uplink),
                each(report.getObservationsList(), AgentReports::observation),
                report.getLibvirtConnected(),
                new Watchdog(
                        report.getWatchdog().getArmed(),
                        report.getWatchdog().getPath(),
                        report.getWatchdog().getTimeoutMillis(),
                        report.getWatchdog().getIdentity()),
                report.getHighestEpoch(),
                report.getCpuLoadCores(),
                report.getMemoryUsedBytes(),
                report.getInventoryComplete(),
                each(report.getManagementUplinksList(), AgentReports::uplink),
                report.getHighestCommit(),
                report.hasLeaseProfile() ? profile(report.getLeaseProfile()) : null,
                report.getSentNanos(),
                Math.clamp(report.getServiceMemoryBytes(), 0, 1L << 50),
                new HostHardware(
                        report.getHardware().getAddressesList(),
                        report.getHardware().getCorrectedMemoryErrors(),
                        Math.clamp(report.getHardware().getHugePagePoolBytes(), 0, 1L << 50),
                        guestCpus(report),
                        NetworkReports.of(report),
                        devices,
                        report.getDiskReadOnly()));
    }

    /** For these short lists, a stream would cost more than the translation. */
    private static <T, R> List<R> each(List<T> told, Function<T, R> translate) {
        if (told.isEmpty()) {
            return List.of();
        }
        List<R> all = new ArrayList<>(told.size());
        for (T one : told) {
            all.add(translate.apply(one));
        }
        return all;
    }

    /** What a host can give a guest. */
    public static HostCpu cpu(CpuAbilities told) {
        return new HostCpu(
                told.getVendor(),
                told.getModelsList(),
                told.getFeaturesList(),
                told.getQemuVersion(),
                told.getLibvirtVersion(),
                told.getKernelSeries());
    }

    private static List<GuestCpu.OfGuests> guestCpus(Report report) {
        List<GuestCpu.OfGuests> result = new ArrayList<>();
        for (var told : report.getGuestCpusList()) {
            int position = result.size();
            result.add(new GuestCpu.OfGuests(
                    new GuestCpu(
                            told.getVendor(),
                            told.getModel(),
                            told.getFeatures(),
                            told.getMultiCoreSockets(),
                            told.getHt()),
                    report.getVmsList().stream()
                            .filter(vm -> vm.getCpu() == position
                                    && vm.getState() != io.holdfast.protocol.agent.VmState.VM_ENDED)
                            .map(vm -> new VmId(vm.getVmId()))
                            .toList()));
        }
        return result;
    }

    private static LeaseProfile profile(io.holdfast.protocol.agent.LeaseProfile told) {
        return new LeaseProfile(
                told.getRenewMillis(),
                told.getLossMillis(),
                told.getKillMillis(),
                told.getWatchdogMillis(),
                told.getInFlightMillis(),
                told.getExpiryMillis(),
                told.getClockRateErrorPpm());
    }

    private static UplinkStatus uplink(io.holdfast.protocol.agent.UplinkStatus uplink) {
        LinkTrouble trouble = switch (uplink.getTrouble()) {
            case LINK_MEMBER_DOWN -> LinkTrouble.MEMBER_DOWN;
            case LINK_NO_PARTNER -> LinkTrouble.NO_PARTNER;
            case LINK_ERRORS -> LinkTrouble.ERRORS;
            case LINK_SILENT -> LinkTrouble.SILENT;
            case LINK_SOUND, UNRECOGNIZED -> LinkTrouble.NONE;
        };
        return new UplinkStatus(
                uplink.getInterface(),
                uplink.getNetwork(),
                uplink.getCarrier(),
                uplink.getAdminUp(),
                trouble,
                uplink.getDetail(),
                uplink.getMembers());
    }

    private static LeaseStatus lease(io.holdfast.protocol.agent.LeaseStatus lease) {
        return new LeaseStatus(
                new DatastoreId(lease.getDatastoreId()),
                lease.getGeneration(),
                lease.getSequence(),
                lease.getAgeMillis(),
                lease.getHeld(),
                lease.getError(),
                lease.getLastWriteMillis(),
                lease.getSlow(),
                new Space(lease.getCapacityBytes(), lease.getFreeBytes()),
                lease.getForgedMail(),
                paths(lease.getPathsList()),
                lease.getNoCarrier(),
                new LeaseLegs(
                        lease.getTwoLegs(),
                        lease.getStorageSilent(),
                        Math.max(0, lease.getSincePauseMillis()),
                        lease.getFull(),
                        lease.getUnboundedWrites(),
                        lease.getSeeksStrangers(),
                        lease.getLeadsElsewhere(),
                        lease.getFellBack(),
                        lease.getRetainsWrites()),
                new LeaderInstant(
                        lease.getReadAfter().getEpoch(), lease.getReadAfter().getNanos()),
                lease.hasNfs() ? mount(lease.getNfs()) : null,
                lease.getMetadataPercent(),
                switch (lease.getLateWrites()) {
                    case LATE_WRITES_POSSIBLE -> LateWrites.POSSIBLE;
                    case LATE_WRITES_REFUSED -> LateWrites.REFUSED;
                    case LATE_WRITES_NONE -> LateWrites.NONE;
                    case LATE_WRITES_ENDED -> LateWrites.ENDED;
                    case LATE_WRITES_UNKNOWN, UNRECOGNIZED -> LateWrites.UNKNOWN;
                },
                lease.getPathPauseMillis());
    }

    private static NfsMount mount(io.holdfast.protocol.agent.NfsMount mount) {
        NfsMount.Flaw flaw = switch (mount.getFlaw()) {
            case SOFT -> NfsMount.Flaw.SOFT;
            case LASTING_LOCKS -> NfsMount.Flaw.LASTING_LOCKS;
            case SAFE, UNRECOGNIZED ->
                mount.getVersion().startsWith("4") && !mount.getRecoversLocks()
                        ? NfsMount.Flaw.LOST_LOCKS
                        : NfsMount.Flaw.NONE;
        };
        return new NfsMount(flaw, mount.getVersion(), Math.clamp(mount.getLockMillis(), 0, 3_600_000));
    }

    /** A host's paths to a LUN, as the core knows them. */
    public static List<LunPath> paths(List<io.holdfast.protocol.agent.LunPath> paths) {
        return paths.isEmpty()
                ? List.of()
                : paths.stream()
                        .map(path -> new LunPath(path.getFrom(), path.getTo(), path.getUp()))
                        .toList();
    }

    private static VmStatus vm(VirtualMachine vm, Map<VmId, Vm> vms) {
        return new VmStatus(
                new VmId(vm.getVmId()),
                vm.getRun(),
                state(vm),
                cause(vm),
                vm.getDetail(),
                new GuestHeartbeat(vm.getGuestAnswered(), Math.max(0, vm.getGuestSilentMillis())),
                vm.hasMemoryCopy()
                        ? new MemoryCopy(
                                vm.getMemoryCopy().getTotalBytes(),
                                vm.getMemoryCopy().getRemainingBytes())
                        : null,
                vm.hasLayout() ? layout(vm.getLayout(), vms.get(new VmId(vm.getVmId()))) : null,
                vm.getPausedMillis(),
                vm.getWithoutHugePages(),
                vm.getWithoutNetworkLimit(),
                vm.getWithoutCpuAllocation(),
                vm.getLeasedDatastoresList().stream().map(DatastoreId::new).toList());
    }

    private static GuestLayout layout(Layout layout, @Nullable Vm vm) {
        List<Disk> disks = vm == null ? List.of() : vm.disks();
        return new GuestLayout(
                layout.getMachineVersion(),
                layout.getSlotsList().stream()
                        .map(slot -> new Slot(
                                device(slot.getDevice(), disks), slot.getPci(), slot.getUnit(), slot.getScsi()))
                        .filter(Slot::possible)
                        .toList(),
                layout.getTimeZone().isEmpty()
                        ? ""
                        : TimeZones.find(layout.getTimeZone()).orElse(""));
    }

    /** An agent calls a disk without a serial number by its datastore and a digest of its volume. */
    private static String device(String told, List<Disk> disks) {
        for (Disk disk : told.contains("/") ? disks : List.<Disk>of()) {
            String digest = UUID.nameUUIDFromBytes(disk.volume().getBytes(StandardCharsets.UTF_8))
                    .toString()
                    .replace("-", "");
            if (told.equals(disk.datastore().value() + "/" + digest.substring(0, DIGEST_DIGITS))) {
                return disk.id();
            }
        }
        return told;
    }

    private static VmState state(VirtualMachine vm) {
        return switch (vm.getState()) {
            case VM_STARTING -> VmState.STARTING;
            case VM_RUNNING -> VmState.RUNNING;
            case VM_PAUSED ->
                !vm.getIoError() ? VmState.PAUSED : vm.getWaitsForRoom() ? VmState.NO_ROOM : VmState.IO_ERROR;
            case VM_STOPPING -> VmState.STOPPING;
            case VM_MIGRATING -> VmState.MIGRATING;
            case VM_INCOMING -> VmState.INCOMING;
            case VM_ENDED -> VmState.ENDED;
            case VM_PARKED -> VmState.PARKED;
            case VM_STATE_UNKNOWN, UNRECOGNIZED -> VmState.UNKNOWN;
        };
    }

    private static EndCause cause(VirtualMachine vm) {
        return switch (vm.getEndCause()) {
            case END_CAUSE_COMMANDED -> EndCause.COMMANDED;
            case END_CAUSE_GUEST_SHUTDOWN -> EndCause.GUEST_SHUTDOWN;
            case END_CAUSE_CRASHED -> EndCause.CRASHED;
            case END_CAUSE_SELF_FENCED -> EndCause.SELF_FENCED;
            case END_CAUSE_NEW_BOOT -> EndCause.NEW_BOOT;
            case END_CAUSE_START_FAILED -> EndCause.START_FAILED;
            case END_CAUSE_MIGRATED -> EndCause.MIGRATED;
            case END_CAUSE_DISKS_DONE -> EndCause.DISKS_DONE;
            case END_CAUSE_SUPERSEDED -> EndCause.SUPERSEDED;
            case END_CAUSE_DISKS_FAILED -> EndCause.DISKS_FAILED;
            case END_CAUSE_NONE, UNRECOGNIZED -> EndCause.NONE;
        };
    }

    private static LeaseObservation observation(io.holdfast.protocol.agent.LeaseObservation seen) {
        return new LeaseObservation(
                new DatastoreId(seen.getDatastoreId()),
                new HostId(seen.getHostId()),
                seen.getGeneration(),
                seen.getSequence(),
                seen.getUnchangedMillis(),
                seen.getObserverHeld(),
                plane(seen.getManagement()),
                plane(seen.getBusiness()),
                seen.getMailboxAcknowledged(),
                seen.getVmsCount() == 0
                        ? List.of()
                        : seen.getVmsList().stream()
                                .filter(vm -> !HandOverMarks.isMark(vm))
                                .map(vm -> new SlotVm(
                                        new VmId(vm.getVmId()),
                                        vm.getRun(),
                                        vm.getEnded(),
                                        HandOverMarks.marked(vm, seen.getVmsList()),
                                        ParkedMarks.marked(vm, seen.getVmsList()),
                                        KilledMarks.marked(vm, seen.getVmsList())))
                                .toList(),
                seen.getRunsLeftOut());
    }

    private static PlaneState plane(io.holdfast.protocol.agent.PlaneState state) {
        return switch (state) {
            case PLANE_OK -> PlaneState.OK;
            case PLANE_DEGRADED -> PlaneState.DEGRADED;
            case PLANE_FAULT -> PlaneState.FAULT;
            case PLANE_UNKNOWN, UNRECOGNIZED -> PlaneState.UNKNOWN;
        };
    }

    /** How a command went; what can't be understood has failed, which is no certainty that nothing runs. */
    public static Event.Outcome outcome(Outcome outcome) {
        return switch (outcome) {
            case DONE -> Event.Outcome.DONE;
            case REFUSED -> Event.Outcome.REFUSED;
            case FAILED, OUTCOME_UNKNOWN, UNRECOGNIZED -> Event.Outcome.FAILED;
        };
    }

    /** What a peer found. */
    public static PeerAnswer peerAnswer(io.holdfast.protocol.agent.PeerAnswer answer) {
        return switch (answer) {
            case PEER_AGENT_ANSWERS -> PeerAnswer.AGENT_ANSWERS;
            case PEER_AGENT_SILENT -> PeerAnswer.AGENT_SILENT;
            case PEER_REFUSED -> PeerAnswer.REFUSED;
            case PEER_SILENT -> PeerAnswer.SILENT;
            case PEER_NOT_ASKED, UNRECOGNIZED -> PeerAnswer.NOT_ASKED;
        };
    }
}
