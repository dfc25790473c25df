package io.holdfast.manager.frame.view;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.core.Alarm;
import io.holdfast.core.State;
import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.guests.Loans;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.MemoryCopy;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.readiness.Protection;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.folders.FolderTree;
import io.holdfast.manager.frame.problem.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** VMs as the interface shows them. */
public final class VmView {
    private final EncryptionView encryption = new EncryptionView();
    private final Sightings sightings;
    private final Supplier<FolderTree> folders;
    private final LastSamples samples;
    private final BiFunction<State, Vm, Protection> protection;

    /** @param protection whether HA would bring a VM back, as far as is known now */
    public VmView(
            Sightings sightings,
            LastSamples samples,
            BiFunction<State, Vm, Protection> protection,
            Supplier<FolderTree> folders) {
        this.folders = folders;
        this.sightings = sightings;
        this.samples = samples;
        this.protection = protection;
    }

    public LastSamples samples() {
        return samples;
    }

    /** A Vm. */
    public ObjectNode vm(State state, Vm vm) {
        Placement placement = state.guestPlacement(vm.id());
        Recovery recovery = state.recoveries().get(vm.id());
        String word = word(state, vm, placement, recovery);
        Slots slots = Slots.of(vm);
        Move move = state.moves().get(vm.id());
        Alarm unverified = Unverified.mark(state.stored(), vm.id());
        GuestFence fence = state.stored().fences().get(vm.id());
        Api.Vm result = new Api.Vm()
                .id(vm.id().value())
                .name(vm.name())
                .cluster(References.cluster(state))
                .cpuCores(vm.cpuCores())
                .memoryBytes(vm.memoryBytes())
                .biosUuid(vm.biosUuid().isEmpty() ? null : vm.biosUuid())
                .vacatedDisks(slots.vacated())
                .lentDisks(vm.loans().isEmpty() ? null : lentDisks(state, vm))
                .disks(disks(state, vm, slots))
                .firmwareVolume(firmwareVolume(state, vm.firmwareDisk()))
                .nics(nics(vm, slots))
                .boot(new Api.Boot()
                        .kernel(vm.boot().kernel())
                        .initrd(vm.boot().initrd())
                        .commandLine(vm.boot().commandLine()))
                .hardware(hardware(state, vm.hardware()))
                .next(vm.next() == null ? null : next(state, vm.atNextStart()))
                .restart(vm.priority() != RestartPriority.NEVER)
                .protection(ReadinessView.protection(protection.apply(state, vm)))
                .fence(fence != null && fence.order() != null ? order(fence.order(), fence.held()) : null)
                .desired(Texts.code(vm.requested()))
                .state(word)
                .since(Texts.instant(sightings.since(vm.id() + "/vm", word)))
                .run(placement == null ? 0 : placement.servingRun())
                .host(placement != null && placement.live() ? References.host(state, placement.servingHost()) : null)
                .recovery(recovery == null ? null : recovery(recovery))
                .move(move == null ? null : move(state, move));
        ObjectNode json = (ObjectNode) result.json();
        VmSettings.put(json, vm);
        if ((placement == null || !placement.live()) && isStillCopied(state, vm)) {
            result.copyRests(true);
        }
        result.displayName(vm.title())
                .folder(References.folder(folders.get(), state, vm.folder()))
                .createdAt(Texts.instant(vm.origin().createdWallMillis()))
                .template(template(vm.origin()))
                .encryption(EncryptionView.state(vm))
                .plainOriginals(encryption.plainOriginals(state, vm))
                .devices(DeviceView.of(state, vm, placement))
                .replica(vm.onStandby())
                .recoveryPlan(state.cluster().homeOf(vm) instanceof Home home ? home.name() : "")
                .shutdown(shutdown(vm.shutdown()))
                .suspended(suspended(state, vm) ? true : null)
                .heartbeat(heartbeat(state, vm, placement))
                .weakProof(weakProof(state, placement))
                .withoutHugePages(withoutHugePages(state, vm, placement) ? true : null)
                .unverified(unverified == null ? null : Texts.of(unverified.message(), unverified.arguments()));
        samples.addTo(result, state, vm.id());
        return json;
    }

    public static Api.@Nullable TemplateOrigin template(Vm.Origin origin) {
        return origin.templateId().isEmpty()
                ? null
                : new Api.TemplateOrigin()
                        .id(origin.templateId())
                        .name(origin.templateName())
                        .version(origin.templateVersion());
    }

    private static boolean suspended(State state, Vm vm) {
        return state.stored().suspended().containsKey(vm.id());
    }

    private static boolean isStillCopied(State state, Vm vm) {
        return state.volumes().values().stream()
                .anyMatch(volume -> volume.stage() == Volume.Stage.CREATING && volume.overlay() && volume.usedBy(vm));
    }

    private static List<Api.Disk> disks(State state, Vm vm, Slots slots) {
        List<Api.Disk> disks = new ArrayList<>();
        for (Disk disk : vm.guestDisks()) {
            disks.add(new Api.Disk()
                    .id(disk.id())
                    .datastore(References.datastore(state, disk.datastore()))
                    .volume(disk.volume())
                    .sizeBytes(disk.sizeBytes())
                    .readOnly(disk.readOnly())
                    .encrypted(disk.encrypted())
                    .format(Sharing.formatCode(disk.format()))
                    .sharing(Texts.code(Sharing.of(disk.format())))
                    .sharedWith(disk.shared() ? partners(state, vm, disk) : null)
                    .borrowed(Loans.findLender(state.vms().values(), disk) == null ? null : true)
                    .address(slots.address(disk)));
        }
        return disks;
    }

    /** Only ids, because the reader may have no role on the borrower. */
    private static List<Api.LentDisk> lentDisks(State state, Vm vm) {
        List<Api.LentDisk> all = new ArrayList<>();
        for (Vm.Loan loan : vm.loans()) {
            if (Loans.findBorrower(state.vms().values(), loan) instanceof Vm borrower) {
                borrower.disks().stream()
                        .filter(loan.disk()::sameVolume)
                        .forEach(there -> all.add(new Api.LentDisk()
                                .id(loan.disk().id())
                                .borrowerId(borrower.id().value())
                                .borrowedAs(there.id())));
            }
        }
        return all;
    }

    private static List<Api.Reference> partners(State state, Vm vm, Disk disk) {
        return state.stored().sharing().values().stream()
                .filter(other ->
                        !other.id().equals(vm.id()) && other.disks().stream().anyMatch(disk::sameVolume))
                .map(other -> References.vm(state, other.id()))
                .toList();
    }

    private static Api.Vm.@Nullable FirmwareVolume firmwareVolume(State state, @Nullable Disk disk) {
        return disk == null
                ? null
                : new Api.Vm.FirmwareVolume()
                        .volume(disk.volume())
                        .datastore(References.datastore(state, disk.datastore()));
    }

    private static List<Api.Nic> nics(Vm vm, Slots slots) {
        List<Api.Nic> nics = new ArrayList<>();
        vm.nics().forEach(nic -> nics.add(GuestDeviceFields.view(nic).address(slots.address(nic))));
        return nics;
    }

    private static Api.Vm.Next next(State state, Vm next) {
        return new Api.Vm.Next()
                .cpuCores(next.cpuCores())
                .memoryBytes(next.memoryBytes())
                .hardware(hardware(state, next.hardware()));
    }

    private static Api.Vm.@Nullable Shutdown shutdown(@Nullable Shutdown shutdown) {
        if (shutdown == null || shutdown.sinceWallMillis() == 0) {
            return null;
        }
        return new Api.Vm.Shutdown()
                .since(Texts.instant(shutdown.sinceWallMillis()))
                .graceMillis(shutdown.graceMillis())
                .kill(shutdown.kills())
                .restart(shutdown.restarts() ? true : null);
    }

    /** What changes often about a VM, cheap to compare. Also takes note of since when the VM is in its state. */
    Glance glance(State state, Vm vm) {
        Placement placement = state.guestPlacement(vm.id());
        Recovery recovery = state.recoveries().get(vm.id());
        String word = word(state, vm, placement, recovery);
        return new Glance(
                vm,
                placement,
                recovery,
                state.moves().get(vm.id()),
                word,
                sightings.since(vm.id() + "/vm", word),
                heartbeat(state, vm, placement),
                suspended(state, vm),
                protection.apply(state, vm),
                Unverified.mark(state.stored(), vm.id()),
                state.stored().fences().get(vm.id()));
    }

    /** Whether every VM has the same {@link #word} in both states of a cluster. Far cheaper than asking each. */
    @SuppressWarnings("ReferenceEquality")
    static boolean sameStates(State before, State now) {
        return before.stored() == now.stored()
                && now.health().values().stream().allMatch(health -> {
                    HostHealth was = PlaneView.health(before, health.host());
                    return lost(was) == lost(health) && statuses(was).equals(statuses(health));
                });
    }

    private static List<VmStatus> statuses(HostHealth health) {
        return health.report() == null ? List.of() : health.report().vms();
    }

    private static boolean lost(HostHealth health) {
        return health.hasVerdict(Verdict.DEAD) || health.hasVerdict(Verdict.OPERATOR);
    }

    record Glance(
            Vm vm,
            @Nullable Placement placement,
            @Nullable Recovery recovery,
            @Nullable Move move,
            String word,
            long sinceWallMillis,
            String heartbeat,
            boolean suspended,
            Protection protection,
            @Nullable Alarm unverified,
            @Nullable GuestFence fence) {
        /** Records that no step has touched are the same objects, and comparing their fields is slow. */
        @SuppressWarnings("ReferenceEquality")
        boolean same(Glance other) {
            return vm == other.vm
                    && placement == other.placement
                    && recovery == other.recovery
                    && move == other.move
                    && unverified == other.unverified
                    && fence == other.fence
                    && suspended == other.suspended
                    && word.equals(other.word)
                    && sinceWallMillis == other.sinceWallMillis
                    && heartbeat.equals(other.heartbeat)
                    && Objects.equals(protection, other.protection);
        }
    }

    public static Api.FenceOrder order(GuestFence.Order order, boolean held) {
        return new Api.FenceOrder()
                .actor(order.actor())
                .kill(order.kills())
                .hold(order.holds())
                .held(held);
    }

    public static Api.Hardware hardware(State state, Hardware hardware) {
        Api.Hardware result = new Api.Hardware()
                .machine(Texts.code(hardware.machine()))
                .firmware(Texts.code(hardware.firmware()))
                .drive(hardware.drive())
                .discFirst(hardware.discFirst())
                .tpm(hardware.tpm())
                .cpuModel(hardware.cpuModel())
                .machineVersion(hardware.machineVersion())
                .bootDisks(hardware.bootDisks())
                .tuning(TuningFields.view(hardware.tuning()))
                .bootOrder(hardware.bootOrder().stream().map(Texts::code).toList());
        GuestDeviceFields.put((ObjectNode) result.json(), hardware.devices());
        return result.disc(disc(state, hardware.disc()))
                .drivers(drivers(state, hardware.devices().drivers()));
    }

    private static Api.Hardware.@Nullable Disc disc(State state, Hardware.@Nullable Disc disc) {
        return disc == null
                ? null
                : new Api.Hardware.Disc()
                        .datastore(References.datastore(state, disc.datastore()))
                        .volume(disc.volume());
    }

    private static Api.Hardware.@Nullable Drivers drivers(State state, Hardware.@Nullable Disc disc) {
        return disc == null
                ? null
                : new Api.Hardware.Drivers()
                        .datastore(References.datastore(state, disc.datastore()))
                        .volume(disc.volume());
    }

    private static Api.Recovery recovery(Recovery recovery) {
        return new Api.Recovery()
                .failover(
                        recovery.failover() == null ? null : recovery.failover().value())
                .stage(Texts.code(recovery.stage()))
                .since(Texts.instant(recovery.sinceWallMillis()))
                .waiting(waiting(recovery.waiting()));
    }

    private static Api.@Nullable Text waiting(@Nullable Waiting waiting) {
        return waiting == null ? null : Texts.of(waiting.reason().message(), waiting.arguments());
    }

    static Api.Move move(State state, Move move) {
        HostId target = move.target();
        Api.Move result = new Api.Move()
                .reason(Texts.code(move.why()))
                .stage(Texts.code(move.stage()))
                .since(Texts.instant(move.sinceWallMillis()))
                .target(target == null ? null : References.host(state, target))
                .waiting(waiting(move.waiting()));
        Placement placement = state.guestPlacement(move.vm());
        Vm vm = state.vms().get(move.vm());
        MemoryCopy copy = vm == null ? null : copy(state, vm, placement);
        if (copy != null) {
            result.memory(new Api.Move.Memory().totalBytes(copy.totalBytes()).remainingBytes(copy.remainingBytes()));
        }
        return result.failures(move.failures());
    }

    /** How far the source of a live move has copied; null: it does not say. */
    public static @Nullable MemoryCopy copy(State state, Vm vm, @Nullable Placement placement) {
        VmStatus status = placement == null || !placement.migrating()
                ? null
                : status(PlaneView.health(state, placement.servingHost()).report(), vm, placement.servingRun());
        return status == null ? null : status.copy();
    }

    /** The VM's state in one word. */
    public static String word(State state, Vm vm, @Nullable Placement placement, @Nullable Recovery recovery) {
        boolean wanted = vm.requested() == RequestedState.STARTED;
        if (placement == null || !placement.live()) {
            return wanted || recovery != null ? "down" : "stopped";
        }
        HostHealth health = PlaneView.health(state, placement.servingHost());
        if (lost(health)) {
            return "down";
        }
        VmStatus status = status(health.report(), vm, placement.servingRun());
        VmState reported = status == null ? VmState.UNKNOWN : status.state();
        return switch (reported) {
            case RUNNING -> "running";
            case STARTING -> "starting";
            case MIGRATING -> "running";
            case INCOMING -> "starting";
            case PAUSED -> "paused";
            case IO_ERROR, NO_ROOM -> "io-error";
            case PARKED -> "parked";
            case STOPPING -> "stopping";
            case ENDED -> wanted ? "down" : "stopped";
            case UNKNOWN -> recovery != null && recovery.stage() == Stage.STARTING ? "starting" : "unknown";
        };
    }

    /** Whether its host reports that the guest runs, also during a live migration. */
    public static boolean runs(State state, Vm vm) {
        Placement placement = state.guestPlacement(vm.id());
        return placement != null
                && !lost(PlaneView.health(state, placement.servingHost()))
                && served(state, vm, placement) instanceof VmStatus status
                && (status.state() == VmState.RUNNING || status.state() == VmState.MIGRATING);
    }

    private static @Nullable VmStatus status(@Nullable Report report, Vm vm, long run) {
        if (report == null) {
            return null;
        }
        for (VmStatus status : report.vms()) {
            if (status.vm().equals(vm.id()) && status.run() == run) {
                return status;
            }
        }
        return null;
    }

    /** What its guest says: `none` has not answered since its start, `hung` answers no more. */
    public static String heartbeat(State state, Vm vm, @Nullable Placement placement) {
        VmStatus status = served(state, vm, placement);
        if (status == null || !status.heartbeat().answered()) {
            return "none";
        }
        long silentMillis = status.heartbeat().silentMillis();
        return silentMillis == 0 ? "answers" : silentMillis < vm.ha().hungAfterMillis() ? "silent" : "hung";
    }

    private static boolean withoutHugePages(State state, Vm vm, @Nullable Placement placement) {
        return vm.hardware().tuning().hugePages()
                && served(state, vm, placement) instanceof VmStatus status
                && status.withoutHugePages();
    }

    /** What the host says of the run that serves the guest; null: nothing. */
    public static @Nullable VmStatus served(State state, Vm vm, @Nullable Placement placement) {
        return placement == null || !placement.live()
                ? null
                : status(PlaneView.health(state, placement.servingHost()).report(), vm, placement.servingRun());
    }

    private static boolean weakProof(State state, @Nullable Placement placement) {
        if (placement == null
                || !placement.live()
                || !state.cluster().settings().acceptLeaseWithoutWatchdog()) {
            return false;
        }
        var facts = state.facts().get(placement.host());
        return facts != null && !facts.watchdogArmed();
    }
}
