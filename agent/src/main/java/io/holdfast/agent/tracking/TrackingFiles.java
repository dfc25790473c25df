package io.holdfast.agent.tracking;

import com.google.protobuf.ByteString;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.protocol.peer.TrackedDisk;
import io.holdfast.protocol.peer.TrackedRun;
import io.holdfast.protocol.peer.TrackingPiece;
import io.holdfast.protocol.peer.TrackingQuestion;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileFilter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tracking files of runs that have ended on this host. {@code TrackedRun} in peer.proto describes one. */
final class TrackingFiles {
    private static final Logger LOG = LoggerFactory.getLogger(TrackingFiles.class);
    private static final int VERSION = 1;
    private static final int PIECE_BYTES = 256 << 10;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int WRITE_SECONDS = 15;
    private static final Duration KEPT = Duration.ofDays(30);
    private static final String DRAFT = ".draft";

    private final Path folder;
    private final Map<Path, CountDownLatch> writing = new ConcurrentHashMap<>();

    TrackingFiles(Path folder) {
        this.folder = folder;
        remove(file -> file.getName().endsWith(DRAFT));
    }

    /** A new name, for a file that its maker deletes. */
    Path draft() throws IOException {
        return Files.createDirectories(folder).resolve(UUID.randomUUID() + DRAFT);
    }

    private Path file(String vmId, long run) {
        return folder.resolve(DomainXml.uuid(vmId) + "." + run);
    }

    /** Never waits: the report of a run's end follows. Closes the recording. */
    void write(Recording ended) {
        Path file = file(ended.vmId(), ended.run());
        CountDownLatch written = new CountDownLatch(1);
        writing.put(file, written);
        Thread.ofPlatform().daemon().name("tracking-file").start(() -> {
            try (ended) {
                write(ended, ended.index().setVersion(VERSION).build(), file);
            } catch (IOException | RuntimeException e) {
                LOG.warn("VM {} run {} leaves no tracking file: {}", ended.vmId(), ended.run(), e.getMessage());
            } finally {
                writing.remove(file);
                written.countDown();
            }
        });
    }

    /** Without a sync: after a power cut, the archive's checksums refuse what is not whole. */
    private void write(Recording ended, TrackedRun index, Path file) throws IOException {
        long oldest = System.currentTimeMillis() - KEPT.toMillis();
        remove(old -> old.getName().startsWith(DomainXml.uuid(ended.vmId())) || old.lastModified() < oldest);
        Path draft = draft();
        try {
            try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(draft)))) {
                zip.setLevel(Deflater.BEST_SPEED);
                zip.putNextEntry(new ZipEntry("index"));
                index.writeTo(zip);
                for (int number = 0; number < ended.images().size(); number++) {
                    zip.putNextEntry(new ZipEntry(number + ".qcow2"));
                    Channels.newInputStream(ended.images().get(number).file().position(0))
                            .transferTo(zip);
                }
            }
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private void remove(FileFilter unwanted) {
        for (File file : Objects.requireNonNullElse(folder.toFile().listFiles(unwanted), new File[0])) {
            if (!file.delete()) {
                LOG.debug("{} can't be removed", file);
            }
        }
    }

    /** Where a run's file lies, if it has left one. Waits while that is being written. */
    Path await(String vmId, long run) throws IOException, InterruptedException {
        Path file = file(vmId, run);
        if (writing.get(file) instanceof CountDownLatch written && !written.await(WRITE_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException("the tracking file is not written yet");
        }
        return file;
    }

    TrackingPiece piece(TrackingQuestion asked) throws IOException {
        Path file = file(asked.getVmId(), asked.getRun());
        if (writing.containsKey(file)) {
            return TrackingPiece.getDefaultInstance();
        }
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(asked.getOffset());
            byte[] data = in.readNBytes(PIECE_BYTES);
            boolean last = data.length < PIECE_BYTES;
            if (last) {
                Files.deleteIfExists(file);
            }
            return TrackingPiece.newBuilder()
                    .setData(ByteString.copyFrom(data))
                    .setLast(last)
                    .build();
        }
    }

    /** Reads one file from front to back. */
    static final class Reader implements AutoCloseable {
        private final ZipInputStream zip;

        Reader(Path file) throws IOException {
            zip = new ZipInputStream(new BufferedInputStream(Files.newInputStream(file)));
        }

        /** First. Throws unless the file is of exactly this end. */
        List<TrackedDisk> disks(String vmId, long run, long targetRun) throws IOException {
            seek("index");
            TrackedRun index = TrackedRun.parseFrom(zip.readNBytes(PIECE_BYTES));
            if (index.getVersion() != VERSION) {
                throw new IOException("the tracking file has version " + index.getVersion() + "; upgrade this agent");
            }
            if (!index.getVmId().equals(vmId) || index.getRun() != run || index.getTargetRun() != targetRun) {
                throw new IOException("the tracking file is of another run");
            }
            return index.getDisksList();
        }

        /** Returns only if the image's checksum is right. */
        void unpack(int number, TrackedDisk disk, FileChannel into) throws IOException {
            seek(number + ".qcow2");
            OutputStream out = Channels.newOutputStream(into);
            byte[] buffer = new byte[BUFFER_BYTES];
            long left = BitmapImage.mostBytes(disk);
            for (int length = zip.read(buffer); length >= 0; length = zip.read(buffer)) {
                left -= length;
                if (left < 0) {
                    throw new IOException("the tracking file is too large");
                }
                out.write(buffer, 0, length);
            }
        }

        private void seek(String name) throws IOException {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().equals(name)) {
                    return;
                }
            }
            throw new IOException("the tracking file is cut off");
        }

        @Override
        public void close() throws IOException {
            zip.close();
        }
    }
}
