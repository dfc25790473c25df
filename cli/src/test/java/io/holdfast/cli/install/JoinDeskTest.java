package io.holdfast.cli.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.output.Words;
import io.holdfast.protocol.join.JoinCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server joins over real TLS on the loopback address; the manager behind the desk is played. */
class JoinDeskTest {
    private final List<String> asked = new ArrayList<>();
    private final Admission manager = new Admission() {
        @Override
        public JsonNode admit(JsonNode host) {
            asked.add("admit " + host);
            return Json.object().put("key", "KEY");
        }

        @Override
        public void withdraw(String name) {
            asked.add("withdraw " + name);
        }

        @Override
        public JsonNode state(String name) {
            return Json.object().put("connected", true);
        }
    };

    @TempDir
    private Path folder = Path.of("");

    private JoinDesk desk;

    @BeforeEach
    void open() throws IOException {
        desk = new JoinDesk(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), folder, manager);
    }

    @AfterEach
    void close() {
        desk.close();
    }

    private JoinLink link(JoinCode code) {
        return new JoinLink("127.0.0.1", desk.port(), code, new Words("en"));
    }

    private static JsonNode host(String name) {
        return Json.object().put("name", name).put("address", "10.0.0.1");
    }

    @Test
    void theCodeLetsAServerInAtTheAddressFromWhichItAsks() {
        JoinLink link = link(JoinCode.parse(desk.code().toString(), "holdfast setup"));

        assertThat(link.admit(host("server2")).path("key").asText()).isEqualTo("KEY");
        assertThat(link.state("server2").path("connected").asBoolean()).isTrue();
        link.withdraw("server2");

        assertThat(asked).containsExactly("admit {\"name\":\"server2\",\"address\":\"127.0.0.1\"}", "withdraw server2");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void whoHasAWrongTokenLearnsNothingAndTheCodeStaysGood() {
        JoinCode guessed = new JoinCode("0123456789abcdef", desk.code().fingerprint());
        for (int guess = 0; guess < 10; guess++) {
            assertThatThrownBy(() -> link(guessed).admit(host("evil"))).hasMessageContaining("the code is wrong");
        }

        link(desk.code()).admit(host("server2"));

        assertThat(asked).hasSize(1);
    }

    @Test
    void aRefusalIsInTheLanguageOfTheServerThatJoins() {
        JoinCode old = new JoinCode("0123456789abcdef", desk.code().fingerprint());
        JoinLink link = new JoinLink("127.0.0.1", desk.port(), old, new Words("zh"));

        assertThatThrownBy(() -> link.admit(host("server2"))).hasMessage("加入码有误或已失效");
    }

    /** Somebody in between gets neither the token nor keys. */
    @Test
    void aServerShowsItsTokenToNobodyButTheOneThatTheCodeNames() {
        JoinCode other = new JoinCode(desk.code().token(), "0".repeat(32));

        assertThatThrownBy(() -> link(other).admit(host("server2")))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        failure -> assertThat(failure.problem().detail())
                                .contains("another server answers than the one that printed the code"));
        assertThat(asked).isEmpty();
    }

    @Test
    void noServerTouchesAHostThatDidNotJoinFromItsAddress() {
        assertThatThrownBy(() -> link(desk.code()).withdraw("server1")).hasMessageContaining("did not join from");
        assertThatThrownBy(() -> link(desk.code()).state("server1")).hasMessageContaining("did not join from");
        assertThat(asked).isEmpty();
    }

    @Test
    void aCodeIsGoodForTenServers() {
        JoinLink link = link(desk.code());
        for (int server = 0; server < JoinDesk.MOST_HOSTS; server++) {
            link.admit(host("server" + server));
        }

        assertThatThrownBy(() -> link.admit(host("one-more"))).hasMessageContaining("was used for 10 servers");
    }

    @Test
    void whatIsNoCodeIsRefusedWithoutAsking() {
        assertThatThrownBy(() -> JoinCode.parse("CODE", "holdfast setup"))
                .hasMessageContaining("must be the code that holdfast setup");
    }
}
