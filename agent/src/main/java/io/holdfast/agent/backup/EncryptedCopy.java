package io.holdfast.agent.backup;

import io.holdfast.agent.encryption.EncryptedQcow2;
import io.holdfast.agent.encryption.Luks;
import io.holdfast.agent.replication.blocks.NbdClient;
import io.holdfast.agent.system.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** A disk of an encrypted VM's backup, unpacked on this host. Only this object knows its key. */
final class EncryptedCopy implements FuseView {
    private static final String SECRET = "copy";

    private final Path file;
    private final String passphrase = HexFormat.of().formatHex(Luks.newMasterKey());

    EncryptedCopy(Path file) {
        this.file = file;
    }

    /** Makes the file an empty disk, and has that written. */
    void fill(Job job, long sizeBytes, Catalogue.Visitor<Layer.Target> writer)
            throws IOException, InterruptedException {
        EncryptedQcow2.create(file, sizeBytes, NbdClient.BLOCK, passphrase);
        Path socket = job.folder().resolve("nbd");
        // Written through: a flood of dirty pages would hold up the agent's own files.
        Process server = start(
                job,
                "qemu-nbd",
                "--cache=writethrough",
                "--socket=" + socket,
                "--pid-file=" + job.folder().resolve(DiskServer.PID_FILE),
                "--image-opts",
                options());
        try (DiskServer open = new DiskServer(server, NbdClient.ofDisk(socket, ""))) {
            writer.visit(open.disk()::writeFully);
            open.disk().flush();
        }
    }

    @Override
    public Process startDaemon(Job job, List<String> arguments) throws IOException, InterruptedException {
        Stream<String> disk = Stream.of("qemu-storage-daemon", "--blockdev=node-name=disk,read-only=on," + options());
        return start(job, Stream.concat(disk, arguments.stream()).toArray(String[]::new));
    }

    private String options() {
        return "driver=qcow2,file.driver=file,file.filename=" + file + ",encrypt.format=luks,encrypt.key-secret="
                + SECRET;
    }

    private Process start(Job job, String... command) throws IOException, InterruptedException {
        Program server = Program.endingWithAgent("TERM", List.of(command));
        return DiskServer.listen(
                job,
                server.secret(
                        server.indexOf(command[0]) + 1,
                        passphrase.getBytes(StandardCharsets.US_ASCII),
                        secret -> List.of("--object=secret,id=" + SECRET + ",file=" + secret)));
    }
}
