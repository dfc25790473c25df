package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for the UEFI variables and the TPM state of a new VM; those not given are not sent. */
final class VmFirmware {
    @Option(
            names = "--firmware-datastore",
            paramLabel = "NAME",
            description = "For UEFI's variables and the TPM; default: that of the first disk")
    @Nullable
    String datastore;

    @Option(
            names = "--tpm-state",
            paramLabel = "STATE",
            description = "copy (the original's keys; default of a clone), or new (default with a template)")
    @Nullable
    String tpmState;

    @Option(
            names = "--firmware-volume",
            paramLabel = "NAME",
            description = "Begin with the UEFI variables and the TPM that vm delete --keep-firmware has left")
    @Nullable
    String volume;

    void put(Api.NewVm body) {
        body.firmwareDatastore(datastore).tpmState(tpmState).firmwareVolume(volume);
    }
}
