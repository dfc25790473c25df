package io.holdfast.agent.system;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Hides files from a thread and from what it starts, whatever their modes say. See landlock(7). */
final class Landlock {
    private static final int PATH_BENEATH = 1;
    private static final int O_PATH = 0x200000;

    /** Execute, read a file, read a directory. */
    private static final long READ = 0b1101;

    private static final long WRITE_FILE = 0b10;
    /** Every right that Linux 5.19 knows. */
    private static final long ALL = (1 << 14) - 1;

    /** Java's own folder is here because Java starts each process through a helper. */
    private static final List<String> SYSTEM = List.of(
            "/usr",
            "/bin",
            "/sbin",
            "/lib",
            "/lib64",
            "/etc",
            "/boot",
            "/sys",
            "/var/lib/dpkg",
            // Debian links /usr/share/misc/usb.ids here, and libosinfo fails without it.
            "/var/lib/usbutils",
            System.getProperty("java.home"));

    private Landlock() {}

    /**
     * Leaves this folder and the devices. The program's folder and the system's own files stay readable. The thread
     * must have no_new_privs.
     */
    static void restrictThread(Path folder, Path program) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            long handled = arena.allocateFrom(JAVA_LONG, ALL).address();
            int rules = (int) LibC.syscall(
                    "landlock_create_ruleset", SystemCall.LANDLOCK_CREATE_RULESET, handled, Long.BYTES, 0, 0);
            try {
                for (String system : SYSTEM) {
                    allow(arena, rules, Path.of(system), READ);
                }
                allow(arena, rules, program.resolveSibling("."), READ);
                allow(arena, rules, Path.of("/dev"), READ | WRITE_FILE);
                allow(arena, rules, Path.of("/proc"), READ | WRITE_FILE);
                allow(arena, rules, folder, ALL);
                LibC.syscall("landlock_restrict_self", SystemCall.LANDLOCK_RESTRICT_SELF, rules, 0, 0, 0);
            } finally {
                LibC.close(rules);
            }
        }
    }

    private static void allow(Arena arena, int rules, Path folder, long rights) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        int opened = LibC.open(folder.toString(), O_PATH | LibC.O_CLOEXEC);
        try {
            long rule = arena.allocateFrom(JAVA_LONG, rights, opened).address();
            LibC.syscall("landlock_add_rule", SystemCall.LANDLOCK_ADD_RULE, rules, PATH_BENEATH, rule, 0);
        } finally {
            LibC.close(opened);
        }
    }

    /** Whether the kernel has Landlock with all the rights that are used here. */
    static boolean available() {
        try {
            return LibC.syscall("landlock_create_ruleset", SystemCall.LANDLOCK_CREATE_RULESET, 0, 0, 1, 0) >= 2;
        } catch (LibC.NativeException none) {
            return false;
        }
    }
}
