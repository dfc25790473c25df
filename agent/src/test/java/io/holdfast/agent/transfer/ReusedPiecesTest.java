package io.holdfast.agent.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.agent.Carried;
import org.junit.jupiter.api.Test;

class ReusedPiecesTest {
    private final ReusedPieces parser = new ReusedPieces();

    private ByteString parse(String data) {
        Carried.Builder message = Carried.newBuilder().setData(ByteString.copyFromUtf8(data));
        return parser.parse(parser.stream(
                        message.setZeroBytes(data.isEmpty() ? 7 : 0).build()))
                .getData();
    }

    @Test
    void dataLastUntilTheNextButOneAndThenGiveUpTheirArray() {
        ByteString first = parse("first");
        parse("");
        ByteString second = parse("other");
        assertThat(first.toStringUtf8()).isEqualTo("first");

        assertThat(parse("third").toStringUtf8()).isEqualTo("third");
        assertThat(second.toStringUtf8()).isEqualTo("other");
        assertThat(first.toStringUtf8()).isEqualTo("third");
        assertThat(parse("a longer one").toStringUtf8()).isEqualTo("a longer one");
    }
}
