package io.holdfast.agent.vm;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files into which guests write their serial console, bounded: a guest that talks without end must not fill its
 * host's disk. One that has grown to {@link #LARGEST_BYTES} is kept beside it as NAME.1, and begins anew; QEMU appends,
 * so it goes on at the new end. What an encrypted guest says stays in memory.
 */
public final class ConsoleLogs {
    static final long LARGEST_BYTES = 8 << 20;
    static final Path DIRECTORY = Path.of("/var/log/libvirt/qemu");

    /** No link leads here: virtlogd would rename a full one, and go on in a file on the disk. */
    private static final Path MEMORY = Path.of("/run/libvirt/holdfast-consoles");

    private static final Logger LOG = LoggerFactory.getLogger(ConsoleLogs.class);
    private static final String ENDING = "-console.log";
    private static final Pattern OF_UUID = Pattern.compile("(.{36})" + Pattern.quote(ENDING));

    /** QEMU's own, where its profile of AppArmor allows it. */
    private static final Path SOCKETS = Path.of("/var/lib/libvirt/qemu");

    /** The order comes on the thread that also takes the grants, which a hanging disk must not hold up. */
    private static final Executor DELETER = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("console-logs").factory());

    private ConsoleLogs() {}

    public static Path of(String domain, boolean encrypted) {
        return (encrypted ? MEMORY : DIRECTORY).resolve(domain + ENDING);
    }

    public static boolean inMemory(String log) {
        return log.startsWith(MEMORY + "/");
    }

    /** Before an encrypted guest starts. Also deletes what it has said here while it was plain. */
    static void prepareMemory(LocalRun run) throws IOException {
        deletePlain(Files.createDirectories(DIRECTORY), Files.createDirectories(MEMORY), Set.of(run.uuid()));
    }

    /** Deletes what these encrypted VMs have said here while they were plain. Returns at once. */
    public static void forgetPlain(List<String> vmIds) {
        DELETER.execute(() -> {
            Set<String> uuids = vmIds.stream().map(DomainXml::uuid).collect(Collectors.toSet());
            try {
                deletePlain(Files.createDirectories(DIRECTORY), Files.createDirectories(MEMORY), uuids);
            } catch (IOException e) {
                LOG.warn("the serial logs of encrypted VMs can't be deleted: {}", e.getMessage());
            }
        });
    }

    static void deletePlain(Path disk, Path memory, Set<String> uuids) throws IOException {
        if (Files.isSameFile(disk, memory)) {
            return;
        }
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(disk)) {
            for (Path log : logs) {
                Matcher name = OF_UUID.matcher(log.getFileName().toString());
                if (name.find() && uuids.contains(name.group(1))) {
                    Files.deleteIfExists(log);
                }
            }
        }
    }

    /** Bounds the logs of these runs. A log bears the name that its VM had at its start, perhaps on another host. */
    static void bound(Collection<LocalRun> runs) {
        if (!runs.isEmpty()) {
            Stream.of(DIRECTORY, MEMORY).filter(Files::isDirectory).forEach(folder -> bound(folder, runs));
        }
    }

    private static void bound(Path folder, Collection<LocalRun> runs) {
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(folder, "*" + ENDING)) {
            for (Path log : logs) {
                String name = log.toString();
                if (runs.stream()
                        .anyMatch(run -> name.endsWith(run.uuid() + ENDING) || log.equals(of(run.name(), false)))) {
                    bound(log);
                }
            }
        } catch (IOException e) {
            LOG.debug("{} can't be listed", folder, e);
        }
    }

    /** Where QEMU lets people write to the serial console of a VM, and read along. */
    public static Path socket(String vmId) {
        return SOCKETS.resolve("holdfast-" + DomainXml.uuid(vmId) + ".serial");
    }

    static void bound(Path log) {
        try {
            if (Files.exists(log) && Files.size(log) > LARGEST_BYTES) {
                Files.copy(log, log.resolveSibling(log.getFileName() + ".1"), StandardCopyOption.REPLACE_EXISTING);
                FileChannel.open(log, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)
                        .close();
            }
        } catch (IOException e) {
            LOG.warn("{} can't be shortened: {}", log, e.getMessage());
        }
    }
}
