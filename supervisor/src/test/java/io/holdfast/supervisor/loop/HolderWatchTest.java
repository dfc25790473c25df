package io.holdfast.supervisor.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.file.HolderNote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HolderWatchTest {
    private final List<HolderNote> ended = new ArrayList<>();
    private final Process manager;
    private final HolderNote note;
    private final Path file;
    private final HolderWatch watch;

    HolderWatchTest(@TempDir Path folder) throws IOException {
        manager = new ProcessBuilder("sleep", "600").start();
        note = HolderNote.of("node-1/a1", manager.pid());
        file = folder.resolve(HolderNote.FILE);
        watch = new HolderWatch(file, ended::add);
    }

    @AfterEach
    void kill() throws InterruptedException {
        manager.destroyForcibly().waitFor();
    }

    private List<HolderNote> told() {
        watch.look();
        watch.look();
        watch.look();
        return ended;
    }

    @Test
    void anEndIsToldOnceAndNotOfTheSuccessor() throws Exception {
        note.write(file);
        assertThat(told()).isEmpty();
        kill();
        HolderNote.of("node-1/b2", ProcessHandle.current().pid()).write(file);
        assertThat(told()).containsExactly(note);
    }

    @Test
    void aStoppedManagerHasNotEndedWhateverBecomesOfItsNote() throws Exception {
        note.write(file);
        watch.look();
        assertThat(new ProcessBuilder("sh", "-c", "kill -STOP " + manager.pid())
                        .start()
                        .waitFor())
                .isZero();
        assertThat(told()).isEmpty();
        Files.delete(file);
        assertThat(told()).isEmpty();
        Files.writeString(file, "node-1/a1\n");
        assertThat(told()).isEmpty();
    }

    @Test
    void aNoteOnACopiedDiskEndsNobodyThoughItsPidIsInUseHere() throws Exception {
        new HolderNote(note.holder(), note.pid(), note.birth().replaceFirst("\\S+", "another-boot")).write(file);
        assertThat(told()).isEmpty();
        kill();
        assertThat(told()).isEmpty();
    }

    @Test
    void aMissingOrBrokenNoteEndsNobody() throws Exception {
        assertThat(told()).isEmpty();
        Files.writeString(file, "node-1/a1\n" + manager.pid());
        assertThat(told()).isEmpty();
        kill();
        assertThat(told()).isEmpty();
    }
}
