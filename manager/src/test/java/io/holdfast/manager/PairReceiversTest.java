package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetup;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Receivers at a pair on MariaDB, with a real mail server. */
class PairReceiversTest {
    @TempDir
    Path directory;

    @Test
    void whatTheLeaderCouldNotDeliverComesFromTheNextOne() throws Exception {
        GreenMail mail = new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
        mail.start();
        int port = mail.getSmtp().getPort();
        mail.stop();
        try (TestPair pair = new TestPair(directory, RealMariaDb.fresh())) {
            pair.first.send("PUT", "/receivers/admins", """
                    {"severity": "warning", "mail": {"server": "127.0.0.1:%d", "security": "none", "from": "holdfast@example.com",
                     "to": ["ops@example.com"]}}""".formatted(port));
            pair.first.send("PATCH", "/clusters/default", "{\"haMode\": \"freeze\"}");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> pair.first
                                    .get("/receivers/admins")
                                    .body()
                                    .path("delivery")
                                    .path("failures")
                                    .asInt()
                            > 0);
            pair.first.vanish();
            mail = new GreenMail(new ServerSetup(port, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
            mail.start();
            Awaitility.await().atMost(Duration.ofSeconds(20)).until(pair.second::leads);

            GreenMail server = mail;
            await().atMost(Duration.ofSeconds(60)).until(() -> server.getReceivedMessages().length > 0);
            assertThat(GreenMailUtil.getBody(server.getReceivedMessages()[0])).contains("alarm-ha-freeze");
        } finally {
            mail.stop();
        }
    }
}
