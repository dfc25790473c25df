package io.holdfast.agent.storage;

import io.holdfast.agent.qemu.Image;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.VolumeUse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The volumes of one datastore; each kind of datastore has its own. A volume is made under the name of a draft, and
 * gets its own name when it is whole. Growth and snapshots are not here: they belong to a VM's run, and are fenced with
 * it.
 */
public interface VolumeStore {
    /** A draft's name is this, the volume's name, a dash and the operation's id. */
    String DRAFT = ".holdfast-new-";

    /** This and the name of an overlay: the overlay's own link to the image under it. */
    String BASE = ".holdfast-base-";

    /** The name of that link when no start needs it any more. */
    String SPENT_BASE = ".holdfast-spent-";

    /** Bytes that are read at a time. */
    int PIECE = 256 << 10;

    /** Where the overlay in this file finds its image. */
    static Path base(Path overlay) {
        return overlay.resolveSibling(BASE + overlay.getFileName());
    }

    /** Gives the pieces from front to back. Each begins where the last has ended, and is valid until the next call. */
    interface Pieces {
        ByteBuffer at(long offset) throws IOException;
    }

    /** Reads a volume while it is open. */
    interface Reading {
        void read(long sizeBytes, Pieces pieces) throws IOException, InterruptedException;
    }

    /** In bytes; a capacity of 0 means unknown. */
    record Usage(long capacity, long free) {}

    /**
     * What is copied.
     *
     * @param image as qemu-img names it
     * @param driver whose login opens it
     * @param options of qemu-img that say how it is read
     */
    public record Source(Image image, StorageDriver driver, List<String> options) {
        public Source(Image image, StorageDriver driver) {
            this(image, driver, List.of());
        }

        /** The arguments of qemu-img that read it, with these before and after. */
        public List<String> between(List<String> before, String... after) {
            return Stream.of(before, options, List.of(image.argument()), List.of(after))
                    .flatMap(List::stream)
                    .toList();
        }

        /** An image on this host's own disk. */
        public Source(Image image) {
            this(image, UnknownDriver.NONE);
        }
    }

    /** Must hear of each write before it is made. */
    interface Room {
        void make(long offset, long length) throws IOException;
    }

    /** Runs {@code qemu-img convert} with these further arguments. */
    interface Converter {
        void convert(List<String> arguments) throws IOException, InterruptedException;
    }

    boolean has(String name) throws IOException;

    /** @param known names to look for, where the storage does not keep them whole */
    List<String> names(List<String> known) throws IOException;

    /** Makes an empty, thin draft. One that is raw and encrypted reads as noise, and any other as zeros. */
    void create(String draft, long sizeBytes, DiskFormat format) throws IOException, InterruptedException;

    /** Makes a plain draft from an image. */
    void copy(Source source, String draft, long sizeBytes, Converter converter)
            throws IOException, InterruptedException;

    /**
     * Makes a plain draft that shares the blocks of an image which never changes, and has this storage's usual format.
     * The image can still be deleted.
     *
     * @return false: this storage can't, and nothing was made
     */
    default boolean cloneImage(String image, String draft, long sizeBytes) throws IOException, InterruptedException {
        return false;
    }

    /** Gives an empty draft the room for what an image holds now. Most storage finds room at each write. */
    default void reserve(Source source, String draft, long sizeBytes) throws IOException, InterruptedException {}

    /** The same for an empty draft whose content is known only piece by piece. */
    default Room room(String draft, long sizeBytes) {
        return (_, _) -> {};
    }

    /** The file that takes a draft's content, such as an upload of this size. */
    Path inbox(String draft, long sizeBytes) throws IOException;

    /** Makes a draft durable, with what its inbox holds. */
    void complete(String draft) throws IOException, InterruptedException;

    /** Gives a complete draft its name. Fails if the name is taken. */
    void publish(String draft, String name) throws IOException;

    /** Removes what is left of a draft. */
    void discard(String draft) throws IOException;

    /** Removes every draft of a volume. */
    void discardAll(String name) throws IOException;

    /**
     * Removes a volume. Fails while the storage shows that a QEMU has it open: a line behind the manager's own rule.
     */
    void delete(String name) throws IOException, InterruptedException;

    /**
     * Removes a volume, if it is there, and overwrites its data where the storage writes in place. It may be repeated
     * after any failure.
     */
    default void erase(String name) throws IOException, InterruptedException {
        if (has(name)) {
            delete(name);
        }
    }

    /** Opens a volume as it is stored, without a lock. */
    void read(String name, Reading reading) throws IOException, InterruptedException;

    Usage usage() throws IOException;

    /**
     * What these volumes take, by their names. It leaves out what it can't tell.
     *
     * @param withSnapshots by name: whether the volume's snapshots are to be measured too
     */
    default Map<String, VolumeUse> measure(Map<String, Boolean> withSnapshots) throws IOException {
        return Map.of();
    }
}
