package io.holdfast.lab;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Empty disks for {@link DebianServer}s. They exist for as long as this object does. */
final class LoopDisks {
    /** A loop device that was detached goes away with its last user, which is this process. */
    private final List<RandomAccessFile> open = new ArrayList<>();

    /** From its next boot on, the server has this disk: {@code sdb} or {@code sdc}. */
    void add(DebianServer server, String name) {
        Path file = LabPaths.INSIDE.root().resolve("disks/" + server.name() + "." + name);
        Shell.run("truncate", "-s", "8G", file.toString());
        String device = Shell.run("losetup", "-f", "--show", file.toString()).strip();
        try {
            open.add(new RandomAccessFile(device, "r"));
        } catch (IOException e) {
            throw new LabException("the disk " + file + " can't be made: " + e.getMessage(), e);
        } finally {
            Shell.run("losetup", "-d", device);
        }
        LabHost.write(Path.of(file + ".device"), device);
    }
}
