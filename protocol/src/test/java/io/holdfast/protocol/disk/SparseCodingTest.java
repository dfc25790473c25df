package io.holdfast.protocol.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SparseCodingTest {
    private static byte[] encoded(byte[] plain) throws IOException {
        return SparseCoding.encode(new ByteArrayInputStream(plain)).readAllBytes();
    }

    private static byte[] decoded(byte[] coded, long length) throws IOException {
        return SparseCoding.decode(new ByteArrayInputStream(coded), length).readAllBytes();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_536, 65_537, 5_000_001})
    void aDiskComesBackAndItsZerosTakeNoRoom(int length) throws IOException {
        byte[] disk = new byte[length];
        new Random(length).ints(Math.min(length, 3), 0, Math.max(1, length)).forEach(at -> disk[at] = 1);

        byte[] coded = encoded(disk);

        assertThat(coded).hasSizeLessThan(3 * Zeros.PIECE_BYTES + 1000);
        assertThat(decoded(coded, length)).isEqualTo(disk);
    }

    @Test
    void aBodyThatIsCutOffOrTooLongIsRefused() throws IOException {
        byte[] disk = new byte[2 * Zeros.PIECE_BYTES];
        disk[7] = 1;
        byte[] coded = encoded(disk);

        for (int kept : new int[] {0, 2, 100, coded.length - 4}) {
            assertThatIOException()
                    .isThrownBy(() -> decoded(Arrays.copyOf(coded, kept), disk.length))
                    .withMessageContaining("have not come");
        }
        assertThatIOException()
                .isThrownBy(() -> decoded(coded, Zeros.PIECE_BYTES))
                .withMessageContaining("holds more");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 65_537, -65_537, Integer.MIN_VALUE})
    void aPieceWithAnImpossibleLengthIsRefused(int header) {
        assertThatIOException()
                .isThrownBy(() -> decoded(ByteBuffer.allocate(4).putInt(header).array(), 1L << 40))
                .withMessageContaining("not coded");
    }
}
