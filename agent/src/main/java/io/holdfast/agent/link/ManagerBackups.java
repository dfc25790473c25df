package io.holdfast.agent.link;

import io.holdfast.agent.result.Results;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.ManagerBackupPiece;
import io.holdfast.protocol.disk.Sha256;
import io.holdfast.protocol.file.DurableFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps the encrypted backups that the manager sends to this host. The host can't open them. */
public final class ManagerBackups {
    private static final Pattern NAME = Pattern.compile("holdfast-[A-Za-z0-9-]+\\.tar\\.gpg");
    private static final int KEPT = 7;

    /** A backup must not take the room that starts need. */
    private static final long SPARE_BYTES = 256L << 20;

    private final Path folder;
    private final Path unfinished;

    public ManagerBackups(Path stateDirectory) {
        folder = stateDirectory.resolve("manager-backups");
        unfinished = folder.resolve(".new");
    }

    public synchronized CommandResult keep(Command command) {
        try {
            append(command.getKeepManagerBackup());
            return Results.done(command.getOperationId());
        } catch (IOException e) {
            boolean _ = unfinished.toFile().delete();
            return Results.failed(command.getOperationId(), String.valueOf(e.getMessage()));
        }
    }

    private void append(ManagerBackupPiece piece) throws IOException {
        if (!NAME.matcher(piece.getName()).matches()) {
            throw new IOException(piece.getName() + " is not the name of a backup");
        }
        if (piece.getOffset() == 0) {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.write(unfinished, new byte[0]);
            if (folder.toFile().getUsableSpace() - SPARE_BYTES < piece.getSizeBytes()) {
                throw new IOException("there is too little room in " + folder);
            }
        }
        if (unfinished.toFile().length() != piece.getOffset()) {
            throw new IOException("a piece of the backup is missing");
        }
        Files.write(unfinished, piece.getData().toByteArray(), StandardOpenOption.APPEND);
        if (Files.size(unfinished) >= piece.getSizeBytes()) {
            if (!Sha256.of(unfinished).equals(piece.getSha256())) {
                throw new IOException("the backup has arrived damaged");
            }
            DurableFile.publish(unfinished, folder.resolve(piece.getName()));
            prune(piece.getName());
        }
    }

    /** The new one stays, whatever the clocks have said. */
    private void prune(String newest) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (File old : files.map(Path::toFile)
                    .filter(file -> NAME.matcher(file.getName()).matches()
                            && !file.getName().equals(newest))
                    .sorted(Comparator.comparing(File::getName).reversed())
                    .skip(KEPT - 1)
                    .toList()) {
                Files.delete(old.toPath());
            }
        }
    }
}
