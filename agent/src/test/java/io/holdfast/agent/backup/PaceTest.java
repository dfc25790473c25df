package io.holdfast.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long 1,001 reads take, by a played clock. */
class PaceTest {
    private static final long MILLI = 1_000_000;

    private long nanos;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the guest is idle,          0, 9999999,    1,  0,    1001",
        "the guest writes,           1, 9999999,    1,  0,   20001",
        "the repository is slow,     1, 9999999,    1, 20,   21021",
        "scratch space is short,     1,       1,    1,  0,    1001",
        "the datastore hangs,        1, 9999999, 5000,  0, 6005000"
    })
    void backupRestsOnlyWhereThatHelpsTheGuest(
            String when, int writes, long free, long readMillis, long storeMillis, long millis) throws IOException {
        Pace.Scratch scratch = new Pace.Scratch() {
            @Override
            public long copiedBytes() {
                return writes * (1 + nanos / MILLI);
            }

            @Override
            public long freeBytes() {
                return free;
            }
        };
        Pace pace = new Pace(scratch, () -> nanos, rest -> nanos += rest);
        for (int read = 0; read <= 1000; read++) {
            pace.read(() -> nanos += readMillis * MILLI);
            nanos += storeMillis * MILLI;
        }
        assertThat(nanos / MILLI).as(when).isEqualTo(millis);
    }
}
