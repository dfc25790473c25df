package io.holdfast.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.SavedFile;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast encryption …}. No option takes the recovery key, because process lists would show it. */
@Command(name = "encryption", description = "The keys of encrypted VMs: recovery key, KMIP key server and rotation")
public final class EncryptionCommands implements Runnable {
    private static final String RECOVERY_KEY = "/encryption/recovery-key";
    private static final String KEY_SERVER = "/encryption/key-server";
    private static final String KEY_FILE =
            "Holds the recovery key; default: it is asked for, or read from standard input";

    private final Holdfast root;

    public EncryptionCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("encryption.whatToDo");
    }

    @Command(name = "show", description = "Whether VMs can be encrypted, and what protects their keys")
    int show() {
        Session session = root.session();
        return session.show(session.api().get("/encryption"), Api.Encryption::new, shown -> print(session, shown));
    }

    private static void print(Session session, Api.Encryption shown) {
        Words words = session.words();
        var server = shown.keyServer();
        session.details()
                .add("state", words.of("encryption.state." + shown.state()))
                .add("recoveryKeyId", shown.recoveryKeyId())
                .add("recoveryKeySaved", shown.hasRecoveryKeySavedAt() ? View.instant(shown.recoveryKeySavedAt()) : "")
                .add(
                        "keyProvider",
                        server.exists()
                                ? "KMIP " + String.join(", ", server.addresses())
                                : words.of("encryption.builtIn"))
                .add("keyServerName", server.serverName())
                .add("serverKey", server.keyId())
                .add("serverKeyState", new Cell(server.revoked() ? words.of("encryption.revoked") : "", Style.WARNING))
                .add("keyNodeFaults", new Cell(String.join("; ", server.warnings()), Style.WARNING))
                .add("keyServerFault", new Cell(server.problem(), Style.WARNING))
                .add("rotated", shown.hasRotatedAt() ? View.instant(shown.rotatedAt()) : "")
                .add("encryptedVms", View.value(shown.encryptedVms()))
                .add("dataKeys", View.value(shown.keys()))
                .add("lockedKeys", shown.lockedKeys() == 0 ? "" : String.valueOf(shown.lockedKeys()))
                .add("neededRecoveryKeys", String.join(", ", shown.neededRecoveryKeys()))
                .print();
    }

    @Command(
            name = "create-recovery-key",
            description = "Shows a new recovery key, once. It takes effect when you confirm it",
            footer = {"", "Example: encryption create-recovery-key --output /media/usb/recovery.key"})
    int createRecoveryKey(
            @Option(
                            names = "--output",
                            paramLabel = "FILE",
                            description = "Write it to this new file, and do not show it")
                    @Nullable
                    Path file)
            throws IOException {
        if (file != null) {
            SavedFile.requireNew(root, file);
        }
        Session session = root.session();
        String answer = session.api().post(RECOVERY_KEY, null);
        Api.RecoveryKey made = Json.parse(answer, Api.RecoveryKey::new);
        if (file == null) {
            session.forPeople().line(made.recoveryKey());
            return session.done(answer, "encryption.keyShown", made.id());
        }
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, made.recoveryKey() + "\n", StandardOpenOption.SYNC);
        return session.done(new Api.RecoveryKey().id(made.id()).toString(), "encryption.keyWritten", made.id(), file);
    }

    @Command(
            name = "confirm-recovery-key",
            description = "Proves that you have saved the new recovery key; it replaces a former one")
    int confirmRecoveryKey(@Option(names = "--file", paramLabel = "FILE", description = KEY_FILE) @Nullable Path file)
            throws IOException {
        Session session = root.session();
        String answer = session.api().put(RECOVERY_KEY, recoveryKey(session, file));
        return session.done(
                answer,
                "encryption.confirmed",
                Json.parse(answer, Api.Encryption::new).recoveryKeyId());
    }

    @Command(
            name = "unlock",
            description = "Opens the keys with the recovery key: without the key server, or after a datastore import")
    int unlock(@Option(names = "--file", paramLabel = "FILE", description = KEY_FILE) @Nullable Path file)
            throws IOException {
        Session session = root.session();
        String answer = session.api().post("/encryption/unlock", recoveryKey(session, file));
        Api.Encryption now = Json.parse(answer, Api.Encryption::new);
        return now.lockedKeys() == 0
                ? session.done(answer, "encryption.unlocked")
                : session.done(
                        answer,
                        "encryption.partlyUnlocked",
                        now.lockedKeys(),
                        String.join(", ", now.neededRecoveryKeys()));
    }

    JsonNode recoveryKey(Session session, @Nullable Path file) throws IOException {
        String key =
                file == null ? LoginCommand.ask(root, session.words().of("encryption.ask"), true) : root.text(file);
        if (key.isBlank()) {
            throw root.wrong("encryption.emptyKey");
        }
        return new Api.TypedRecoveryKey().recoveryKey(key.strip()).json();
    }

    @Command(name = "rotate", description = "Replaces the key-encryption key while the VMs run; no disk is rewritten")
    int rotate() {
        Session session = root.session();
        return session.done(session.api().post("/encryption/rotate", null), "encryption.rotated");
    }

    @Command(
            name = "set-key-server",
            description = "Has a KMIP server keep the key-encryption key",
            footer = {
                "",
                "Example: encryption set-key-server kms1:5696 kms2:5696 --ca ca.crt --certificate client.crt --key client.key"
            })
    int setKeyServer(
            @Parameters(
                            paramLabel = "HOST[:PORT]",
                            arity = "1..*",
                            description = "The nodes of one key server; default port: 5696")
                    List<String> addresses,
            @Option(
                            names = "--ca",
                            required = true,
                            paramLabel = "FILE",
                            description = "PEM: the authority of the server's certificate")
                    Path authority,
            @Option(
                            names = "--certificate",
                            required = true,
                            paramLabel = "FILE",
                            description = "PEM: the client certificate")
                    Path certificate,
            @Option(
                            names = "--key",
                            required = true,
                            paramLabel = "FILE",
                            description = "PEM: its private key, not encrypted")
                    Path key,
            @Option(
                            names = "--server-name",
                            paramLabel = "NAME",
                            description = "What the certificate of each node must name; default: its address")
                    @Nullable
                    String serverName,
            @Option(
                            names = "--username",
                            paramLabel = "NAME",
                            description = "For a server that demands a login beside the certificate")
                    @Nullable
                    String username,
            @Option(names = "--password-file", paramLabel = "FILE", description = "Holds the password of that user")
                    @Nullable
                    Path password) {
        var body = new Api.NewKeyServer()
                .addresses(addresses)
                .serverName(serverName)
                .username(username)
                .password(
                        password == null
                                ? null
                                : root.text(password).lines().findFirst().orElse(""))
                .caCertificate(root.text(authority))
                .clientCertificate(root.text(certificate))
                .clientKey(root.text(key));
        Session session = root.session();
        String servers = String.join(", ", addresses);
        String answer = session.waitingFor(servers, () -> session.api().put(KEY_SERVER, body.json()));
        List<String> faults =
                Json.parse(answer, Api.Encryption::new).keyServer().warnings();
        return faults.isEmpty()
                ? session.done(answer, "encryption.serverSet", servers)
                : session.done(answer, "encryption.serverSetWithFaults", String.join("; ", faults));
    }

    @Command(name = "remove-key-server", description = "Goes back to the built-in key provider")
    int removeKeyServer() {
        Session session = root.session();
        session.api().delete(KEY_SERVER);
        return session.removed("encryption.serverRemoved");
    }
}
