package io.holdfast.agent.volume;

import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.encryption.VolumeKeys;
import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.state.FirmwareContent;
import io.holdfast.agent.state.TpmStore;
import io.holdfast.agent.storage.Abilities.Allocation;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.PrivateFiles;
import io.holdfast.agent.storage.Sharing;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.storage.directory.Spool;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.vm.FirmwareVolume;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.CreateVolume;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.DeleteVolume;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskContent;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.FirmwareSource;
import io.holdfast.protocol.agent.MakeSeed;
import io.holdfast.protocol.agent.SnapshotSource;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes and removes volumes in a {@link VolumeStore}. A volume is made under another name, and gets its own when it is
 * whole and on the disk: what breaks off leaves nothing that anybody takes for a volume, and no file is ever
 * overwritten.
 */
public final class VolumeFiles {

    private static final String VARIABLES = FirmwareContent.VARIABLES_PREFIX;

    private final DiskInspection inspection;
    private final Supplier<Collection<Datastore>> datastores;
    private final LeaseGate gate;

    /** @param datastores of this host */
    public VolumeFiles(DiskInspection inspection, Supplier<Collection<Datastore>> datastores, Leases leases) {
        this(inspection, datastores, new LeaseGate(leases::reached, Duration.ofSeconds(3)));
    }

    /** Without a lease keeper. A directory must still hold its datastore. */
    public VolumeFiles(DiskInspection inspection, Supplier<Collection<Datastore>> datastores) {
        this(inspection, datastores, new LeaseGate(_ -> true, Duration.ZERO));
    }

    VolumeFiles(DiskInspection inspection, Supplier<Collection<Datastore>> datastores, LeaseGate gate) {
        this.gate = gate;
        this.inspection = inspection;
        this.datastores = datastores;
    }

    /** A volume that has no name yet. */
    public final class Draft implements AutoCloseable {
        private final Datastore datastore;
        private final String file;
        private final String name;
        private final VolumeStore store;
        private final SpaceGuard space;
        private final boolean shared;
        private DiskFormat format;

        /** Of a shared volume: the file that has yet to be made raw. */
        private @Nullable Path upload;

        private @Nullable Path scratch;

        private Draft(Datastore datastore, String file, String name, boolean shared) throws IOException {
            this.shared = shared;
            format = shared ? DiskFormat.DISK_SHARED : format(datastore);
            this.datastore = datastore;
            this.file = file;
            this.name = name;
            store = store(datastore);
            space = new SpaceGuard(store::usage, datastore);
        }

        /** The file that takes its content. */
        public Path path() throws IOException {
            return path(0);
        }

        /** The same, for so many bytes. */
        public Path path(long sizeBytes) throws IOException {
            if (shared) {
                upload = store.inbox(name + "-upload", sizeBytes);
                return upload;
            }
            return store.inbox(name, sizeBytes);
        }

        /** A file that is removed with the draft, and is no part of it. */
        public Path scratch(long sizeBytes) throws IOException {
            scratch = store.inbox(name + "-scratch", sizeBytes);
            return scratch;
        }

        /** Whether it lies in a {@link Container}. */
        public boolean inContainer() {
            return Encryption.of(file) && format != DiskFormat.DISK_QCOW2;
        }

        private Container container(long sizeBytes, DiskFormat format) throws IOException {
            return new Container(
                    inspection.image(datastore, name, format), Sharing.volumeBytes(sizeBytes), Drivers.of(datastore));
        }

        /** @param giveUp ends the converter, when the datastore is about to run full */
        public void copy(
                VolumeStore.Source source, long sizeBytes, VolumeStore.Converter converter, Consumer<String> giveUp)
                throws IOException, InterruptedException {
            copy(source, sizeBytes, false, converter, giveUp);
        }

        /** @param raw it stays a raw image, where the storage would make a QCOW2 */
        public void copy(
                VolumeStore.Source source,
                long sizeBytes,
                boolean raw,
                VolumeStore.Converter converter,
                Consumer<String> giveUp)
                throws IOException, InterruptedException {
            requireNoDecryption(!Encryption.keysIn(source.image().argument()).isEmpty(), file);
            requireRoom(source, sizeBytes);
            copy(source, sizeBytes, raw, arguments -> {
                if (allocation(datastore) != Allocation.AT_EACH_WRITE) {
                    converter.convert(arguments); // The volume has its room already.
                    return;
                }
                Thread watch = space.watch(giveUp);
                try {
                    converter.convert(arguments);
                } finally {
                    watch.interrupt();
                }
            });
        }

        private void copy(VolumeStore.Source source, long sizeBytes, boolean raw, VolumeStore.Converter converter)
                throws IOException, InterruptedException {
            if (inContainer()) {
                create(sizeBytes);
                converter.convert(source.between(List.of("-n", "-W", "-O", "luks"), image().argument()));
            } else if (Encryption.of(file)) {
                create(sizeBytes);
                store.reserve(source, name, sizeBytes);
                converter.convert(source.between(List.of("-n", "--target-is-zero", "-O", "qcow2"), image().argument()));
            } else if (shared) {
                create(sizeBytes);
                converter.convert(source.between(List.of("-n", "--target-is-zero", "-O", "raw"), image().argument()));
            } else if (raw && format == DiskFormat.DISK_QCOW2) {
                converter.convert(
                        source.between(List.of("-O", "raw"), path(sizeBytes).toString()));
            } else {
                store.copy(source, name, sizeBytes, converter);
            }
        }

        /** In a directory, the disk that is created next is a raw file. Other storage has only one format. */
        public void preferRaw() {
            format = directory(datastore).isPresent() ? DiskFormat.DISK_RAW : format;
        }

        /** The draft for QEMU's tools. */
        public Image image() throws IOException {
            return inspection.image(datastore, name, format);
        }

        /** It gets all its room when it is made. */
        private boolean thick() {
            return allocation(datastore) == Allocation.AT_CREATION
                    || (shared && allocation(datastore) == Allocation.AHEAD);
        }

        /** A source is measured only where its whole size would not fit, for that reads all its tables. */
        private void requireRoom(VolumeStore.Source source, long sizeBytes) throws IOException, InterruptedException {
            if (inContainer()) {
                space.require(sizeBytes);
            } else if (sizeBytes > space.spare()) {
                long unknown = allocation(datastore) == Allocation.AT_EACH_WRITE ? 0 : sizeBytes;
                space.require(DiskTools.measure(source, sizeBytes).orElse(unknown));
            }
        }

        /** Makes it a clone of the copy's source, where the storage can. False: it must be copied. */
        public boolean cloneImage(CopyVolume copy) throws IOException, InterruptedException {
            return copy.getMayShareBlocks()
                    && copy.getSourceDatastore().getDatastoreId().equals(datastore.getDatastoreId())
                    && !shared
                    && copy.getSourceFormat() == format
                    && !Encryption.of(file)
                    && !Encryption.of(copy.getSourceVolume())
                    && store.cloneImage(checked(datastore, copy.getSourceVolume()), name, copy.getSizeBytes());
        }

        /** The plain form of an encrypted seed lies only in memory. In a directory, a seed is raw. */
        private void writeSeed(Map<String, String> contents) throws IOException, InterruptedException {
            if (!Encryption.of(file)) {
                Seed.write(path(), contents);
                return;
            }
            DiskFormat own = directory(datastore).isPresent() ? DiskFormat.DISK_RAW : format;
            store.create(name, Seed.BYTES, own);
            String target = inspection.image(datastore, name, own).argument();
            String driver = own == DiskFormat.DISK_QCOW2 ? "qcow2" : "luks";
            Path _ = FirmwareVolume.withFile(raw -> {
                Seed.write(raw, contents);
                String source = FirmwareVolume.rawImage(raw).argument();
                Spool.converter(Drivers.of(datastore)).convert(List.of("-n", "-O", driver, source, target));
                return raw;
            });
        }

        /** Makes it an empty disk. */
        public void create(long sizeBytes) throws IOException, InterruptedException {
            if (shared && allocation(datastore) == Allocation.AHEAD) {
                // Thin volumes beside it must still be able to grow.
                space.require(sizeBytes);
            }
            create(sizeBytes, format);
        }

        private void create(long sizeBytes, DiskFormat format) throws IOException, InterruptedException {
            store.create(name, sizeBytes, format);
            if (Encryption.of(file) && format != DiskFormat.DISK_QCOW2) {
                container(sizeBytes, format).zeroEnds();
            }
        }

        /** Gives that empty disk the room for so many snapshots, where a volume does not grow by itself. */
        public void reserveSnapshots(long sizeBytes, int snapshots) throws IOException {
            Disk disk =
                    Disk.newBuilder().setVolume(name).setSizeBytes(sizeBytes).build();
            inspection.drivers().opening(datastore).makeRoom(disk, snapshots);
        }

        /** Has that empty disk written. What the content leaves out reads as zeros. */
        public void write(long sizeBytes, Content content) throws IOException, InterruptedException {
            if (inContainer()) {
                if (!thick()) {
                    space.require(sizeBytes);
                }
                container(sizeBytes, format).zeroAll();
            }
            writeOnly(sizeBytes, content);
        }

        /** The same for a content that writes the zeros of a container itself. */
        public void writeOnly(long sizeBytes, Content content) throws IOException, InterruptedException {
            boolean thick = thick();
            VolumeStore.Room room = thick ? (_, _) -> {} : store.room(name, sizeBytes);
            content.write(image(), (offset, length) -> {
                space.writes(thick ? 0 : length);
                room.make(offset, length);
            });
        }

        /** Gives the volume its name, and says what it holds. */
        public CommandResult.Builder finish(String operationId) throws IOException, InterruptedException {
            if (upload != null) {
                Spool.Stored stored = Spool.stored(upload);
                requireRoom(stored.source(), stored.sizeBytes());
                copy(stored.source(), stored.sizeBytes(), false, Spool.converter(Drivers.of(datastore)));
            }
            store.complete(name);
            DiskContent content = DiskTools.patiently(() -> content(datastore, name, shared));
            if (Encryption.of(file) && !inContainer()) {
                // QEMU refuses a plain file that was put at the draft's path.
                DiskFormat found = content.getFormat().equals("qcow2") ? DiskFormat.DISK_QCOW2 : DiskFormat.DISK_RAW;
                Image image = inspection.image(datastore, name, found);
                long _ = DiskTools.patiently(() -> DiskTools.unlockedBytes(image, Drivers.of(datastore)));
            }
            require(datastore);
            store.publish(name, file);
            return Results.done(operationId).toBuilder().setDiskContent(content);
        }

        @Override
        public void close() throws IOException {
            try {
                store.discard(name);
            } finally {
                if (upload != null) {
                    Files.deleteIfExists(upload);
                }
                if (scratch != null) {
                    Files.deleteIfExists(scratch);
                }
            }
        }
    }

    /** The manager asks for no such copy. This is the line behind its rule. */
    public static void requireNoDecryption(boolean encryptedSource, String target) throws IOException {
        if (encryptedSource && !Encryption.of(target)) {
            throw new IOException("the copy of an encrypted volume must be encrypted too");
        }
    }

    private DiskContent content(Datastore datastore, String volume, boolean shared)
            throws IOException, InterruptedException {
        return shared ? inspection.sharedContent(datastore, volume) : inspection.content(datastore, volume, false);
    }

    /**
     * What a volume to be copied is for QEMU's tools.
     *
     * @throws IOException it isn't there, or needs another file, which would be left behind
     */
    public Image source(CopyVolume copy) throws IOException, InterruptedException {
        Datastore datastore = copy.getSourceDatastore();
        require(datastore);
        Disk disk = Disk.newBuilder()
                .setDiskId("source")
                .setDatastoreId(datastore.getDatastoreId())
                .setVolume(copy.getSourceVolume())
                .build();
        String volume = Drivers.of(datastore).checkedName(disk, datastores.get());
        DiskContent content = content(datastore, volume, Sharing.shared(copy.getSourceFormat()));
        if (copy.getSourceFormat() == DiskFormat.DISK_QCOW2
                && !content.getOtherFile().isEmpty()) {
            throw new IOException("it needs another file, " + content.getOtherFile());
        }
        return inspection.image(datastore, volume, copy.getSourceFormat());
    }

    /** The same for a disk of a VM, on any kind of datastore. */
    public Image image(Datastore datastore, Disk disk) throws IOException {
        require(datastore);
        return inspection.image(datastore, Drivers.of(datastore).checkedName(disk, datastores.get()), disk.getFormat());
    }

    /** The same for a snapshot, whose volume a guest may have open. */
    public VolumeStore.Source snapshot(Datastore datastore, SnapshotSource source) throws IOException {
        require(datastore);
        if (!source.getTag().matches("[A-Za-z0-9-]+")) {
            throw new IllegalArgumentException(source.getTag() + " isn't the name of a snapshot");
        }
        return inspection.snapshot(datastore, checked(datastore, source.getVolume()), source.getTag());
    }

    /** What a firmware volume is to be made of. */
    public FirmwareContent firmware(Datastore datastore, FirmwareSource source) throws IOException {
        // A directory that is not mounted would look like a VM that has never run.
        require(datastore);
        if (source.hasVmId()) {
            PrivateFiles.refuse(variables(datastore, source.getVmId()));
            return FirmwareContent.besideDisk(directory(datastore).orElseThrow(), source.getVmId());
        }
        if (!source.hasVolume()) {
            return FirmwareContent.NEW;
        }
        Image image = inspection.image(datastore, checked(datastore, source.getVolume()), format(datastore));
        return new FirmwareVolume(image, datastore).read().content();
    }

    /** For a new VM, which has never run; so nobody has them open. */
    public void copyVariables(CopyVolume copy) throws IOException {
        Path source = variables(copy.getSourceDatastore(), copy.getVariablesOf());
        Path target = variables(copy.getDatastore(), copy.getVariablesTo());
        if (Files.exists(source)) {
            PrivateFiles.refuse(source);
            Files.copy(source, target, StandardCopyOption.REPLACE_EXISTING);
            try (FileChannel written = FileChannel.open(target, StandardOpenOption.WRITE)) {
                written.force(true);
            }
        }
    }

    private static Path variables(Datastore datastore, String vm) {
        if (!vm.matches("[A-Za-z0-9-]+") || directory(datastore).isEmpty()) {
            throw new IllegalArgumentException("there are no variables of UEFI of " + vm);
        }
        return directory(datastore).orElseThrow().resolve(VARIABLES + vm);
    }

    /** A volume that a former try has made whole; null: none has. */
    @Nullable
    public CommandResult present(Datastore datastore, String file, String operationId, boolean shared)
            throws IOException, InterruptedException {
        String name = checked(datastore, file);
        return store(datastore).has(name)
                ? Results.done(operationId).toBuilder()
                        .setDiskContent(content(datastore, name, shared))
                        .build()
                : null;
    }

    /** @throws IllegalArgumentException it can't be a volume there */
    public Draft draft(Datastore datastore, String file, String operationId) throws IOException {
        return draft(datastore, file, operationId, false);
    }

    /** @param shared it becomes a raw volume that several VMs may write */
    public Draft draft(Datastore datastore, String file, String operationId, boolean shared) throws IOException {
        String name = checked(datastore, file);
        VolumeKeys.require(name);
        VolumeStore store = store(datastore);
        if (store.has(name)) {
            throw new IOException("there is a volume " + name + " already");
        }
        // What a dead host has left can be as large as the disk. A try that still runs loses its draft, and fails.
        store.discardAll(name);
        return new Draft(datastore, name, VolumeStore.DRAFT + name + "-" + operationId, shared);
    }

    public void read(Datastore datastore, String file, VolumeStore.Reading reading)
            throws IOException, InterruptedException {
        store(datastore).read(checked(datastore, file), reading);
    }

    /** The guard comes first, because it gives up on a dead server, and last, for the lease may only just be back. */
    private void require(Datastore datastore) throws IOException {
        inspection.drivers().copies().refuse(datastore.getDatastoreId());
        gate.require(datastore);
        inspection.drivers().copies().refuse(datastore.getDatastoreId());
    }

    /** The one way to a datastore's volumes. */
    private VolumeStore store(Datastore datastore) throws IOException {
        VolumeStore store = inspection.drivers().leased(datastore).volumes();
        require(datastore);
        return store;
    }

    private String checked(Datastore datastore, String file) {

        if (file.startsWith(".")) {
            throw new IllegalArgumentException(file + " isn't the name of a volume");
        }
        Disk disk = Disk.newBuilder()
                .setDiskId(file)
                .setDatastoreId(datastore.getDatastoreId())
                .setVolume(file)
                .build();
        return Drivers.of(datastore).checkedName(disk, datastores.get());
    }

    private static Optional<Path> directory(Datastore datastore) {
        return Drivers.of(datastore).directory();
    }

    private static Allocation allocation(Datastore datastore) {
        return Drivers.of(datastore).abilities().allocation();
    }

    /** Makes an empty volume, or a seed. */
    public CommandResult create(Command command) {
        return command.hasMakeSeed() ? seed(command) : empty(command);
    }

    private CommandResult seed(Command command) {
        MakeSeed asked = command.getMakeSeed();
        return made(
                command,
                asked.getDatastore(),
                asked.getFile(),
                Seed.BYTES,
                asked.containsContents(AnswerIso.FILE)
                        ? draft -> AnswerIso.write(draft.path(), asked.getContentsOrThrow(AnswerIso.FILE))
                        : draft -> draft.writeSeed(asked.getContentsMap()));
    }

    /** Gives a draft its content. */
    private interface Making {
        void make(Draft draft) throws IOException, InterruptedException;
    }

    /**
     * @param sizeBytes of the volume: one of this name and size has been made by a former try, whose answer was lost
     */
    private CommandResult made(Command command, Datastore datastore, String file, long sizeBytes, Making making) {
        String id = command.getOperationId();
        try {
            boolean shared = command.getCreateVolume().getFormat() == DiskFormat.DISK_SHARED;
            CommandResult earlier = present(datastore, file, id, shared);
            if (earlier != null && earlier.getDiskContent().getSizeBytes() == sizeBytes) {
                return earlier;
            }
            try (Draft draft = draft(datastore, file, id, shared)) {
                making.make(draft);
                return draft.finish(id).build();
            }
        } catch (IOException | IllegalArgumentException e) {
            return Results.failed(id, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(id, "the agent is being stopped");
        }
    }

    /** Writes into an empty volume, named as for QEMU's tools. */
    public interface Content {
        void write(Image image, VolumeStore.Room room) throws IOException, InterruptedException;
    }

    /** Makes a volume of this size and content, unless a former try has. */
    public void fill(Datastore datastore, String file, long sizeBytes, String operationId, Content content)
            throws IOException, InterruptedException {
        blank(datastore, file, sizeBytes, operationId, draft -> draft.write(sizeBytes, content));
    }

    private static DiskFormat format(Datastore datastore) {
        return Drivers.of(datastore).abilities().qcow2() ? DiskFormat.DISK_QCOW2 : DiskFormat.DISK_RAW;
    }

    private void blank(Datastore datastore, String file, long sizeBytes, String operationId, Making then)
            throws IOException, InterruptedException {
        if (present(datastore, file, operationId, false) != null) {
            return;
        }
        try (Draft draft = draft(datastore, file, operationId)) {
            draft.create(sizeBytes);
            then.make(draft);
            draft.finish(operationId);
        }
    }

    /** Makes an empty volume into which a guest's QEMU copies this source, unless a former try has. */
    public void makeTarget(
            Datastore datastore, String file, long sizeBytes, String operationId, Disk source, Datastore from)
            throws IOException, InterruptedException {
        requireNoDecryption(Encryption.of(source.getVolume()), file);
        var original = new VolumeStore.Source(
                inspection.image(from, source.getVolume(), source.getFormat()), Drivers.of(from));
        blank(datastore, file, sizeBytes, operationId, draft -> {
            if (allocation(datastore) != Allocation.AT_CREATION) {
                draft.requireRoom(original, sizeBytes);
            }
            draft.store.reserve(original, draft.name, sizeBytes);
        });
    }

    private CommandResult empty(Command command) {
        CreateVolume asked = command.getCreateVolume();
        if (asked.getFormat() == DiskFormat.DISK_SHARED) {
            long bytes = Sharing.volumeBytes(asked.getSizeBytes());
            return made(command, asked.getDatastore(), asked.getFile(), bytes, draft -> draft.create(bytes));
        }
        return made(
                command,
                asked.getDatastore(),
                asked.getFile(),
                asked.getSizeBytes(),
                draft -> draft.create(asked.getSizeBytes(), asked.getFormat()));
    }

    public CommandResult delete(Command command) {
        DeleteVolume asked = command.hasEraseVolume() ? command.getEraseVolume() : command.getDeleteVolume();
        String id = command.getOperationId();
        try {
            String name = asked.getFile().startsWith(VARIABLES)
                    ? asked.getFile()
                    : checked(asked.getDatastore(), asked.getFile());
            Optional<Path> directory = directory(asked.getDatastore());
            if (name.contains("/")) {
                throw new IllegalArgumentException(name + " isn't the name of a volume");
            }
            VolumeStore store = store(asked.getDatastore());
            if (command.hasEraseVolume() || name.startsWith(VARIABLES)) {
                store.erase(name);
            } else if (store.has(name)) {
                store.delete(name);
            }
            if (name.startsWith(VARIABLES) && directory.isPresent()) {
                // The VM is gone or has a firmware volume, so the keys of its TPM go too.
                new TpmStore(directory.get().resolve(TpmStore.PREFIX + name.substring(VARIABLES.length()))).delete();
            }
            store.discardAll(name);
            return Results.done(id);
        } catch (IOException | IllegalArgumentException e) {
            return Results.refused(id, "volume", String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(id, "the agent is being stopped");
        }
    }
}
