package io.holdfast.agent.state;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What the firmware of a VM remembers.
 *
 * @param variables of UEFI; empty: they are as the host's OVMF begins them
 * @param tpm swtpm's state; empty: the TPM is new, or there is none
 */
public record FirmwareContent(ByteString variables, ByteString tpm) {
    /** Of a VM that has never run. */
    public static final FirmwareContent NEW = new FirmwareContent(ByteString.EMPTY, ByteString.EMPTY);

    /** A VM without a firmware volume has its variables in a file of this name and its id. */
    public static final String VARIABLES_PREFIX = ".holdfast-uefi-";

    /** Of a VM without a firmware volume, from the directory of its first disk. */
    public static FirmwareContent besideDisk(Path directory, String vmId) throws IOException {
        if (!vmId.matches("[A-Za-z0-9-]+")) {
            throw new IllegalArgumentException(vmId + " is not the id of a VM");
        }
        TpmStore store = new TpmStore(directory.resolve(TpmStore.PREFIX + vmId));
        return new FirmwareContent(
                DurableFile.read(directory.resolve(VARIABLES_PREFIX + vmId))
                        .map(ByteString::copyFrom)
                        .orElse(ByteString.EMPTY),
                Files.notExists(store.folder())
                        ? ByteString.EMPTY
                        : store.load(Long.MAX_VALUE).map(ByteString::copyFrom).orElse(ByteString.EMPTY));
    }

    /** The same variables with a new TPM. */
    public FirmwareContent withNewTpm() {
        return new FirmwareContent(variables, ByteString.EMPTY);
    }
}
