package io.holdfast.cli.hosts;

import io.holdfast.api.Api;
import io.holdfast.cli.output.Failure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/** The files of an agent's enrolment; the key is readable by its owner alone from the first byte on. */
public final class EnrolmentFolder {

    /** In the order in which they are written: the agent is started by the arrival of the key. */
    private static final List<String> FILES = List.of("agent.properties", "ca.pem", "certificate.pem", "key.pem");

    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private final Path folder;

    public EnrolmentFolder(Path folder) {
        this.folder = folder;
    }

    /** Refuses to overwrite an older enrolment, before a new certificate is made for nothing. */
    public void checkEmpty() throws IOException {
        Files.createDirectories(folder);
        for (String file : FILES) {
            if (Files.exists(folder.resolve(file))) {
                throw new Failure("host.enrolmentExists", folder.resolve(file));
            }
        }
    }

    public void write(Api.Enrolment enrolment) throws IOException {
        write(enrolment, "");
    }

    /** {@code ownSettings}: lines for the agent that only its server knows. */
    public void write(Api.Enrolment enrolment, String ownSettings) throws IOException {
        String settings = enrolment.agentProperties();
        write("agent.properties", ownSettings.isEmpty() ? settings : settings.stripTrailing() + "\n" + ownSettings);
        write("ca.pem", enrolment.ca());
        write("certificate.pem", enrolment.certificate());
        write("key.pem", enrolment.key());
    }

    List<Path> paths() {
        return FILES.stream().map(folder::resolve).toList();
    }

    private void write(String file, String text) throws IOException {
        // Opened once: whoever watches for the file finds it complete when it is closed.
        try (WritableByteChannel out = Files.newByteChannel(
                folder.resolve(file), Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), OWNER_ONLY)) {
            ByteBuffer rest = StandardCharsets.UTF_8.encode(text);
            while (rest.hasRemaining()) {
                out.write(rest);
            }
        }
    }
}
