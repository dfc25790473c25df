package io.holdfast.cli.volumes;

import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ListFormat;
import io.holdfast.cli.command.Names;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast image …}. */
@Command(name = "image", description = "What virtual machines are made of: installation ISOs, and disks with a system")
public final class ImageCommands implements Runnable {
    private final Holdfast root;
    private final VolumeWork work;

    public ImageCommands(Holdfast root) {
        this.root = root;
        work = new VolumeWork(root);
    }

    @Override
    public void run() {
        throw root.wrong("image.whatToDo");
    }

    @Command(name = "list", description = "All images, and which VMs have them in their drives")
    int list(@Option(names = "--cluster", paramLabel = "NAME", defaultValue = "") String cluster) {
        return work.list(cluster, "", true, new ListFormat());
    }

    @Command(
            name = "upload",
            description = "Sends an ISO file, or the image of a disk (raw or qcow2), and compares the checksums",
            footer = {"", "Example: image upload debian-12.qcow2 --name debian-12"})
    int upload(
            @Parameters(paramLabel = "FILE") Path file,
            @Option(names = "--datastore", paramLabel = "NAME", defaultValue = "") String datastore,
            @Option(names = "--name", paramLabel = "NAME", defaultValue = "", description = "Default: the file's")
                    String name,
            @Option(
                            names = "--checksum",
                            paramLabel = "DIGITS",
                            defaultValue = "",
                            description = "The SHA-1, SHA-256 or SHA-512 that the file must have")
                    String checksum)
            throws IOException {
        return work.send(file, datastore, name, checksum);
    }

    @Command(
            name = "download",
            description = "Has the manager fetch an image from a web server",
            footer = {"", "Example: image download https://example.com/debian-12.qcow2"})
    int download(
            @Parameters(paramLabel = "URL", description = "By https or http") String url,
            @Option(names = "--datastore", paramLabel = "NAME", defaultValue = "") String datastore,
            @Option(names = "--name", paramLabel = "NAME", defaultValue = "", description = "Default: the file's")
                    String name,
            @Option(
                            names = {"--checksum", "--sha256"},
                            paramLabel = "DIGITS",
                            defaultValue = "",
                            description = "The SHA-1, SHA-256 or SHA-512 that it must have")
                    String checksum) {
        return work.fetch(url, datastore, name, checksum);
    }

    @Command(
            name = "set",
            description = "Changes its display name",
            footer = {"", "Example: image set debian.iso --display-name 'Debian 13 installer'"})
    int set(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Option(names = "--display-name", paramLabel = "TEXT", required = true, description = Names.DISPLAY)
                    String displayName) {
        return work.rename(name, displayName);
    }

    @Command(name = "delete", description = "Deletes it with all that it holds; refused while a VM has it")
    int delete(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        return work.delete(name);
    }
}
