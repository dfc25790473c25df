package io.holdfast.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.testing.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnCertificateTest {
    @TempDir
    Path folder;

    @Test
    void takesANewerCertificateForItsOwnKeyAndNoOther() throws Exception {
        TestAuthority authority = new TestAuthority(folder, "127.0.0.1", "host-1");
        Path file = authority.file("agent.pem");
        OwnCertificate own = new OwnCertificate(authority.file("ca.pem"), file, authority.file("agent.key"));
        String before = Files.readString(file);
        authority.issueAgent("host-2");
        assertThat(own.renew(Files.readString(authority.file("host-2.pem"))))
                .as("of another host")
                .isEmpty();
        TestAuthority other = new TestAuthority(folder.resolve("other"), "127.0.0.1", "host-1");
        assertThat(own.renew(other.renewAgent("host-1")))
                .as("of another authority")
                .isEmpty();
        assertThat(own.renew("nonsense")).isEmpty();
        assertThat(file).hasContent(before);

        String newer = authority.renewAgent("host-1");
        assertThat(own.renew(newer)).isPresent();
        assertThat(file).hasContent(newer);
    }

    @Test
    void takesNoCertificateFromTheFutureAndGivesOneUp() throws Exception {
        TestAuthority authority = new TestAuthority(folder, "127.0.0.1", "host-1");
        Path file = authority.file("agent.pem");
        OwnCertificate own = new OwnCertificate(authority.file("ca.pem"), file, authority.file("agent.key"));
        String early = authority.ahead(Duration.ofDays(300)).renewAgent("host-1");
        assertThat(own.renew(early)).isEmpty();

        Files.writeString(file, early);
        String right = authority.ahead(Duration.ZERO).renewAgent("host-1");
        assertThat(own.renew(right)).as("though it ends sooner").isPresent();
        assertThat(file).hasContent(right);
    }

    @Test
    void followsAChangeOfTheAuthorityButNoStepThatWouldLockItOut() throws Exception {
        TestAuthority old = new TestAuthority(folder, "127.0.0.1", "host-1");
        TestAuthority next = new TestAuthority(folder.resolve("next"), "127.0.0.1", "host-1");
        OwnCertificate own = new OwnCertificate(old.file("ca.pem"), old.file("agent.pem"), old.file("agent.key"));
        String oldPem = Files.readString(old.file("ca.pem"));
        String nextPem = Files.readString(next.file("ca.pem"));
        assertThat(own.change(nextPem + oldPem, next.renewAgent("host-1")))
                .as("for another key")
                .isEmpty();
        String adopted = next.adoptAgent(old, "host-1");
        assertThat(own.change(nextPem, adopted)).as("a step is left out").isEmpty();
        assertThat(own.change("", adopted)).isEmpty();
        assertThat(old.file("ca.pem")).hasContent(oldPem);

        assertThat(own.change(nextPem + oldPem, adopted)).isPresent();
        assertThat(own.change(nextPem, adopted)).isPresent();
        assertThat(own.change(oldPem, old.renewAgent("host-1"))).as("back").isEmpty();
        assertThat(old.file("ca.pem")).hasContent(nextPem);
        assertThat(old.file("agent.pem")).hasContent(adopted);
    }
}
