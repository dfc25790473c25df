package io.holdfast.agent.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The versions of PC, Q35 and virt that this host's QEMU has. QEMU itself is asked, since libvirt may be down. */
public final class MachineTypes {
    private static final Logger LOG = LoggerFactory.getLogger(MachineTypes.class);
    private static final int LIMIT_SECONDS = 5;

    private record Answer(String program, List<String> types) {}

    private static volatile Answer last = new Answer("", List.of());

    private MachineTypes() {}

    /** Such as pc-q35-7.2. None: QEMU does not tell. It is asked again only after an update. */
    public static List<String> of(String emulator) {
        try {
            String program = emulator + " " + Files.getLastModifiedTime(Path.of(emulator));
            Answer answer = last;
            if (!answer.program().equals(program)) {
                answer = new Answer(program, ask(emulator));
                last = answer;
            }
            return answer.types();
        } catch (IOException e) {
            LOG.warn("{} doesn't say which machines it has: {}", emulator, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return List.of();
    }

    private static List<String> ask(String emulator) throws IOException, InterruptedException {
        Program.Ended qemu =
                Program.of(emulator, "-machine", "help").dropErrors().ask(LIMIT_SECONDS);
        if (qemu.failed()) {
            throw new IOException("it failed");
        }
        return qemu.said()
                .lines()
                .map(line -> line.split(" ", 2)[0])
                .filter(name -> name.matches("(pc-q35|pc-i440fx|virt)-.+"))
                .toList();
    }
}
