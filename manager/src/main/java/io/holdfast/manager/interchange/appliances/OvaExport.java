package io.holdfast.manager.interchange.appliances;

import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.manager.compute.customization.Customizer;
import io.holdfast.manager.compute.vms.NewVm;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Doorkeeper;
import io.holdfast.manager.frame.http.Page;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.VmOperations;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.problem.AccessProblem;
import io.holdfast.manager.security.access.Role;
import io.holdfast.manager.storage.volumes.HostStream;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.FirmwareSource;
import io.holdfast.protocol.agent.SendVmdk;
import io.javalin.http.Context;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends a VM that is off as an OVA, while its disks are read. The manifest comes last, so a file that is cut off lacks
 * it.
 */
public final class OvaExport {
    /** Proxies commonly wait for a minute. */
    private static final long SILENCE_SECONDS = 20;

    private final Frame frame;
    private final ClusterLoop loop;
    private final Vm vm;
    private final List<Disk> disks;
    private final boolean withTpm;
    /** What has not been sent of the descriptor. */
    private final InputStream firstMember;

    private final long lastRun;
    private final MessageDigest digest;
    private final StringBuilder manifest = new StringBuilder();
    private final Context context;
    /** Null until a host delivers, so that a refusal can still be answered. */
    private @Nullable TarArchiveOutputStream tar;

    private OvaExport(Frame frame, Context context) throws IOException, NoSuchAlgorithmException {
        this.frame = frame;
        this.context = context;
        var found = frame.directory().vm(context.pathParam("vm"));
        loop = found.loop();
        vm = found.thing();

        lastRun = restingRun();
        disks = vm.guestDisks().stream()
                .filter(disk -> !disk.id().equals(NewVm.SEED))
                .toList();
        withTpm = Boolean.TRUE.equals(Page.flag(context, "withTpm"));
        if (withTpm && !Rights.present().asking(Role.ADMINISTRATOR).allows(loop.state())) {
            throw Doorkeeper.lacking(context, AccessProblem.ROLE_MISSING, Role.ADMINISTRATOR.word());
        }
        List<Disk> read = Stream.concat(disks.stream(), Stream.ofNullable(vm.firmwareDisk()))
                .toList();
        if (!Boolean.TRUE.equals(Page.flag(context, "decrypt")) && read.stream().anyMatch(Disk::encrypted)) {
            throw ExportText.EXPORT_ENCRYPTED.refusal(vm.name());
        }
        read.forEach(disk -> frame.keys().require(disk.keyId()));

        Vm next = vm.atNextStart();
        boolean uncustomized = Customizer.unfinished(frame.ledger(), vm.id());
        byte[] descriptor =
                OvfWriter.descriptor(next, disks, OwnSettings.write(loop.state(), next, disks, withTpm, uncustomized));
        digest = MessageDigest.getInstance("SHA-256");
        firstMember = new ByteArrayInputStream(member(vm.name() + ".ovf", descriptor));
    }

    public static void add(Frame frame) {
        frame.serve(List.of(
                Route.get("/vms/{vm}/ova", context -> preview(frame, context)),
                Route.get(
                        "/vms/{vm}/ova/content",
                        context -> HostStream.answer(context, new OvaExport(frame, context)::send))));
    }

    private static void preview(Frame frame, Context context) {
        var found = frame.directory().vm(context.pathParam("vm"));
        Vm vm = found.thing();
        List<Api.Text> notes = new ArrayList<>();
        OwnSettings.behind(found.loop().state(), vm, Customizer.unfinished(frame.ledger(), vm.id()))
                .forEach(kind -> notes.add(kind.lackedBy(vm.name() + ".ova")));
        if (!vm.boot().kernel().isEmpty()) {
            notes.add(ApplianceText.OWN_KERNEL.note());
        }
        Answers.json(context, new Api.PreviewExportAnswer().notes(notes));
    }

    /** The number of its last run. Every run is stored before it begins, and so is all work on the disks. */
    private long restingRun() {
        State state = loop.state();
        Vm now = state.vms().get(vm.id());
        Placement placement = state.placements().get(vm.id());
        if (!state.leading() || now == null || !now.disks().equals(vm.disks())) {
            throw ExportText.EXPORT_NOT_OFF.refusal(vm.name());
        }
        VmOperations.require(state, VmOperation.OVA_EXPORT, now);
        return placement == null ? 0 : placement.highestRun();
    }

    private void requireUnchanged() {
        if (restingRun() != lastRun) {
            throw ExportText.EXPORT_CHANGED.refusal(vm.name());
        }
    }

    /** One host measures a disk and then sends it, because another might compress it differently. */
    private record Source(String file, HostStream stream, Host host, SendVmdk asked, Future<CommandResult> measured) {}

    private void send() throws IOException, InterruptedException {
        List<Source> sources = new ArrayList<>();
        try {
            disks.forEach(disk -> sources.add(measure(
                    OvfWriter.file(vm, disk),
                    disk.datastore(),
                    SendVmdk.newBuilder().setDisk(AgentCommands.disk(disk)))));
            if (vm.atNextStart().hardware().firmware().uefi()) {
                sources.add(measureFirmware());
            }
            List<SendVmdk.Builder> commands = new ArrayList<>();
            for (Source source : sources) {
                commands.add(source.asked().toBuilder().setLengthBytes(awaitLength(source)));
            }
            for (int index = 0; index < sources.size(); index++) {
                Source source = sources.get(index);
                source.stream()
                        .send(
                                frame.sessions(),
                                loop.state(),
                                source.host(),
                                Command.newBuilder().setSendVmdk(commands.get(index)),
                                length -> begin(source.file(), length));
                end(source.file());
            }
        } finally {
            sources.forEach(source -> source.measured().cancel(true));
        }
        byte[] sums = manifest.toString().getBytes(StandardCharsets.UTF_8);
        begin(vm.name() + ".mf", sums.length).write(sums);
        tar().closeArchiveEntry();
        tar().finish();
    }

    /** A VM of an older version has no firmware volume, and keeps the same beside its first disk. */
    private Source measureFirmware() {
        FirmwareSource.Builder source = FirmwareSource.newBuilder().setNewTpm(!withTpm);
        Disk volume = vm.firmwareDisk();
        return measure(
                OvfWriter.firmwareFile(vm),
                (volume == null ? vm.disks().getFirst() : volume).datastore(),
                SendVmdk.newBuilder()
                        .setFirmware(
                                volume == null ? source.setVmId(vm.id().value()) : source.setVolume(volume.volume())));
    }

    /** Returns at once, so the disks are measured side by side. */
    private Source measure(String file, DatastoreId place, SendVmdk.Builder content) {
        State state = loop.state();
        Datastore datastore = Objects.requireNonNull(state.datastores().get(place));
        HostStream stream = new HostStream(file, this::requireUnchanged);
        Host host = stream.host(state, datastore);
        SendVmdk asked =
                content.setDatastore(AgentCommands.datastore(datastore)).build();
        FutureTask<CommandResult> measured = new FutureTask<>(() -> stream.prepare(
                frame.sessions(), state, host, Command.newBuilder().setMeasureVmdk(asked)));
        frame.workers().once("export", measured::run);
        return new Source(file, stream, host, asked, measured);
    }

    /**
     * A large disk takes many minutes, and proxies cut a silent connection. So the archive's first bytes leave one by
     * one meanwhile, which also notices a client that has gone.
     */
    private long awaitLength(Source source) throws IOException, InterruptedException {
        while (true) {
            try {
                return source.measured().get(SILENCE_SECONDS, TimeUnit.SECONDS).getVmdkBytes();
            } catch (TimeoutException busy) {
                requireUnchanged();
                sendFirstMember(1);
            } catch (ExecutionException failure) {
                throw failure.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failure);
            }
        }
    }

    private void sendFirstMember(int mostBytes) throws IOException {
        if (!context.res().isCommitted()) {
            context.contentType("application/x-tar")
                    .header("Content-Disposition", "attachment; filename=\"" + vm.name() + ".ova\"");
        }
        context.res().getOutputStream().write(firstMember.readNBytes(mostBytes));
        context.res().flushBuffer();
    }

    /** The descriptor as a member of an archive. */
    private byte[] member(String file, byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        TarArchiveOutputStream archive = archive(bytes);
        archive.putArchiveEntry(entry(file, content.length));
        new DigestOutputStream(archive, digest).write(content);
        archive.closeArchiveEntry();
        addToManifest(file);
        return bytes.toByteArray();
    }

    private TarArchiveOutputStream tar() throws IOException {
        if (tar == null) {
            sendFirstMember(Integer.MAX_VALUE);
            tar = archive(context.res().getOutputStream());
        }
        return tar;
    }

    private static TarArchiveOutputStream archive(OutputStream out) {
        TarArchiveOutputStream archive = new TarArchiveOutputStream(out, "UTF-8");
        // As GNU tar writes a length of more than 8 GiB.
        archive.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
        archive.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
        return archive;
    }

    private TarArchiveEntry entry(String file, long length) {
        TarArchiveEntry member = new TarArchiveEntry(file);
        member.setSize(length);
        member.setModTime(frame.wallMillis() / 1000 * 1000);
        return member;
    }

    private OutputStream begin(String file, long length) throws IOException {
        tar().putArchiveEntry(entry(file, length));
        return new DigestOutputStream(tar(), digest);
    }

    private void end(String file) throws IOException {
        tar().closeArchiveEntry();
        addToManifest(file);
    }

    private void addToManifest(String file) {
        manifest.append("SHA256(" + file + ")= " + HexFormat.of().formatHex(digest.digest()) + "\n");
    }
}
