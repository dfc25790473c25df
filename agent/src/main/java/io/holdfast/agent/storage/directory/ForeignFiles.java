package io.holdfast.agent.storage.directory;

import io.holdfast.agent.lease.FileLeaseArea;
import io.holdfast.agent.storage.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at files that a guest can run without. No call to a hard mount can be interrupted, so each look has a thread
 * and a deadline. While one hangs, later callers get its empty answer at once.
 */
final class ForeignFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ForeignFiles.class);
    private static final long DEADLINE_SECONDS = 3;
    private static final Map<String, CompletableFuture<Optional<Object>>> UNDER_WAY = new ConcurrentHashMap<>();

    private ForeignFiles() {}

    /** Device and inode of a directory's lease area; empty: it has none, or does not answer. */
    static Optional<Object> leaseKey(Path location) {
        return look("the lease area of " + location, () -> key(FileLeaseArea.file(location)));
    }

    /** Device and inode, without a deadline; empty: there is no such file. */
    static Optional<Object> key(Path file) {
        try {
            return Optional.ofNullable(
                    Files.readAttributes(file, BasicFileAttributes.class).fileKey());
        } catch (IOException missing) {
            return Optional.empty();
        }
    }

    /** An error is an answer too. */
    static boolean answers(Path folder, String name) {
        return look(folder + "/" + name, () -> {
                    try {
                        // NFS asks its server for the size, but may open a file from its cache.
                        long _ = PrivateFiles.refuseFolder(folder).toFile().getTotalSpace();
                        FileChannel.open(PrivateFiles.refuse(folder.resolve(name)))
                                .close();
                    } catch (IOException | IllegalArgumentException error) {
                        LOG.debug("{} in {} can't be opened", name, folder, error);
                    }
                    return Optional.of(name);
                })
                .isPresent();
    }

    private static Optional<Object> look(String what, Supplier<Optional<Object>> call) {
        CompletableFuture<Optional<Object>> answer = new CompletableFuture<>();
        CompletableFuture<Optional<Object>> earlier = UNDER_WAY.putIfAbsent(what, answer);
        if (earlier == null) {
            Thread.ofPlatform().daemon().name("foreign-file").start(() -> {
                Optional<Object> found;
                try {
                    found = call.get();
                } finally {
                    var _ = UNDER_WAY.remove(what);
                }
                answer.complete(found);
            });
        }
        return (earlier == null ? answer : earlier)
                .completeOnTimeout(Optional.empty(), DEADLINE_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
