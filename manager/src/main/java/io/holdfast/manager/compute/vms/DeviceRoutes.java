package io.holdfast.manager.compute.vms;

import io.holdfast.api.Api;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.guests.Loans;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.NetworkAddress;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.VmOperations;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.VmView;
import io.holdfast.manager.storage.volumes.RunChanges;
import io.holdfast.manager.storage.volumes.VolumeWorks;
import io.holdfast.protocol.agent.AskGuest;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.GuestFacts;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.PlugDevice;
import io.holdfast.protocol.agent.ResetVm;
import io.holdfast.protocol.agent.UnplugDevice;
import io.javalin.http.Context;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Disks and network interfaces that VMs get and lose, also while they run. A new disk is stored before the host is
 * told, for every proof must cover it. All else is stored only after the host has done it.
 */
public final class DeviceRoutes {
    private final Clusters clusters;
    private final Directory directory;
    private final Writes writes;
    private final VmView view;
    private final DiskLook look;
    private final VolumeWorks works;
    private final RunChanges runs;
    private final HostCalls hosts;
    private final RunChanges.Filters filters;

    public DeviceRoutes(
            Frame frame, VmView view, DiskLook look, VolumeWorks works, RunChanges runs, RunChanges.Filters filters) {
        this.filters = filters;
        this.runs = runs;
        clusters = frame.clusters();
        directory = frame.directory();
        writes = frame.writes();
        this.view = view;
        this.look = look;
        this.works = works;
        hosts = frame.calls();
    }

    /** Its operations. */
    public List<Route> routes() {
        return List.of(
                Route.post("/vms/{vm}/disks", this::plugDisk),
                Route.delete("/vms/{vm}/disks/{disk}", this::unplugDisk),
                Route.post("/vms/{vm}/disks/{disk}/actions/lend", this::lendDisk),
                Route.post("/vms/{vm}/nics", this::plugNic),
                Route.patch("/vms/{vm}/nics/{mac}", this::changeNic),
                Route.delete("/vms/{vm}/nics/{mac}", this::unplugNic),
                Route.get("/vms/{vm}/guest", this::guest),
                Route.post("/vms/{vm}/actions/reset", this::reset));
    }

    /** Asked now: nobody has to keep what a guest says of itself. */
    private void guest(Context context) {
        var found = directory.guestOrDrillCopy(context.pathParam("vm"));
        State state = found.loop().state();
        Vm vm = found.thing();
        GuestFacts facts = ask(
                        state,
                        vm,
                        Command.newBuilder()
                                .setAskGuest(AskGuest.newBuilder()
                                        .setVmId(vm.id().value())
                                        .setRun(run(state, vm.id()))),
                        ProblemText.GUEST_SILENT)
                .getGuest();

        Answers.json(
                context,
                new Api.GetGuestAnswer()
                        .hostName(facts.getHostName())
                        .addresses(facts.getAddressesList())
                        .system(facts.getSystem()));
    }

    private void reset(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        var found = directory.guest(context.pathParam("vm"));
        Fields.of(context.body()).end();
        State state = found.loop().state();
        Vm vm = found.thing();
        VmOperations.require(state, VmOperation.RESET, vm);
        CommandResult unused = ask(
                state,
                vm,
                Command.newBuilder()
                        .setResetVm(
                                ResetVm.newBuilder().setVmId(vm.id().value()).setRun(run(state, vm.id()))),
                ProblemText.RESET_FAILED);
        answer(context, found.loop(), "ResetVm", vm.id(), 200);
    }

    private CommandResult ask(State state, Vm vm, Command.Builder command, ProblemText problem) {
        Host host = host(state, vm.id());
        if (host == null) {
            throw ProblemException.of(ProblemText.VM_DOWN, vm.name());
        }
        CommandResult result = hosts.answer(state, host, command);
        String failure = hosts.failure(result);
        if (failure != null || result == null) {
            throw ProblemException.of(problem, vm.name(), String.valueOf(failure));
        }
        return result;
    }

    private void plugDisk(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        var found = directory.guest(context.pathParam("vm"));
        ClusterLoop loop = found.loop();
        Vm vm = found.thing();
        State state = loop.state();
        Fields fields = Fields.of(context.body());
        if (fields.has("image")) {
            throw ProblemException.about(
                    "image",
                    ProblemText.FIELD_UNKNOWN,
                    "image",
                    "datastore, volume, sizeBytes, readOnly, sharing, replaces");
        }
        NewVm more = new NewVm(vm, Writes.id(context), state);
        boolean replaces = fields.has("replaces");
        if (replaces && !Slots.of(vm).vacated().contains(fields.text("replaces"))) {
            throw ProblemException.of(Rejected.reject(
                    Rejected.Code.NOT_FOUND,
                    "replaces",
                    Refusal.REJECT_PLUG_PLACE,
                    vm.name(),
                    fields.text("replaces")));
        }
        Disk asked = more.disk(replaces ? fields.text("replaces") : "disk" + free(state, vm), fields);
        Set<Volume> fresh = more.made().keySet();
        fresh.forEach(volume -> refuse(state, new Request.AddVolume(volume)));
        Request preview = new Request.PlugDisk(vm.id(), asked, replaces, RunGuards.expected(state, vm, asked));
        refuse(withMade(state, fresh), preview);
        loop.previewLimits(List.of(preview));
        RunChanges.requireAnswering(state, vm);
        Disk disk = look.plugged(state, vm.id(), asked, more.files());
        fresh.forEach(
                volume -> writes.carryOut(context, loop, "FinishVolume", works.make(context, loop, volume, Map.of())));
        try {
            synchronized (runs.turn(vm.id())) {
                Request.PlugDisk.Guard guard = new RunGuards(hosts).ask(loop.state(), vm, disk);
                writes.carryOut(context, loop, "PlugDisk", new Request.PlugDisk(vm.id(), disk, replaces, guard));
                plug(context, loop, vm, disk);
            }
        } catch (ProblemException refused) {
            if (loop.state().vms().get(vm.id()) instanceof Vm now
                    && !now.disks().contains(disk)) {
                fresh.forEach(volume -> works.discard(context, loop, volume));
            }
            throw refused;
        }
        writes.submit(context, loop, WriteRequest.of("PlugDisk", _ -> List.of(), after -> {
            List<String> vacated = replaces ? List.of() : Slots.of(vm).vacated();
            return new Answer(
                    201,
                    new Api.Vm(view.vm(after, VmRoutes.present(after, vm.id())))
                            .warnings(vacated.isEmpty() ? null : List.of(beside(disk, vacated)))
                            .toString());
        }));
    }

    /** The borrower gives the disk back by unplugging it. */
    private void lendDisk(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        var found = directory.guest(context.pathParam("vm"));
        ClusterLoop loop = found.loop();
        State state = loop.state();
        Vm owner = found.thing();
        Fields fields = Fields.of(context.body());
        Vm borrower = Directory.vmIn(state, "to", fields.text("to"));
        fields.end();
        String id = context.pathParam("disk");
        Disk own = owner.guestDisks().stream()
                .filter(disk -> disk.id().equals(id))
                .findFirst()
                .orElseThrow(() -> ProblemException.of(Rejected.reject(
                        Rejected.Code.NOT_FOUND, "disk", Refusal.REJECT_UNKNOWN_DEVICE, owner.name(), id)));
        String freeId = IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> Loans.ID_PREFIX + number)
                .filter(name ->
                        borrower.disks().stream().noneMatch(disk -> disk.id().equals(name)))
                .findFirst()
                .orElseThrow();
        Disk disk = new Disk(freeId, own.datastore(), own.volume(), own.sizeBytes(), own.readOnly(), own.format());
        refuse(
                state,
                new Request.PlugDisk(
                        borrower.id(), disk, false, RunGuards.expected(state, borrower, disk), owner.id()));
        RunChanges.requireAnswering(state, borrower);
        synchronized (runs.turn(borrower.id())) {
            Request.PlugDisk.Guard guard = new RunGuards(hosts).ask(loop.state(), borrower, disk);
            writes.carryOut(
                    context, loop, "PlugDisk", new Request.PlugDisk(borrower.id(), disk, false, guard, owner.id()));
            plug(context, loop, borrower, disk);
        }
        answer(context, loop, "PlugDisk", owner.id(), 200);
    }

    /** A BIOS boots only its first disk, and nothing would tell why the guest stays dark. */
    private static Api.Text beside(Disk disk, List<String> vacated) {
        return VmText.PLUG_BESIDE_FREE_PLACE
                .of(disk.id(), String.join(", ", vacated), vacated.getFirst())
                .text();
    }

    /** The lowest number that neither a disk of the VM, nor its boot order, nor a volume named after it has. */
    private static int free(State state, Vm vm) {
        Set<String> taken = new HashSet<>();
        vm.disks().forEach(disk -> taken.add(disk.id()));
        taken.addAll(vm.hardware().bootDisks());
        taken.addAll(vm.atNextStart().hardware().bootDisks());
        state.volumes().values().stream()
                .filter(volume -> volume.name().startsWith(vm.name() + "-"))
                .forEach(volume -> taken.add(volume.name().substring(vm.name().length() + 1)));
        return IntStream.iterate(0, number -> number + 1)
                .filter(number -> !taken.contains("disk" + number))
                .findFirst()
                .orElseThrow();
    }

    private void unplugDisk(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        var found = directory.guest(context.pathParam("vm"));
        Vm vm = found.thing();
        String id = context.pathParam("disk");
        State state = found.loop().state();
        long run = run(state, vm.id());
        Request.UnplugDisk unplug = new Request.UnplugDisk(vm.id(), run, id);
        refuse(state, unplug);
        directory.operations().requireBesideBackup(state, VmOperation.REMOVE_DISK, vm.id());
        vm.disks().stream()
                .filter(disk -> disk.id().equals(id))
                .forEach(
                        disk -> unplug(state, vm, run, UnplugDevice.newBuilder().setDisk(AgentCommands.disk(disk))));
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of("UnplugDisk", now -> List.of(unplug), now -> VmRoutes.answer(view, now, vm.id(), 200)));
    }

    private void plugNic(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        var found = directory.guest(context.pathParam("vm"));
        Vm vm = found.thing();
        Fields fields = Fields.of(context.body());
        Nic asked = new Nic(
                fields.text("network"),
                fields.text(
                        "mac",
                        new MacPool(clusters.states()).next(vm.id(), vm.nics().size())),
                fields.flag("connected", true));
        fields.end();
        String mac = NetworkAddress.mac(asked.mac());
        Nic nic = mac == null ? asked : asked.withMac(mac);
        runs.plug(context, found.loop(), vm.id(), nic, filters);
        answer(context, found.loop(), "PlugNic", vm.id(), 201);
    }

    private void changeNic(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        var found = directory.guest(context.pathParam("vm"));
        String typed = context.pathParam("mac");
        Fields fields = Fields.of(context.body());
        UnaryOperator<Nic> change = nic -> nic.withNetwork(fields.text("network", nic.network()))
                .withConnected(fields.flag("connected", nic.connected()));
        Nic unused = change.apply(new Nic("", typed));
        fields.end();
        String mac = Objects.requireNonNullElse(NetworkAddress.mac(typed), typed);
        runs.change(context, found.loop(), found.thing().id(), mac, change, filters);
        answer(context, found.loop(), "ChangeNic", found.thing().id(), 200);
    }

    private void unplugNic(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        var found = directory.guest(context.pathParam("vm"));
        Vm vm = found.thing();
        String mac = String.valueOf(NetworkAddress.mac(context.pathParam("mac")));
        State state = found.loop().state();
        long run = run(state, vm.id());
        Request.UnplugNic unplug = new Request.UnplugNic(vm.id(), run, mac);
        refuse(state, unplug);
        vm.nics().stream()
                .filter(nic -> nic.mac().equals(mac))
                .forEach(nic -> unplug(state, vm, run, UnplugDevice.newBuilder().setNic(AgentCommands.nic(nic))));
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of("UnplugNic", now -> List.of(unplug), now -> VmRoutes.answer(view, now, vm.id(), 200)));
    }

    private void answer(Context context, ClusterLoop loop, String cause, VmId vm, int status) {
        writes.submit(
                context,
                loop,
                WriteRequest.of(cause, state -> List.of(), state -> VmRoutes.answer(view, state, vm, status)));
    }

    /** The core takes a file that is no volume yet for one that an unknown VM may use. */
    private static State withMade(State state, Set<Volume> fresh) {
        State later = state;
        for (Volume volume : fresh) {
            later = RequestPreview.after(later, new Request.AddVolume(volume));
            later = RequestPreview.after(
                    later, new Request.FinishVolume(volume.id(), volume.format(), volume.sizeBytes(), ""));
        }
        return later;
    }

    private static void refuse(State state, Request request) {
        Rejected rejected = RequestPreview.refusal(state, request);
        if (rejected != null) {
            throw ProblemException.of(rejected);
        }
    }

    /** Has the run get a disk that is stored already. Where QEMU surely has not got it, it is not stored any more. */
    private void plug(Context context, ClusterLoop loop, Vm vm, Disk disk) {
        State state = loop.state();
        long run = run(state, vm.id());
        Host host = host(state, vm.id());
        if (host == null) {
            return;
        }
        Command.Builder command = Command.newBuilder()
                .setPlugDevice(PlugDevice.newBuilder()
                        .setDisk(AgentCommands.disk(disk))
                        .setSlot(AgentCommands.slot(
                                Slots.of(state.vms().getOrDefault(vm.id(), vm)).get(disk.id())))
                        .setVmId(vm.id().value())
                        .setDevices(AgentCommands.devices(vm.hardware()))
                        .setTuning(AgentCommands.tuning(vm.hardware()))
                        .setLimits(AgentCommands.limits(state.vms().getOrDefault(vm.id(), vm)))
                        .setRun(run));
        CommandResult result = hosts.answer(state, host, command);
        Request takeBack = new Request.UnplugDisk(vm.id(), run, disk.id());
        // A run that began meanwhile has the disk from its start.
        if (result != null
                && result.getOutcome() == Outcome.REFUSED
                && RequestPreview.refusal(loop.state(), takeBack) == null) {
            writes.carryOut(context, loop, "Unplug", takeBack);
            throw ProblemException.of(ProblemText.DEVICE_NOT_PLUGGED, vm.name(), result.getMessage());
        }
        String failure = hosts.failure(result);
        if (failure != null) {
            throw ProblemException.of(ProblemText.DEVICE_UNCERTAIN, vm.name(), failure);
        }
    }

    private void unplug(State state, Vm vm, long run, UnplugDevice.Builder device) {
        Host host = host(state, vm.id());
        if (host == null) {
            return;
        }
        Command.Builder command = Command.newBuilder()
                .setUnplugDevice(device.setVmId(vm.id().value()).setRun(run));
        String failure = hosts.failure(hosts.answer(state, host, command));
        if (failure != null) {
            throw ProblemException.of(ProblemText.DEVICE_KEPT, vm.name(), failure);
        }
    }

    private static @Nullable Host host(State state, VmId vm) {
        Placement placement = state.placements().get(vm);
        return placement == null || !placement.live() ? null : state.hosts().get(placement.servingHost());
    }

    /** The run that lives; 0: none. */
    private static long run(State state, VmId vm) {
        Placement placement = state.placements().get(vm);
        return placement == null || !placement.live() ? 0 : placement.servingRun();
    }
}
