package io.holdfast.protocol.host;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;

/** Whether guests can run by hardware. */
public final class Kvm {
    private static final Pattern VIRTUALIZATION = Pattern.compile("\\b(vmx|svm|CPU implementer)\\b");

    private Kvm() {}

    /**
     * The device opens and the CPU shows vmx or svm; there are machines where only the first holds. ARM64 has no such
     * flag, and has the device only if KVM works.
     *
     * @param root of the machine's files
     */
    public static boolean usable(Path root) {
        try (FileChannel unused =
                FileChannel.open(root.resolve("dev/kvm"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return VIRTUALIZATION
                    .matcher(Files.readString(root.resolve("proc/cpuinfo")))
                    .find();
        } catch (IOException noDevice) {
            return false;
        }
    }
}
