package io.holdfast.lab.sizes;

import io.holdfast.lab.Lab;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Talks to the program {@code sizes/guest.c} in one VM, over QEMU's socket for its serial console. */
final class SizesGuest implements AutoCloseable {
    /** A clock that goes on through a pause, memory that is used as soon as it comes, and few bounce buffers. */
    static final String COMMAND_LINE = "console=ttyS0 quiet cryptomgr.notests no_timer_check"
            + " tsc=reliable clocksource=tsc memhp_default_state=online swiotlb=1024";

    private static final long LIMIT_SECONDS = 300;

    private final SocketChannel console;
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

    /** Waits until the guest has booted. */
    static SizesGuest afterBoot(Path socket, Path log) throws IOException {
        Waiting.until(() -> booted(log), 100, LIMIT_SECONDS * 1000, () -> "the guest does not boot; see " + log);
        return new SizesGuest(socket);
    }

    SizesGuest(Path socket) throws IOException {
        console = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        Thread.ofPlatform().daemon().start(this::listen);
    }

    private static boolean booted(Path log) {
        try {
            return Files.readString(log, StandardCharsets.ISO_8859_1).contains("GUEST-READY");
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Makes the guest's initial file system, once for this repository. */
    static Path initrd(Programs programs) throws IOException {
        Path folder = Files.createDirectories(programs.home().resolve(".tools/lab/sizes"));
        for (String name : List.of("guest.c", "initrd.sh")) {
            try (InputStream source = Objects.requireNonNull(Lab.class.getResourceAsStream("sizes/" + name))) {
                Files.write(folder.resolve(name), source.readAllBytes());
            }
        }
        Shell.run("bash", folder + "/initrd.sh", folder.toString(), programs.home() + "/.tools/lab/guest.deb");
        return folder.resolve("initrd");
    }

    private void listen() {
        try (BufferedReader lines = new BufferedReader(Channels.newReader(console, StandardCharsets.ISO_8859_1))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("= ") || line.startsWith("GUEST-FAILED")) {
                    answers.add(line);
                }
            }
            answers.add("its QEMU has ended");
        } catch (IOException e) {
            answers.add(e.toString());
        }
    }

    long ask(String question) {
        try {
            console.write(ByteBuffer.wrap((question + "\n").getBytes(StandardCharsets.US_ASCII)));
            String answer = answers.poll(LIMIT_SECONDS, TimeUnit.SECONDS);
            if (answer == null || !answer.startsWith("= ")) {
                throw new LabException("the guest does not answer '" + question + "': " + answer);
            }
            return Long.parseLong(answer.substring(2).strip());
        } catch (IOException e) {
            throw new LabException("the guest can't be asked '" + question + "': " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabException("interrupted", e);
        }
    }

    @Override
    public void close() throws IOException {
        console.close();
    }
}
