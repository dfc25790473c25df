package io.holdfast.manager.frame.http;

import io.holdfast.core.State;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.TemplateProblem;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The volumes that hold a VM's secrets: its cloud-init seed, its firmware, and its {@link AnswerIsos answer ISO}. They
 * go where their VM goes. Nobody downloads or copies one, or makes it a disk or a disc.
 */
public final class SecretVolumes {
    /** The id of the disk that cloud-init reads. */
    public static final String SEED = Disk.SEED;

    public static final long SEED_BYTES = 2880 * 1024;

    /** A restore and a move append to the name that a volume was made with. */
    private static final Pattern SEED_NAME = Pattern.compile(".*-" + SEED + "(-.*)?");

    private static final Pattern FIRMWARE_NAME = Pattern.compile(".*-" + Disk.FIRMWARE + "(-.*)?");

    private SecretVolumes() {}

    public static boolean isSecret(State state, Volume volume) {
        return AnswerIsos.isOne(volume) || isSeedOrFirmware(state, volume);
    }

    /** Returns the volume, unless it is a secret. */
    public static Volume refuse(State state, String field, Volume volume) {
        if (isSeedOrFirmware(state, volume)) {
            throw volume.sizeBytes() == Disk.FIRMWARE_BYTES
                    ? ProblemException.about(field, TemplateProblem.VOLUME_SECRET_FIRMWARE, volume.name())
                    : refusal(field, volume.name());
        }
        return AnswerIsos.refuse(field, volume);
    }

    /** The same by its file, which may be no volume of the inventory. */
    static void refuse(State state, String field, DatastoreId datastore, String file) {
        for (Volume volume : state.volumes().values()) {
            if (volume.datastore().equals(datastore) && volume.file().equals(file)) {
                refuse(state, field, volume);
                return;
            }
        }
        if (servesVm(state, datastore, file)) {
            throw refusal(field, file);
        }
    }

    /** Returns the id of a disk that is to leave a backup without its VM, unless it is a secret. */
    public static String refuseInBackup(String diskId) {
        if (diskId.equals(SEED) || diskId.equals(Disk.FIRMWARE)) {
            throw refusal("disk", diskId);
        }
        return diskId;
    }

    private static ProblemException refusal(String field, String name) {
        return ProblemException.about(field, TemplateProblem.VOLUME_SECRET, name);
    }

    private static boolean isSeedOrFirmware(State state, Volume volume) {
        return !volume.image()
                && Stream.concat(
                                Stream.of(volume),
                                VolumeAliases.heir(state.volumes().values(), volume).stream())
                        .anyMatch(each -> wasMadeAsOne(each) || servesVm(state, each.datastore(), each.file()));
    }

    /** Without its VM, only its size and its names tell. An upload has a checksum, and is its sender's own. */
    private static boolean wasMadeAsOne(Volume volume) {
        long grownFrom = volume.lineage().firstSizeBytes();
        long size = grownFrom > 0 ? grownFrom : volume.sizeBytes();
        if ((size != SEED_BYTES && size != Disk.FIRMWARE_BYTES)
                || !volume.sha256().isEmpty()) {
            return false;
        }
        return Stream.concat(
                        Stream.of(volume.name(), volume.lineage().madeAs()), volume.lineage().formerNames().stream())
                .anyMatch((size == SEED_BYTES ? SEED_NAME : FIRMWARE_NAME).asMatchPredicate());
    }

    private static boolean servesVm(State state, DatastoreId datastore, String file) {
        return state.vms().values().stream()
                .flatMap(vm -> vm.disks().stream())
                .filter(disk -> disk.firmware() || (disk.id().equals(SEED) && disk.readOnly()))
                .anyMatch(disk ->
                        disk.datastore().equals(datastore) && disk.volume().equals(file));
    }
}
