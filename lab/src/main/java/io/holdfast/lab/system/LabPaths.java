package io.holdfast.lab.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Where the lab's files lie, seen from inside: one folder that every host, the storage server and the BMCs have at the
 * same place, {@code /run/lab}. From outside it is {@code /var/tmp/holdfast-lab/<instance>}.
 */
public record LabPaths(Path root) {

    public static final LabPaths INSIDE = new LabPaths(Path.of("/run/lab"));

    /** The folder of one host. */
    public Path host(String name) {
        return made(root.resolve("hosts").resolve(name));
    }

    /** The folder of the programs that hosts and other machines run. */
    public Path bin() {
        return made(root.resolve("bin"));
    }

    /** Kernel and initial file system of the guests. */
    public Path guest() {
        return made(root.resolve("guest"));
    }

    /** Logs of everything that has no folder of its own. */
    public Path log() {
        return made(root.resolve("log"));
    }

    /** The storage server's volumes. */
    public Path san() {
        return made(root.resolve("san"));
    }

    /** What is mounted on or below this folder is seen by the hosts that boot later, and by their QEMU's user. */
    public Path mounts() {
        return made(root.resolve("mounts"));
    }

    /** The manager's state, configuration and log. */
    public Path manager() {
        return made(root.resolve("manager"));
    }

    /** The folder of one machine of a management pair. */
    public Path management(String name) {
        return made(root.resolve("management").resolve(name));
    }

    /** The folder of one host's BMC. */
    public Path bmc(String name) {
        return made(root.resolve("bmc").resolve(name));
    }

    /** Unix-domain socket on which the lab obeys faults. */
    public Path controlSocket() {
        return root.resolve("control.sock");
    }

    /** Unix-domain socket that leads to the manager's REST port. */
    public Path restSocket() {
        return root.resolve("rest.sock");
    }

    private static Path made(Path folder) {
        try {
            return Files.createDirectories(folder);
        } catch (IOException e) {
            throw new LabException("the folder " + folder + " can't be made: " + e.getMessage(), e);
        }
    }
}
