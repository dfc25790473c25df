package io.holdfast.agent.backup;

import io.holdfast.agent.storage.DiskTools;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Shows a disk that only QEMU can read as a raw file, for the time of one question. */
interface FuseView {
    /** Starts a qemu-storage-daemon that has the disk as its read-only node "disk", with these further arguments. */
    Process startDaemon(Job job, List<String> arguments) throws IOException, InterruptedException;

    static boolean isAvailable() {
        try {
            FileChannel.open(Path.of("/dev/fuse"), StandardOpenOption.READ, StandardOpenOption.WRITE)
                    .close();
            return true;
        } catch (IOException absent) {
            return false;
        }
    }

    /** Mounts the disk over an empty file, for this user alone, while the reader works. */
    default void read(Job job, Path view, int user, Catalogue.Visitor<Path> reader)
            throws IOException, InterruptedException {
        Process daemon = startDaemon(
                job,
                List.of(
                        "--export=fuse,id=view,node-name=disk,allow-other=on,mountpoint=" + view,
                        "--pidfile=" + job.folder().resolve(DiskServer.PID_FILE)));
        try {
            Files.setAttribute(view, "unix:uid", user);
            reader.visit(view);
        } finally {
            Job.stop(daemon);
            if (daemon.waitFor() != 0) {
                // A daemon that was killed has left its mount.
                DiskTools.run(List.of("umount", "--lazy", "--no-canonicalize", view.toString()));
            }
        }
    }
}
