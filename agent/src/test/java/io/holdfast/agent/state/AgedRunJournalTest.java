package io.holdfast.agent.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgedRunJournalTest {
    /** Five years with 100 short-lived VMs a day. */
    private static final int VMS = 182_500;

    @TempDir
    Path directory;

    /** Starts a VM, as an agent does. */
    static final class Start {
        private Start() {}

        public static void main(String[] arguments) throws IOException {
            System.out.print(new RunJournal(Path.of(arguments[0])).starting(run("new", 1)));
        }
    }

    private static RunJournal.Entry run(String vm, long number) {
        return RunJournal.Entry.open(vm, number, vm, Set.of("d"), "boot", RunJournal.Phase.STARTING, 0);
    }

    private static String id(int vm) {
        return new UUID(7, vm).toString();
    }

    /** As 0.3.0 writes it. The oldest lines are a running VM, and an end that no manager has stored. */
    private void age(int vms) throws IOException {
        StringBuilder text = new StringBuilder("""
                alive\t1\tvm\td\tboot\tRUNNING\tEND_CAUSE_NONE\t\tfalse\t0\t1
                untold\t1\tvm\td\tboot\tENDED\tEND_CAUSE_CRASHED\t\tfalse\t0\t2
                """);
        for (int vm = 0; vm < vms; vm++) {
            text.append(id(vm) + "\t" + (1 + vm % 9) + "\tvm\td\tboot\tENDED\tEND_CAUSE_COMMANDED\t\ttrue\t0\t3\n");
        }
        CRC32C crc = new CRC32C();
        crc.update(text.toString().getBytes(StandardCharsets.UTF_8));
        Files.writeString(directory.resolve("runs"), text + "end " + Long.toHexString(crc.getValue()) + "\n");
    }

    @Test
    void fiveYearsFitIntoHalfOfTheAgentsHeapAndNoEndIsForgotten() throws Exception {
        age(VMS);
        Process agent = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Xmx24m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Start.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .start();
        assertThat(new String(agent.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .endsWith("true");

        RunJournal journal = new RunJournal(directory);
        assertThat(Files.size(directory.resolve("runs"))).isLessThan(300_000);
        for (int vm = 0; vm < VMS; vm += 31) {
            assertThat(journal.highestEnded(id(vm))).isEqualTo(1 + vm % 9);
        }
        assertThat(journal.highestEnded(id(VMS))).isZero();
        assertThat(journal.find("alive", 1)).isPresent();
        assertThat(journal.unacknowledgedEnds()).hasSize(1);
        assertThat(journal.starting(run(id(4), 5))).isFalse();
        assertThat(journal.starting(run(id(4), 6))).isTrue();
    }

    @Test
    void aFullDiskLosesNoEndAndADamagedArchiveStopsTheAgent() throws IOException {
        age(3000);
        Path full = Files.createSymbolicLink(directory.resolve("runs-archive.new"), Path.of("/dev/full"));
        assertThat(new RunJournal(directory).starting(run("new", 1))).isTrue();
        Files.delete(full);
        assertThat(new RunJournal(directory).highestEnded(id(4))).isEqualTo(5);

        byte[] bytes = Files.readAllBytes(directory.resolve("runs-archive"));
        bytes[23] ^= 1;
        Files.write(directory.resolve("runs-archive"), bytes);
        assertThatThrownBy(() -> new RunJournal(directory)).hasMessageContaining("runs-archive is damaged");
    }

    @Test
    void theArchiveKeepsTheHigherOfTwoEnds() throws IOException {
        RunArchive archive = new RunArchive(directory);
        archive.add(List.of(run("a", 3), run("b", 3)));
        archive.add(List.of(run("a", 2), run("b", 4), run("b", 1), run("c", 1)));
        assertThat(List.of("a", "b", "c"))
                .map(new RunArchive(directory)::highestEnded)
                .containsExactly(3L, 4L, 1L);
    }
}
