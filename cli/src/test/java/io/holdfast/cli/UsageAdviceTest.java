package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsageAdviceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            vm shutdown web | Did you mean: holdfast vm stop?
            token create robot | Did you mean: holdfast token add?
            user list | Did you mean: holdfast account?
            datastore rename store gold | See: holdfast datastore --help
            datastore remov store | datastore remove
            vm set web --cpu-shares high | is not a whole number
            volume create data huge --datastore store | See: holdfast volume create --help
            """)
    void aSlipLeadsToTheRightCommand(String typed, String advice) {
        Run run = Run.with(Map.of(), typed.split(" "));

        assertThat(run.err()).contains(advice);
    }

    @Test
    void aChangeWithoutAnAnswerMayHaveBeenAccepted() throws IOException {
        HttpServer dying = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        dying.createContext("/", HttpExchange::close);
        dying.start();
        Map<String, String> environment = Map.of(
                "HOLDFAST_SERVER", "http://127.0.0.1:" + dying.getAddress().getPort());
        try {
            assertThat(Run.with(environment, "vm", "discard-memory", "web").err())
                    .contains("may have been accepted");
            assertThat(Run.with(environment, "vm", "list").err())
                    .contains("no manager")
                    .doesNotContain("accepted");
        } finally {
            dying.stop(0);
        }
    }
}
