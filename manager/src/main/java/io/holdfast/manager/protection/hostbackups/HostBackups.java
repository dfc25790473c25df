package io.holdfast.manager.protection.hostbackups;

import com.google.protobuf.ByteString;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Topic;
import io.holdfast.core.text.Message;
import io.holdfast.manager.availability.readiness.ReadinessDesk;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.store.Backup;
import io.holdfast.manager.frame.store.Database;
import io.holdfast.manager.frame.work.StandingAlarms;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.ManagerBackupPiece;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.disk.Sha256;
import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs the leading manager up to two other hosts, without a schedule: once a day, and when a host has joined or left,
 * because a restored manager can't adopt the guests of a host that it does not know. Another user of a Ceph pool counts
 * too, for the former one is revoked.
 */
public final class HostBackups {
    private static final Logger LOG = LoggerFactory.getLogger(HostBackups.class);
    private static final Duration LOOK = Duration.ofMinutes(10);
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(1);
    private static final int COPIES = 2;
    private static final int PIECE_BYTES = 256 << 10;
    private static final int FAILURES_TO_ALARM = 3;
    private static final String SUBJECT = "manager";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    /** Opens the manager's database. */
    public interface Source {
        Database open() throws IOException;
    }

    private record Target(State state, Host host) {}

    private final Frame frame;
    private final Source database;
    private final Path directory;
    private final BackupKey key;
    private final StandingAlarms alarms;

    /** It names the hosts and the users of Ceph that the last backup knows, and bears its time. */
    private final Path mark;

    private int failures;

    private HostBackups(Frame frame, Source database, Path directory) {
        this.frame = frame;
        this.database = database;
        this.directory = directory;
        key = new BackupKey(frame.box(), directory);
        alarms = frame.alarms().standing();
        mark = directory.resolve(Backup.HOST_MARK);
    }

    /** @param directory the manager's own */
    public static void add(Frame frame, ReadinessDesk readiness, Source database, Path directory) {
        HostBackups backups = new HostBackups(frame, database, directory);
        readiness.judgeBy(_ -> backups.checks());
        frame.workers().every("host-backups", LOOK, () -> LOOK, backups::look);
    }

    private List<Check> checks() {
        return Files.exists(mark) && !key.wasShown()
                ? List.of(new Check(Topic.BACKUP, null, Mark.WARNING, Finding.BACKUP_KEY_UNSEEN, List.of()))
                : List.of();
    }

    private void look() throws InterruptedException {
        frame.workers().awaitCalm(LOOK);
        try {
            backUpIfDue(List.copyOf(frame.clusters().states()));
            failures = 0;
            alarms.clear(SUBJECT);
        } catch (IOException failure) {
            LOG.warn("The manager is not backed up to a host: {}", failure.getMessage());
            if (++failures >= FAILURES_TO_ALARM) {
                alarms.raise(Message.ALARM_HOST_BACKUP, SUBJECT, List.of(String.valueOf(failure.getMessage())));
            }
        }
    }

    private void backUpIfDue(List<State> states) throws IOException, InterruptedException {
        long now = frame.wallMillis();
        String hosts = states.stream()
                .flatMap(state -> Stream.concat(state.hosts().keySet().stream().map(HostId::value), cephUsers(state)))
                .map(line -> line + "\n")
                .sorted()
                .collect(Collectors.joining());
        boolean fresh = Files.exists(mark)
                && Math.abs(now - Files.getLastModifiedTime(mark).toMillis()) < DAY_MILLIS
                && Files.readString(mark).equals(hosts);
        // The backup of an old database would pass for the newest one.
        if (fresh
                || !states.stream()
                        .allMatch(state -> state.leading() && !state.stored().old())) {
            return;
        }
        List<Target> targets = targets(states);
        if (targets.isEmpty()) {
            return;
        }
        try (BackupArchive archive = new BackupArchive(directory)) {
            String name = "holdfast-manager-" + TIME.format(Instant.ofEpochMilli(now)) + ".tar.gpg";
            if (spread(archive.make(database.open(), key.text()), name, targets)) {
                DurableFile.replace(mark, hosts);
                Files.setLastModifiedTime(mark, FileTime.fromMillis(now));
            }
        }
    }

    private static Stream<String> cephUsers(State state) {
        return state.datastores().values().stream()
                .flatMap(datastore -> datastore.location() instanceof Datastore.Location.Ceph ceph
                        ? Stream.of(datastore.id().value() + " " + ceph.user())
                        : Stream.empty());
    }

    /** By name, so that a person can tell where the backups lie. */
    private static List<Target> targets(List<State> states) {
        List<Target> targets = new ArrayList<>();
        for (State state : states) {
            Set<HostId> own = ReadinessDesk.onThisMachine(state);
            HostCalls.answering(state).stream()
                    .filter(host -> !own.contains(host.id()))
                    .forEach(host -> targets.add(new Target(state, host)));
        }
        targets.sort(Comparator.comparing(target -> target.host().name()));
        return targets;
    }

    /** False: all agents are too old, as they are for a while during an upgrade. */
    private boolean spread(Path file, String name, List<Target> targets) throws IOException {
        ManagerBackupPiece whole = ManagerBackupPiece.newBuilder()
                .setName(name)
                .setSizeBytes(Files.size(file))
                .setSha256(Sha256.of(file))
                .build();
        int copies = 0;
        IOException failure = null;
        for (int at = 0; at < targets.size() && copies < COPIES; at++) {
            try {
                copies += send(file, whole, targets.get(at)) ? 1 : 0;
            } catch (IOException refused) {
                LOG.info("A host has not taken the manager's backup: {}", refused.getMessage());
                failure = refused;
            }
        }
        if (copies == 0 && failure != null) {
            throw failure;
        }
        return copies > 0;
    }

    /** False: the agent does not know the command. */
    private boolean send(Path file, ManagerBackupPiece whole, Target target) throws IOException {
        try (InputStream content = Files.newInputStream(file)) {
            for (long offset = 0; offset < whole.getSizeBytes(); offset += PIECE_BYTES) {
                ManagerBackupPiece.Builder piece = whole.toBuilder()
                        .setOffset(offset)
                        .setData(ByteString.copyFrom(content.readNBytes(PIECE_BYTES)));
                CommandResult result = frame.calls()
                        .answer(
                                target.state(),
                                target.host(),
                                Command.newBuilder().setKeepManagerBackup(piece),
                                ANSWER_LIMIT);
                if (result != null && result.getReasonCode().equals("unknown-command")) {
                    return false;
                }
                if (result == null || result.getOutcome() != Outcome.DONE) {
                    throw new IOException(
                            target.host().name() + ": " + (result == null ? "no answer" : result.getMessage()));
                }
            }
        }
        LOG.info("Host {} has the manager's backup {}", target.host().name(), whole.getName());
        return true;
    }
}
