package io.holdfast.agent.backup;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.holdfast.agent.state.DurableFile;
import io.holdfast.agent.state.TpmStore;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import java.util.UUID;

/** The UEFI variables and the TPM state of a VM, which lie in the directory of its first disk. */
record FirmwareState(Path directory, String vmId) {
    private static final String UEFI = "uefiVariables";
    private static final String TPM = "tpmState";

    FirmwareState {
        if (!vmId.matches("[A-Za-z0-9-]+")) {
            throw new IllegalArgumentException(vmId + " is not the id of a VM");
        }
    }

    private Path variables() {
        return directory.resolve(".holdfast-uefi-" + vmId);
    }

    private TpmStore tpm() {
        return new TpmStore(directory.resolve(TpmStore.PREFIX + vmId));
    }

    void addTo(JsonObject manifest) throws IOException {
        Base64.Encoder base64 = Base64.getEncoder();
        DurableFile.read(variables()).ifPresent(bytes -> manifest.addProperty(UEFI, base64.encodeToString(bytes)));
        if (!Files.notExists(tpm().folder())) {
            tpm().load(Long.MAX_VALUE).ifPresent(bytes -> manifest.addProperty(TPM, base64.encodeToString(bytes)));
        }
    }

    /** Replaces nothing: another host may have finished the same restore, and the VM may run. */
    void restore(JsonObject manifest) throws IOException {
        if (manifest.has(UEFI)) {
            create(variables(), manifest.get(UEFI));
        }
        if (manifest.has(TPM) && tpm().load(Long.MAX_VALUE).isEmpty()) {
            // As if the VM's first run had saved it.
            create(tpm().folder().resolve("1"), manifest.get(TPM));
        }
    }

    private static void create(Path file, JsonElement base64) throws IOException {
        Path draft = file.resolveSibling(".holdfast-new-" + UUID.randomUUID());
        try (FileChannel names = FileChannel.open(Objects.requireNonNull(file.getParent()))) {
            DurableFile.replace(draft, Base64.getDecoder().decode(base64.getAsString()));
            if (!Files.exists(file)) {
                Files.createLink(file, draft);
            }
            names.force(true);
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
