package io.holdfast.agent.passthrough;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Reads sysfs. What is missing is empty. Any other failure is thrown, so that no device looks free by mistake. */
final class Sysfs {
    private Sysfs() {}

    static String text(Path folder, String name) throws IOException {
        Path file = folder.resolve(name);
        try {
            return Files.notExists(file) ? "" : new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
        } catch (NoSuchFileException gone) {
            return "";
        }
    }

    /** The last name of a link's target. */
    static String link(Path folder, String name) throws IOException {
        try {
            return String.valueOf(Files.readSymbolicLink(folder.resolve(name)).getFileName());
        } catch (NoSuchFileException none) {
            return "";
        }
    }

    /** Sorted. */
    static List<String> names(Path folder) throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                names.add(String.valueOf(entry.getFileName()));
            }
        } catch (NoSuchFileException none) {
            return List.of();
        } catch (DirectoryIteratorException e) {
            throw new IOException(e);
        }
        Collections.sort(names);
        return names;
    }

    /** The names on the way to a device. The PCI addresses and USB ports of all that it hangs on are among them. */
    static List<String> ancestry(Path link) throws IOException {
        try {
            return Files.isSymbolicLink(link)
                    ? List.of(Files.readSymbolicLink(link).toString().split("/"))
                    : List.of();
        } catch (NoSuchFileException gone) {
            return List.of();
        }
    }

    /** Whether somebody has set this network interface up, with a link or without. */
    static boolean up(Path networkInterface) {
        try {
            String flags = text(networkInterface, "flags");
            return !flags.isEmpty() && (Integer.decode(flags) & 1) != 0;
        } catch (IOException leaving) {
            // Libvirt is taking it for another start, which must not fail this one.
            return true;
        }
    }

    static boolean lacksLink(Path networkInterface) {
        try {
            return text(networkInterface, "carrier").equals("0");
        } catch (IOException down) {
            // Linux tells it only of an interface that is up.
            return false;
        }
    }
}
