package io.holdfast.agent.vm.live;

import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.holdfast.agent.vm.Hypervisor;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;

/** QEMU's guest agent on a socket. In its namespaces, /etc and /boot are subfolders of the test's folder. */
final class RealGuestAgent implements AutoCloseable {
    private static final String GUEST = """
            set -e
            mkdir -p "$0/etc" "$0/boot" "$0/bin"
            cp -r /etc/pam.d /etc/security /etc/login.defs /etc/alternatives "$0/etc/"
            printf 'root:x:0:0::/:/bin/sh\\nrescued:x:7:7::/:/bin/sh\\n' >"$0/etc/passwd"
            echo 'rescued:*:1:0:99999:7:::' >"$0/etc/shadow"
            printf 'root:x:0:\\nshadow:x:42:\\n' >"$0/etc/group"
            mount --bind "$0/etc" /etc
            mount --bind "$0/boot" /boot
            cd "$0"
            PATH="$0/bin:/usr/sbin:/usr/bin" exec qemu-ga -m unix-listen -p "$0/socket" -t "$0" -f "$0/pid"
            """;

    /** Libvirt passes no longer text on. */
    private static final int MAX_ANSWER_BYTES = 4 << 20;

    /** The guest agent of Windows knows no others. */
    private static final Set<String> WINDOWS_MODES =
            Set.of("r", "rb", "w", "wb", "a", "r+", "rb+", "r+b", "w+", "wb+", "w+b", "a+", "ab+", "a+b");

    private volatile boolean windows;
    private final Process process;
    private final SocketChannel channel;
    private final BufferedReader answers;

    RealGuestAgent(Path folder) throws IOException {
        process = new ProcessBuilder(
                        "unshare",
                        "--mount",
                        "--net",
                        "--uts",
                        "--pid",
                        "--fork",
                        "--kill-child",
                        "sh",
                        "-c",
                        GUEST,
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        channel = await().atMost(Duration.ofSeconds(30))
                .ignoreExceptions()
                .until(
                        () -> SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve("socket"))),
                        Objects::nonNull);
        answers = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
    }

    /** It turns the guest agent's errors into failures, in the words of libvirt. */
    Hypervisor hypervisor() {
        return (Hypervisor) Proxy.newProxyInstance(
                Hypervisor.class.getClassLoader(), new Class<?>[] {Hypervisor.class}, (_, _, arguments) -> {
                    if (windows && !WINDOWS_MODES.containsAll(modes(String.valueOf(arguments[1])))) {
                        throw refusal("invalid file open mode");
                    }
                    ByteBuffer line = StandardCharsets.UTF_8.encode(arguments[1] + "\n");
                    while (line.hasRemaining()) {
                        channel.write(line);
                    }
                    String said = answers.readLine();
                    if (said.length() > MAX_ANSWER_BYTES) {
                        throw new Hypervisor.Failure("Unable to encode message payload", false, false);
                    }
                    if (JsonParser.parseString(said).getAsJsonObject().get("error") instanceof JsonObject error) {
                        throw refusal(error.get("desc").getAsString());
                    }
                    return said;
                });
    }

    /** From now on it opens files only as that of Windows does. */
    void playWindows() {
        windows = true;
    }

    private static Set<String> modes(String command) {
        JsonObject arguments = JsonParser.parseString(command).getAsJsonObject().getAsJsonObject("arguments");
        return arguments != null && arguments.has("mode")
                ? Set.of(arguments.get("mode").getAsString())
                : Set.of();
    }

    private static Hypervisor.Failure refusal(String words) {
        return new Hypervisor.Failure(
                "internal error: unable to execute QEMU agent command 'guest-any': " + words, false, false);
    }

    @Override
    public void close() throws IOException {
        channel.close();
        process.destroyForcibly();
    }
}
