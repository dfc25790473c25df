package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.Random;

/** Work inside a guest, and a lent disk. */
final class RescueTrials {
    private RescueTrials() {}

    static void add(Trials trials) {
        byte[] content = new byte[1 << 20];
        new Random(1).nextBytes(content);
        trials.type("vm create patient --cpu 1 --memory 64MiB --disk shared:16MiB", "patient");
        trials.type("vm create doctor --cpu 1 --memory 64MiB --disk shared:16MiB --start", "doctor");
        trials.awaitVm("doctor", "running");
        trials.type("vm lend patient disk0 --to doctor", "lent0");
        trials.type("vm show patient", "disk0");
        trials.then(typist -> {
            typist.cluster.guestsAnswer();
            Files.write(typist.folder.resolve("patch"), content);
        });
        trials.type("vm exec doctor -- fsck -y /dev/sdb", "fsck -y /dev/sdb")
                .untilTaken()
                .untranslated();
        trials.type("vm copy $here/patch doctor:/root/", "doctor:/root/");
        trials.type("vm copy doctor:/root/patch $here/patch.back", "patch.back");
        trials.then(typist -> assertThat(typist.folder.resolve("patch.back")).hasBinaryContent(content));
        trials.type("vm password doctor root", "root").reads("correct horse\n");
        trials.type("vm lend patient disk0 --back", "disk0");
        trials.type("vm stop doctor --force", "doctor");
        trials.awaitVm("doctor", "stopped");
        trials.type("vm delete doctor --disks", "doctor");
        trials.type("vm delete patient --disks", "patient");
    }
}
