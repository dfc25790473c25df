package io.holdfast.protocol.site;

import static io.holdfast.protocol.site.Question.Kind.GRANT;
import static io.holdfast.protocol.site.Question.Kind.TELL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteWitnessTest {
    private static final Standing REVOKED = new Standing(1, 1);

    @TempDir
    Path folder;

    private final AtomicLong seconds = new AtomicLong();
    private SiteWitness witness;
    private WitnessCode code;

    @BeforeEach
    void start() throws IOException {
        witness = open();
        code = new WitnessCode(Files.readString(folder.resolve("code")).strip());
    }

    @AfterEach
    void stop() throws IOException {
        witness.close();
    }

    private SiteWitness open() throws IOException {
        return new SiteWitness(
                folder,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                () -> seconds.get() * 1_000_000_000L,
                _ -> {});
    }

    private void restart() throws IOException {
        witness.close();
        witness = open();
    }

    private String send(String line) throws IOException {
        return LeaseWire.ask("http://127.0.0.1:" + witness.port(), List.of(line))
                .getFirst();
    }

    private Question.Answer ask(Question.Kind kind, Standing standing) throws IOException {
        Question question = Question.of(kind, "shop", standing);
        return question.read(send(question.line(code.key(kind, "shop"))), code.key(kind, "shop"));
    }

    private boolean granted(long home) throws IOException {
        return ask(GRANT, new Standing(home, 0)).standing().grants(home);
    }

    @Test
    void itRevokesOnlyASilentPrimaryAndItsRestartCountsAsAGrant() throws IOException {
        seconds.set(100);
        assertThat(granted(1)).isTrue();
        seconds.set(109);
        assertThat(ask(TELL, REVOKED).standing().revoked()).isFalse();
        seconds.set(140);
        assertThat(ask(TELL, REVOKED)).isEqualTo(new Question.Answer(REVOKED, 40_000));
        restart();
        seconds.set(141);
        assertThat(granted(1)).isFalse();
        assertThat(ask(TELL, new Standing(1, 0))).isEqualTo(new Question.Answer(REVOKED, 1000));
        ask(TELL, new Standing(1, 2));
        assertThat(granted(1)).isTrue();
        ask(TELL, new Standing(2, 0));
        assertThat(granted(1)).isFalse();
        assertThat(granted(2)).isTrue();
    }

    @Test
    void aRevocationThatIsNotStoredIsNeverConfirmed() throws IOException {
        seconds.set(100);
        Files.createDirectories(folder.resolve("state.new/in-the-way"));
        assertThatThrownBy(() -> ask(TELL, REVOKED)).hasMessageContaining("500");
        assertThatThrownBy(() -> ask(TELL, REVOKED)).hasMessageContaining("500");
    }

    @Test
    void aWitnessWithoutItsStateGrantsAndProvesNothing() throws IOException {
        ask(TELL, new Standing(2, 0));
        Path state = folder.resolve("state");
        Files.writeString(state, Files.readString(state).replace("shop 2 0\n", ""));
        assertThatThrownBy(this::restart).hasMessageContaining("damaged");
        Files.writeString(state, "holdfast-witness 2\n");
        assertThatThrownBy(this::restart).hasMessageContaining("newer");
        Files.delete(state);
        restart();
        assertThatThrownBy(() -> granted(1)).hasMessageContaining("another code");
        assertThatThrownBy(() -> ask(TELL, REVOKED)).hasMessageContaining("another code");
    }

    @Test
    void anAnswerServesOnceAndAHostsKeyRevokesNothing() throws IOException {
        byte[] key = code.key(GRANT, "shop");
        String answer = send(Question.of(GRANT, "shop", Standing.NONE).line(key));
        assertThatThrownBy(() -> Question.of(GRANT, "shop", Standing.NONE).read(answer, key))
                .hasMessageContaining("seal");
        assertThat(send(Question.of(TELL, "shop", new Standing(9, 0)).line(key)))
                .isEqualTo("not-known");
        assertThat(send("2 GRANT")).isEqualTo("other-format");
        assertThat(granted(1)).isTrue();
    }
}
