package io.holdfast.manager.appliances;

import io.holdfast.core.State;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.manager.engine.ClusterLoop;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.http.Page;
import io.holdfast.manager.http.Route;
import io.holdfast.manager.http.VmOperations;
import io.holdfast.manager.link.AgentCommands;
import io.holdfast.manager.vms.NewVm;
import io.holdfast.manager.volumes.HostStream;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.SendVmdk;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends a VM that is off as an OVA, while its disks are read. The manifest comes last, so a file that is cut off lacks
 * it.
 */
public final class OvaExport {
    private final Frame frame;
    private final ClusterLoop loop;
    private final Vm vm;
    private final List<Disk> disks;
    private final byte[] descriptor;
    private final long lastRun;
    private final MessageDigest digest;
    private final StringBuilder manifest = new StringBuilder();
    private final Context context;
    /** Null until a host delivers, so that a refusal can still be answered. */
    private @Nullable TarArchiveOutputStream tar;

    private OvaExport(Frame frame, Context context) throws NoSuchAlgorithmException {
        this.frame = frame;
        this.context = context;
        var found = frame.directory().vm(context.pathParam("vm"));
        loop = found.loop();
        vm = found.thing();

        lastRun = restingRun();
        disks = vm.guestDisks().stream()
                .filter(disk -> !disk.id().equals(NewVm.SEED))
                .toList();
        if (!Boolean.TRUE.equals(Page.flag(context, "decrypt"))
                && disks.stream().anyMatch(disk -> !disk.keyId().isEmpty())) {
            throw ExportText.EXPORT_ENCRYPTED.refusal(vm.name());
        }
        disks.forEach(disk -> frame.keys().require(disk.keyId()));

        Vm next = vm.atNextStart();
        descriptor = OvfWriter.descriptor(next, disks, OwnSettings.write(loop.state(), next, disks));
        digest = MessageDigest.getInstance("SHA-256");
    }

    public static void add(Frame frame) {
        frame.serve(List.of(Route.get(
                "/vms/{vm}/ova/content", context -> HostStream.answer(context, new OvaExport(frame, context)::send))));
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

    private void send() throws IOException, InterruptedException {
        for (Disk disk : disks) {
            State state = loop.state();
            Datastore datastore = Objects.requireNonNull(state.datastores().get(disk.datastore()));
            SendVmdk.Builder asked = SendVmdk.newBuilder()
                    .setDatastore(AgentCommands.datastore(datastore))
                    .setDisk(AgentCommands.disk(disk));
            String file = OvfWriter.file(vm, disk);
            new HostStream(file, this::requireUnchanged)
                    .send(
                            frame.sessions(),
                            state,
                            datastore,
                            Command.newBuilder().setSendVmdk(asked),
                            length -> begin(file, length));
            end(file);
        }
        TarArchiveOutputStream all = tar();
        put(vm.name() + ".mf", manifest.toString().getBytes(StandardCharsets.UTF_8));
        all.finish();
    }

    private TarArchiveOutputStream tar() throws IOException {
        if (tar != null) {
            return tar;
        }
        context.contentType("application/x-tar")
                .header("Content-Disposition", "attachment; filename=\"" + vm.name() + ".ova\"");
        context.res().flushBuffer();
        TarArchiveOutputStream begun = new TarArchiveOutputStream(context.res().getOutputStream(), "UTF-8");
        // As GNU tar writes a length of more than 8 GiB.
        begun.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
        begun.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
        tar = begun;
        put(vm.name() + ".ovf", descriptor);
        return begun;
    }

    private OutputStream begin(String file, long length) throws IOException {
        TarArchiveEntry member = new TarArchiveEntry(file);
        member.setSize(length);
        member.setModTime(frame.wallMillis() / 1000 * 1000);
        tar().putArchiveEntry(member);
        return new DigestOutputStream(tar(), digest);
    }

    private void end(String file) throws IOException {
        tar().closeArchiveEntry();
        manifest.append("SHA256(" + file + ")= " + HexFormat.of().formatHex(digest.digest()) + "\n");
    }

    private void put(String file, byte[] content) throws IOException {
        begin(file, content.length).write(content);
        end(file);
    }
}
