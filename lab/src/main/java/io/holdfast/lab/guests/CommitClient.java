package io.holdfast.lab.guests;

import io.holdfast.lab.system.Clock;
import io.holdfast.lab.system.Waiting;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Commits all the time, to both guests of a {@link DatabasePair}. So a second primary would show at once. */
final class CommitClient implements AutoCloseable {
    private static final long PAUSE_MILLIS = 50;
    private static final int PATIENCE_SECONDS = 3;
    private static final AtomicLong NUMBERS = new AtomicLong();

    /** One that was acknowledged. Its times are CLOCK_BOOTTIME. */
    record Commit(String vm, long number, long sentNanos, long answeredNanos) {}

    private final Queue<Commit> commits = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean over;

    CommitClient() {
        for (String vm : List.of(DatabasePair.PRIMARY, DatabasePair.STANDBY)) {
            threads.add(Thread.ofPlatform().daemon().name("commit-" + vm).start(() -> keepCommitting(vm)));
        }
    }

    private void keepCommitting(String vm) {
        for (; !over; Waiting.pause(PAUSE_MILLIS)) {
            try (Connection connection = DatabasePair.connect(vm, PATIENCE_SECONDS);
                    PreparedStatement insert = connection.prepareStatement("INSERT INTO commits VALUES (?)")) {
                for (; !over; Waiting.pause(PAUSE_MILLIS)) {
                    commit(vm, insert);
                }
            } catch (SQLException lost) {
                // Nothing was acknowledged, so nothing counts. The next round connects again.
            }
        }
    }

    private void commit(String vm, PreparedStatement insert) throws SQLException {
        long number = NUMBERS.incrementAndGet();
        long sent = Clock.bootNanos();
        insert.setLong(1, number);
        try {
            insert.executeUpdate();
            commits.add(new Commit(vm, number, sent, Clock.bootNanos()));
        } catch (SQLException refused) {
            boolean standby = "25006".equals(refused.getSQLState());
            if (!standby) {
                throw refused;
            }
        }
    }

    /** Waits for the first commit that was sent after this instant. */
    Commit awaitAfter(long nanos) {
        Supplier<Optional<Commit>> first =
                () -> commits.stream().filter(each -> each.sentNanos() > nanos).findFirst();
        Waiting.until(
                () -> first.get().isPresent(), PAUSE_MILLIS, DatabasePair.LIMIT_MILLIS, () -> "no database commits");
        return first.get().orElseThrow();
    }

    /** Whether another guest has committed, too, since this commit. */
    boolean rivalled(Commit commit) {
        return commits.stream()
                .anyMatch(other -> !other.vm().equals(commit.vm()) && other.answeredNanos() > commit.sentNanos());
    }

    /** How many acknowledged commits this guest lacks. */
    long lostIn(String vm) {
        List<Commit> acknowledged = List.copyOf(commits);
        Set<Long> kept = DatabasePair.numbers(vm, "SELECT number FROM commits");
        return acknowledged.stream()
                .filter(each -> !kept.contains(each.number()))
                .count();
    }

    @Override
    public void close() {
        over = true;
        Waiting.until(
                () -> threads.stream().noneMatch(Thread::isAlive),
                PAUSE_MILLIS,
                60_000,
                () -> "the client does not end");
    }
}
