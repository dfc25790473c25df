package io.holdfast.agent.link;

import com.google.protobuf.ByteString;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.VmCopy;
import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the managers' sealed copy of each VM that runs here. The copies lie in memory, and end with the boot, as the
 * VMs do.
 */
public record VmCopies(Path directory, LocalRuns localRuns) {
    private static final Logger LOG = LoggerFactory.getLogger(VmCopies.class);
    /** A copy may arrive before the start of its VM. */
    private static final Duration GRACE = Duration.ofHours(1);

    /** Also removes the copies of VMs that have left. */
    public synchronized void keep(VmCopy copy) {
        try {
            Files.createDirectories(directory);
            DurableFile.replaceInMemory(file(copy.getVmId()), copy.getSealed().toByteArray());
            Set<Path> needed =
                    localRuns.all().stream().map(run -> file(run.vmId())).collect(Collectors.toSet());
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, file -> !needed.contains(file))) {
                for (Path file : files) {
                    if (Files.getLastModifiedTime(file).toInstant().plus(GRACE).isBefore(Instant.now())) {
                        Files.delete(file);
                    }
                }
            }
        } catch (IOException e) {
            LOG.warn("the copy of VM {} can't be kept: {}", copy.getVmId(), e.getMessage());
        }
    }

    /** Gives a copy back. */
    public CommandResult read(Command command) {
        try {
            return Results.done(command.getOperationId()).toBuilder()
                    .setToken(ByteString.copyFrom(Files.readAllBytes(file(command.getReadVmCopy()))))
                    .build();
        } catch (IOException e) {
            return Results.failed(command.getOperationId(), "this host has no copy of VM " + command.getReadVmCopy());
        }
    }

    private Path file(String vmId) {
        return directory.resolve(DurableFile.name("vm-", vmId));
    }
}
