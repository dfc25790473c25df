package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import org.jspecify.annotations.Nullable;

/** The hardware that the manager proposes for each operating system. */
final class OperatingSystems {
    private static final String PATH = "/operating-systems";

    private OperatingSystems() {}

    static int list(Session session) {
        return session.show(session.api().get(PATH), Api.ListOperatingSystemsAnswer::new, answer -> {
            Table table = session.table("id", "name", ">cpu", ">memory", ">disk", "firmware");
            answer.items()
                    .forEach(os -> table.row(
                            View.value(os.id()),
                            View.value(os.name()),
                            View.value(os.cpuCores()),
                            View.size(os.memoryBytes()),
                            View.size(os.diskBytes()),
                            Cell.of(VmDetails.firmware(os.firmware(), os.tpm()))));
            table.print(session.terminal(), session.words().of("none.systems"));
        });
    }

    /** @param id empty: what the image keeps of its VM, else what suits most systems */
    static Api.OperatingSystem defaults(Holdfast root, String id, @Nullable String image) {
        if (id.isEmpty()) {
            Api.Volume.Template template = image == null
                    ? new Api.Volume.Template()
                    : root.session()
                            .api()
                            .read(ApiClient.path("volumes", image), Api.Volume::new)
                            .template();
            return new Api.OperatingSystem()
                    .cpuCores(template.hasCpuCores() ? template.cpuCores() : 2)
                    .memoryBytes(template.hasMemoryBytes() ? template.memoryBytes() : 2L << 30)
                    .firmware(
                            template.hardware().hasFirmware()
                                    ? template.hardware().firmware()
                                    : "bios");
        }
        for (Api.OperatingSystem os : root.session()
                .api()
                .read(PATH, Api.ListOperatingSystemsAnswer::new)
                .items()) {
            if (os.id().equals(id)) {
                return os;
            }
        }
        throw root.wrong("vm.unknownSystem", id);
    }

    /** A --disk that names only a datastore gets the size that suits the system. */
    static String sized(String disk, Api.OperatingSystem os) {
        return disk.contains(":") || !os.hasDiskBytes() ? disk : disk + ":" + (os.diskBytes() >> 20) + "MiB";
    }
}
