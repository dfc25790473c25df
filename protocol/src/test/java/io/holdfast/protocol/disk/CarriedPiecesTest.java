package io.holdfast.protocol.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.agent.Carried;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CarriedPiecesTest {

    @Test
    void neighbouringPiecesShareAMessage() throws Exception {
        byte[] disk = new byte[9 * Zeros.PIECE_BYTES + 3];
        IntStream.of(0, 1, 2, 3, 4, 7, 8, 9).forEach(piece -> disk[1 + piece * Zeros.PIECE_BYTES] = 1);
        List<Integer> sent = new ArrayList<>();
        new CarriedPieces(message -> sent.add(message.getData().size() - message.getZeroBytes()), true)
                .write(disk, 1, disk.length - 1);
        assertThat(sent).containsExactly(256 << 10, 64 << 10, -128 << 10, (128 << 10) + 2);
    }

    @ParameterizedTest
    @CsvSource({"true, 5", "false, 41"})
    void aRunOfZerosIsOneMessage(boolean sparse, int messages) throws Exception {
        byte[] disk = new byte[(10 << 20) + 7];
        disk[5 << 20] = 1;
        List<Carried> sent = new ArrayList<>();
        CarriedPieces pieces = new CarriedPieces(sent::add, sparse);
        pieces.write(disk, 0, disk.length);
        pieces.flush();
        assertThat(sent).hasSize(messages);
        assertThat(ByteString.copyFrom(sent.stream().map(CarriedPieces::content).toList())
                        .toByteArray())
                .isEqualTo(disk);
    }
}
