package io.holdfast.lab.walk;

import static io.holdfast.lab.walk.CheckedSteps.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.walk.Model.Disk;
import io.holdfast.lab.walk.Model.Vm;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The {@link Feature}s that copy a VM. A copy must hold what the original's guest had written by then. */
final class CopyFeatures {
    private CopyFeatures() {}

    /** The second backup reads only the changed blocks. */
    static void backup(CheckedSteps steps) {
        int vm = steps.shop(true).key();
        steps.take(new Step.Backup(vm, steps.newKey()));
        steps.take(new Step.Backup(vm, steps.newKey()));
    }

    private static Step restore(CheckedSteps steps, boolean atOnce) {
        if (steps.model().backups().isEmpty()) {
            steps.take(new Step.Backup(steps.shop(true).key(), steps.newKey()));
        }
        return new Step.Restore(
                steps.newKey(),
                "restored",
                Collections.max(steps.model().backups().keySet()),
                "",
                0,
                atOnce);
    }

    static void startAtOnce(CheckedSteps steps) {
        Step restore = restore(steps, true);
        steps.take(restore);
        steps.delete(restore.vm());
    }

    /** The template is made of the clone, so that one start checks both. */
    static void cloneAndTemplate(CheckedSteps steps) {
        int original = steps.shop(true).key();
        int clone = steps.newKey();
        int template = steps.newKey();
        int deployed = steps.newKey();
        steps.take(
                new Step.Clone(original, clone, "clone", 0),
                new Step.Stop(original, false),
                new Step.Template(clone, template),
                new Step.FromTemplate(deployed, "deployed", template, 0),
                new Step.Start(deployed));
        steps.delete(clone, deployed);
    }

    /** An OVA keeps no addresses, so all devices are new to the guest. It has drivers only for virtio. */
    static void restoreOvaAndImport(CheckedSteps steps) {
        Step restore = restore(steps, false);
        steps.take(restore);
        Vm original = steps.model().vm(restore.vm());
        steps.site.type("vm export restored shop.ova");
        steps.site.type(
                "import shop.ova --name imported --datastore store --new-macs --disk-bus virtio-scsi --nic-model virtio");
        Vm copy = steps.newVm("imported", original.hardware())
                .withDisks(original.disks().stream()
                        .map(disk -> disk.as(steps.newKey()).on(0))
                        .toList());
        steps.expect(copy);
        steps.take(new Step.Start(copy.key()));
        steps.delete(original.key(), copy.key());
    }

    static void diskExport(CheckedSteps steps) {
        Map<Long, Map<Integer, Integer>> written =
                steps.shop(true).disks().stream().collect(Collectors.toMap(Disk::bytes, Disk::stamps));
        Map<Long, Map<Integer, Integer>> read = new HashMap<>();
        Path copy = steps.site.folder().resolve("export.raw");
        try {
            JsonNode export = new ObjectMapper()
                    .readTree(steps.site.answer("vm-backup export open shop --client walk --json --certificates "
                            + copy.resolveSibling("tls")));
            // The guest writes again, which the export must not show.
            steps.check();
            for (JsonNode disk : export.path("disks")) {
                Shell.run("nbdcopy", disk.path("uri").asText(), copy.toString());
                read.put(Files.size(copy), stamps(Files.readAllBytes(copy)));
            }
            steps.site.type(
                    "vm-backup export close shop " + export.path("checkpoint").asText());
        } catch (IOException e) {
            throw new LabException("the export can't be read: " + e.getMessage(), e);
        }
        require(read.equals(written), "the export holds " + read + ", but the guest had written " + written);
    }

    private static Map<Integer, Integer> stamps(byte[] disk) {
        ByteBuffer bytes = ByteBuffer.wrap(disk).order(ByteOrder.LITTLE_ENDIAN);
        Map<Integer, Integer> stamps = new HashMap<>();
        for (int spot = 1; spot < disk.length >> 20; spot++) {
            stamps.put(spot, bytes.getInt(spot << 20));
        }
        stamps.values().removeIf(stamp -> stamp == 0);
        return stamps;
    }
}
