package io.holdfast.agent.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TransferWindowTest {
    private static TransferWindow afterManyQuickRequests(String datastore) {
        TransferWindow window = new TransferWindow(datastore);
        for (int request = 0; request < 1000; request++) {
            window.requestEnded(Duration.ofMillis(5).toNanos());
        }
        return window;
    }

    @Test
    void theTransfersOnOneDatastoreShareItsBudget() {
        try (TransferWindow first = afterManyQuickRequests("nfs");
                TransferWindow elsewhere = afterManyQuickRequests("san")) {
            try (TransferWindow second = afterManyQuickRequests("nfs")) {
                assertThat(first.bytes() + second.bytes()).isEqualTo(TransferWindow.DATASTORE_BYTES);
                assertThat(elsewhere.bytes()).isEqualTo(TransferWindow.DATASTORE_BYTES);
            }
            assertThat(first.bytes()).isEqualTo(TransferWindow.DATASTORE_BYTES);
        }
    }

    @Test
    void slowStorageShrinksTheWindowWithinAFewRequests() {
        try (TransferWindow window = afterManyQuickRequests("slow")) {
            for (int request = 0; request < 6; request++) {
                window.requestEnded(Duration.ofSeconds(1).toNanos());
            }
            assertThat(window.bytes()).isEqualTo(TransferWindow.MIN_BYTES);
        }
    }
}
