package io.holdfast.supervisor.loop;

import io.holdfast.protocol.file.HolderNote;
import io.holdfast.supervisor.node.DatabaseConnection;
import io.holdfast.supervisor.node.SupervisorSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the end of this node's manager into the leadership row, so that nobody waits for its lease (safety argument,
 * section 2). Only the kernel is believed, and only of a process that it has shown before: one that can't be seen from
 * here may live elsewhere. Not thread-safe: one thread looks.
 */
final class HolderWatch {
    private static final Logger LOG = LoggerFactory.getLogger(HolderWatch.class);
    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);

    /** Hears of each end once. A second try would come after the lease. */
    interface Row {
        void ended(HolderNote note) throws IOException;
    }

    private final Path file;
    private final Row row;
    private @Nullable HolderNote living;
    private boolean complained;

    HolderWatch(Path file, Row row) {
        this.file = file;
        this.row = row;
    }

    static HolderWatch of(SupervisorSettings settings) {
        return new HolderWatch(settings.managerKey().resolveSibling(HolderNote.FILE), note -> {
            try (DatabaseConnection database =
                    DatabaseConnection.open(settings.databaseSocket(), settings.databaseUser(), TIME_LIMIT)) {
                // No other process ever has this id, so the statement may come however late.
                database.execute("update holdfast.leadership set holder = %s, beat = beat + 1 where holder = %s"
                        .formatted(literal(note.endedHolder()), literal(note.holder())));
            }
        });
    }

    private static String literal(String text) {
        return "x'" + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8)) + "'";
    }

    void look() {
        try {
            HolderNote known = living;
            if (known == null) {
                Optional<HolderNote> note = HolderNote.read(file);
                living = note.isPresent() && note.get().exists() ? note.get() : null;
            } else if (!known.exists()) {
                living = null;
                row.ended(known);
                LOG.info("manager {} has ended: nobody need wait for its lease", known.holder());
            }
            complained = false;
        } catch (IOException e) {
            if (!complained) {
                LOG.warn("the manager's end can't be seen or told, so its lease may be waited for: {}", e.toString());
            }
            complained = true;
        }
    }
}
