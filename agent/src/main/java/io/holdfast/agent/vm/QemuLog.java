package io.holdfast.agent.vm;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The file in which libvirt keeps what the QEMU of a domain prints. */
record QemuLog(Path directory) {
    private static final int TAIL_BYTES = 256 << 10;
    /** Libvirt begins each run with this line. The file also holds former runs. */
    private static final String START = ": starting up libvirt version";

    private static final Pattern KVM_ERROR = Pattern.compile(
            "(KVM internal error|KVM: entry failed|KVM: unknown exit|KVM: exception|kvm run failed)[ -~]{0,200}");

    private static final Path MEMORY = Path.of("/run/libvirt");

    /**
     * Libvirt logs QEMU's command line, with the keys of the disks wrapped by a key in /var/lib/libvirt. After a power
     * cut the host's disk would hold both. So the log becomes a link into memory.
     */
    void keepInMemory(LocalRun run) throws IOException {
        String name = DomainNames.domain(run.name(), run.uuid()) + ".log";
        Path link = Files.createDirectories(directory).resolve(name);
        Path file = MEMORY.resolve("holdfast-" + name);
        // Virtlogd would go on in a new file beside the link when this one is full.
        if (Files.exists(file) && Files.size(file) > TAIL_BYTES) {
            Files.delete(file);
        }
        if (!Files.isSymbolicLink(link)) {
            if (Files.exists(link)) {
                Files.move(link, directory.resolve(name + ".former"), StandardCopyOption.REPLACE_EXISTING);
            }
            Files.createSymbolicLink(link, file);
        }
    }

    /** The line in which QEMU says why KVM has stopped this run. */
    Optional<String> kvmError(LocalRun run) throws IOException {
        Path file = directory.resolve(DomainNames.domain(run.name(), run.uuid()) + ".log");
        String text = tail(Files.exists(file) ? file : directory.resolve(run.name() + ".log"));
        Matcher error = KVM_ERROR.matcher(text);
        return error.find(Math.max(0, text.lastIndexOf(START))) ? Optional.of(error.group()) : Optional.empty();
    }

    private static String tail(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer tail = ByteBuffer.allocate(TAIL_BYTES);
            channel.read(tail, Math.max(0, channel.size() - TAIL_BYTES));
            return new String(tail.array(), 0, tail.position(), StandardCharsets.ISO_8859_1);
        }
    }
}
