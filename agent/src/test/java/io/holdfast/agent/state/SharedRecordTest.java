package io.holdfast.agent.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.protocol.agent.SlotVm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedRecordTest {
    @TempDir
    Path directory;

    @Test
    void aReaderSeesOnlyWholeMessagesAndNeverAnOlderOne() throws Exception {
        try (SharedRecord<SlotVm> writer = open();
                SharedRecord<SlotVm> reader = open()) {
            assertThat(reader.read()).isEqualTo(SlotVm.getDefaultInstance());
            CompletableFuture<Void> writing = CompletableFuture.runAsync(
                    () -> LongStream.rangeClosed(1, 20_000).forEach(n -> writer.write(message(n))));
            long last = 0;
            while (!writing.isDone()) {
                SlotVm read = reader.read();
                assertThat(read).isEqualTo(message(read.getRun()));
                assertThat(read.getRun()).isGreaterThanOrEqualTo(last);
                last = read.getRun();
            }
            assertThat(reader.read()).isEqualTo(message(20_000));
        }
    }

    @Test
    void theMessageOutlivesItsWriterAndAMessageThatIsTooLong() throws IOException {
        try (SharedRecord<SlotVm> writer = open()) {
            writer.write(message(7));
            assertThatThrownBy(() -> writer.write(
                            SlotVm.newBuilder().setVmId("x".repeat(600_000)).build()))
                    .hasMessageContaining("do not fit");
        }
        try (SharedRecord<SlotVm> reader = open()) {
            assertThat(reader.read()).isEqualTo(message(7));
        }
    }

    private SharedRecord<SlotVm> open() throws IOException {
        return new SharedRecord<>(directory.resolve("record"), SlotVm.parser());
    }

    private static SlotVm message(long number) {
        return SlotVm.newBuilder()
                .setRun(number)
                .setVmId(Long.toString(number).repeat((int) (number % 3000)))
                .build();
    }
}
