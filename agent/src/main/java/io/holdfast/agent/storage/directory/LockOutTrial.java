package io.holdfast.agent.storage.directory;

import io.holdfast.agent.storage.QemuUser;
import io.holdfast.agent.storage.WriterGroup;
import io.holdfast.agent.system.Program;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * Tries whether a server refuses the writes of a file's former writer once the file has a new {@link WriterGroup}. No
 * option of the export tells that: a server may map users, check only at the open, or have access lists of its own.
 */
final class LockOutTrial {
    private static final int BLOCK = 4096;
    private static final long LOOK_MILLIS = 10;

    private LockOutTrial() {}

    /** @throws IOException the trial shows nothing, as on a full export */
    static boolean passes(Path directory, QemuUser user) throws IOException, InterruptedException {
        Path file = directory.resolve(".holdfast-probe-" + UUID.randomUUID());
        try {
            Files.createFile(file);
        } catch (AccessDeniedException squashed) {
            return false;
        }
        try {
            WriterGroup former = WriterGroup.draw();
            WriterGroup next = WriterGroup.draw();
            return given(file, former, user)
                    && refusedAfterChange(file, former, next, user)
                    && allowed(writer(file, next, user).input(new byte[BLOCK]).run());
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** The former writer is the owner too, like a guest that was started without a group. */
    private static boolean given(Path file, WriterGroup former, QemuUser user) throws IOException {
        try {
            former.take(file);
            Files.setAttribute(file, "unix:uid", user.uid());
        } catch (FileSystemException e) {
            String reason = String.valueOf(e.getReason());
            if (e instanceof AccessDeniedException || reason.matches("Operation not .*|Invalid argument")) {
                return false;
            }
            throw e;
        }
        return WriterGroup.of(file).filter(former::equals).isPresent();
    }

    /** One process writes before and after the change, through one descriptor. */
    private static boolean refusedAfterChange(Path file, WriterGroup former, WriterGroup next, QemuUser user)
            throws IOException, InterruptedException {
        Process writer = writer(file, former, user).start();
        try {
            try (OutputStream blocks = writer.getOutputStream()) {
                blocks.write(new byte[BLOCK]);
                blocks.flush();
                while (Files.size(file) < BLOCK && writer.isAlive()) {
                    Thread.sleep(LOOK_MILLIS);
                }
                if (!writer.isAlive()) {
                    return allowed(Program.finish(writer));
                }
                next.take(file);
                blocks.write(new byte[BLOCK]);
            }
            return !allowed(Program.finish(writer)) && Files.size(file) == BLOCK;
        } finally {
            writer.destroyForcibly();
        }
    }

    private static Program writer(Path file, WriterGroup group, QemuUser user) {
        List<String> dd = List.of("dd", "of=" + file, "bs=" + BLOCK, "iflag=fullblock", "oflag=direct", "conv=notrunc");
        return Program.endingWithAgent("KILL", dd)
                .insert(0, group.launcher(user))
                .untranslated()
                .mergeErrors();
    }

    private static boolean allowed(Program.Ended writer) throws IOException {
        if (writer.failed() && !writer.said().contains("Permission denied")) {
            throw new IOException(writer.said().strip());
        }
        return !writer.failed();
    }
}
