package io.holdfast.cli.vmbackups;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code holdfast vm-backup export …}. */
@Command(name = "export", description = "Serves the disks of a running VM to another backup product, over NBD")
final class DiskExportCommands implements Runnable {
    /** The names under which libnbd and QEMU look for them. */
    private static final String AUTHORITY = "ca-cert.pem";

    private static final String CERTIFICATE = "client-cert.pem";
    private static final String KEY = "client-key.pem";

    @ParentCommand
    @Nullable
    VmBackupCommands parent;

    private Holdfast root() {
        return Objects.requireNonNull(parent).root();
    }

    @Override
    public void run() {
        throw root().wrong("diskExport.whatToDo");
    }

    @Command(
            name = "open",
            description = "Serves one instant of the disks, with the blocks that have changed",
            footer = {"", "Example: vm-backup export open web1 --client nightly --certificates web1-tls"})
    int open(
            @Parameters(paramLabel = "VM", description = "Name or id") String vm,
            @Option(
                            names = "--client",
                            paramLabel = "NAME",
                            required = true,
                            description = "A name for the product; each has its own checkpoints")
                    String client,
            @Option(
                            names = "--since",
                            paramLabel = "CHECKPOINT",
                            description = "The last one that this client has read and closed")
                    @Nullable
                    String since,
            @Option(
                            names = "--certificates",
                            paramLabel = "DIR",
                            required = true,
                            description =
                                    "Gets ca-cert.pem, client-cert.pem and client-key.pem, which replace those of a former export")
                    Path certificates,
            @Option(
                            names = "--decrypt",
                            description = "Needed for an encrypted VM: the client reads its data unencrypted")
                    boolean decrypt)
            throws IOException {
        Session session = root().session();
        Path folder = certificates.toAbsolutePath().normalize();
        prepare(folder);
        Api.OpenDiskExportRequest body = new Api.OpenDiskExportRequest()
                .client(client)
                .since(Given.text(since))
                .decrypt(Given.flag(decrypt));
        String answer = session.waitingFor(
                vm, () -> session.api().post(ApiClient.path("vms", vm, "disk-exports"), body.json()));
        Api.DiskExport export = Json.parse(answer, Api.DiskExport::new);
        try {
            write(folder.resolve(AUTHORITY), export.authority());
            write(folder.resolve(CERTIFICATE), export.certificate());
            write(folder.resolve(KEY), export.key());
        } catch (IOException failed) {
            throw new IOException(session.words().of("diskExport.unsaved", failed, vm, export.checkpoint()), failed);
        }
        // The key stays out of standard output, which often ends in a log.
        Api.DiskExport shown = new Api.DiskExport()
                .checkpoint(export.checkpoint())
                .frozen(export.frozen())
                .disks(export.disks().stream()
                        .map(disk -> disk.uri(withCertificates(disk.uri(), folder)))
                        .toList())
                .taskId(Given.text(export.taskId()));
        return session.show(shown.toString(), Api.DiskExport::new, _ -> show(session, vm, shown));
    }

    @Command(name = "close", description = "Ends an export. Trust what was read only if this succeeds")
    int close(
            @Parameters(paramLabel = "VM", description = "Name or id") String vm,
            @Parameters(paramLabel = "CHECKPOINT", description = "As open has printed it") String checkpoint) {
        Session session = root().session();
        session.api().post(ApiClient.path("vms", vm, "disk-exports", checkpoint, "actions", "close"), null);
        return session.removed("diskExport.closed", checkpoint);
    }

    private static String withCertificates(String uri, Path folder) {
        return ApiClient.query(uri, Map.of("tls-certificates", folder.toString()))
                .replace("%2F", "/");
    }

    /** An export whose certificates can't be kept would block the next one. */
    private void prepare(Path folder) {
        try {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.delete(draft(folder));
        } catch (IOException unwritable) {
            throw root().wrong("diskExport.noFolder", folder);
        }
        for (String name : List.of(AUTHORITY, CERTIFICATE, KEY)) {
            if (Files.isDirectory(folder.resolve(name))) {
                throw root().wrong("diskExport.isFolder", folder.resolve(name));
            }
            if (Files.exists(folder.resolve(name)) && !holdsFormerExport(folder)) {
                throw root().wrong("diskExport.foreignFile", folder.resolve(name));
            }
        }
    }

    /** QEMU and libvirt keep their own certificates under the same names. */
    private static boolean holdsFormerExport(Path folder) {
        try (InputStream pem = Files.newInputStream(folder.resolve(AUTHORITY))) {
            return CertificateFactory.getInstance("X.509").generateCertificate(pem) instanceof X509Certificate authority
                    && authority.getSubjectX500Principal().getName().contains("Holdfast disk export");
        } catch (IOException | CertificateException other) {
            return false;
        }
    }

    /** Only its owner can read it, from the first moment. */
    private static Path draft(Path folder) throws IOException {
        return Files.createTempFile(folder, ".holdfast-", "");
    }

    private static void write(Path file, String pem) throws IOException {
        Path draft = draft(file.resolveSibling("."));
        try {
            Files.writeString(draft, pem);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private static void show(Session session, String vm, Api.DiskExport export) {
        session.details()
                .add("checkpoint", export.checkpoint())
                .add("frozen", View.yesNo(session, export.frozen()))
                .print();
        Table table = session.table("disk", ">size", "uri", "changes");
        for (Api.ExportedDisk disk : export.disks()) {
            table.row(
                    View.value(disk.id()),
                    View.size(disk.sizeBytes()),
                    View.value(disk.uri()),
                    Cell.of(disk.hasChanges() ? disk.changes() : session.words().of("diskExport.all")));
        }
        table.print(session.terminal(), "");
        session.terminal().line(session.words().of("diskExport.close", vm, export.checkpoint()));
    }
}
