package io.holdfast.agent.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The C compiler compares the product's numbers with Debian's headers for each architecture. */
class NativeNumbersTest {
    private static final String HEADERS = "elf errno fcntl poll sched signal stddef time sys/ioctl sys/mman sys/prctl "
            + "sys/socket sys/syscall scsi/sg linux/audit linux/if_packet linux/ipmi linux/seccomp linux/watchdog "
            + "linux/rtnetlink linux/dm-ioctl";
    private static final Pattern CONSTANT =
            Pattern.compile("static final (?:int|long|short) ([A-Z_0-9]+) = (-?[0-9][^;]*);");
    private static final String LAYOUTS = """
            sizeof(struct timespec) == 16 && sizeof(struct pollfd) == 8 && sizeof(struct linger) == 8
            sizeof(sg_io_hdr_t) == 88 && offsetof(sg_io_hdr_t, dxferp) == 16 && offsetof(sg_io_hdr_t, status) == 64
            offsetof(struct ipmi_req, msg.data) == 32 && offsetof(struct ipmi_recv, msg.data) == 40
            offsetof(struct seccomp_data, args) == 16
            sizeof(struct nlmsghdr) == 16 && sizeof(struct ndmsg) == 12 && offsetof(struct ndmsg, ndm_state) == 8
            sizeof(struct dm_ioctl) == 312 && offsetof(struct dm_ioctl, name) == 48 && sizeof(struct dm_target_spec) == 40
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void everyNumberIsThatOfTheHeaders(Architecture architecture) throws Exception {
        List<String> code = new ArrayList<>();
        Stream.of(HEADERS.split(" ")).forEach(header -> code.add("#include <" + header + ".h>"));
        LAYOUTS.lines().forEach(layout -> code.add(claim(layout)));
        code.add(claim("O_DIRECT == " + architecture.directIo));
        code.add(claim("(int) AUDIT_ARCH_" + architecture + " == " + architecture.audit));
        for (SystemCall call : SystemCall.values()) {
            code.add(claim("SYS_" + call.name().toLowerCase(Locale.ROOT) + " == " + call.number(architecture)));
        }
        CONSTANT.matcher(nativeSources())
                .results()
                .forEach(constant -> code.add("#ifdef %s\n%s\n#endif"
                        .formatted(
                                constant.group(1),
                                claim(constant.group(1) + " == ("
                                        + constant.group(2).replace("_", "") + ")"))));
        assertThat(String.join("\n", code)).contains("O_DSYNC ==", "WDIOC_SETTIMEOUT ==", "SOCK_CLOEXEC ==");

        List<String> gcc = new ArrayList<>(List.of("gcc", "-fsyntax-only", "-D_GNU_SOURCE"));
        if (architecture == Architecture.AARCH64) {
            // Both architectures have the same sizes and alignments, so the compiler for x86 will do.
            gcc.addAll(List.of(
                    "-nostdinc",
                    "-iwithprefix",
                    "include",
                    "-I/usr/aarch64-linux-gnu/include",
                    "-U__x86_64__",
                    "-D__aarch64__"));
        }
        gcc.add(Files.write(directory.resolve("numbers.c"), code).toString());
        Program.Ended compiler = Program.of(gcc).mergeErrors().run();
        assertThat(compiler.failed()).as(compiler.said()).isFalse();
    }

    private static String claim(String condition) {
        return "_Static_assert(%1$s, \"%1$s\");".formatted(condition);
    }

    @Test
    void noFlagOrSystemCallEscapesThatComparison() throws IOException {
        String sources = nativeSources();
        assertThat(Pattern.compile("LibC\\.open(Direct)?\\([^;]*[,|]\\s*\\d[^;]*")
                        .matcher(sources)
                        .results()
                        .map(MatchResult::group))
                .as("a flag needs a constant with its name in C")
                .isEmpty();
        assertThat(sources.lines().filter(line -> line.matches(".*(?<!resolve\\()\"syscall\".*")))
                .as("only LibC binds it; a file in /proc has that name too")
                .hasSize(1);
    }

    private static String nativeSources() throws IOException {
        StringBuilder all = new StringBuilder();
        for (String module : List.of("agent", "cli", "manager", "protocol", "supervisor")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String text = Files.readString(file);
                    if (text.contains("java.lang.foreign") || text.contains("LibC.")) {
                        all.append(text);
                    }
                }
            }
        }
        return all.toString();
    }

    @Test
    void thePageSizeIsTheKernels() throws IOException {
        assertThat(HostFacts.pageBytes())
                .hasToString(Program.of("getconf", "PAGESIZE").run().said().strip());
    }

    @Test
    void anUnknownArchitectureIsRefused() {
        assertThat(Architecture.ofJava("aarch64")).isEqualTo(Architecture.AARCH64);
        assertThatThrownBy(() -> Architecture.ofJava("riscv64")).hasMessageContaining("this one is riscv64");
    }
}
