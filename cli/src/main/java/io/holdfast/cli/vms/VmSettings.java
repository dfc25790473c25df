package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.api.ApiRequests;
import io.holdfast.api.VmOption;
import io.holdfast.cli.output.Malformed;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The plain fields of a VM, for {@code vm create} and {@code vm set}; those not given are not sent. */
final class VmSettings {

    @Option(
            names = "--priority",
            paramLabel = "highest|high|medium|low|lowest|never",
            description = "Order of restart after a failure; never: it is not restarted")
    @Nullable
    String priority;

    @Option(
            names = "--next-when",
            paramLabel = "started|guest-heartbeat|probe|delay",
            description = "When lower priorities, and those that depend on it, may start")
    @Nullable
    String nextWhen;

    @Option(names = "--delay-millis", paramLabel = "N", description = "For --next-when delay")
    @Nullable
    Integer delayMillis;

    @Option(
            names = "--heartbeat-wait-millis",
            paramLabel = "N",
            description = "For --next-when guest-heartbeat or probe: the others wait no longer (default 600000)")
    @Nullable
    Integer heartbeatWaitMillis;

    @Option(names = "--max-restarts", paramLabel = "N", description = "Tries again on the same host")
    @Nullable
    Integer maxRestarts;

    @Option(names = "--max-relocations", paramLabel = "N", description = "Other hosts tried after that")
    @Nullable
    Integer maxRelocations;

    @Option(
            names = "--failback",
            paramLabel = "true|false",
            arity = "1",
            description = "Goes back to a preferred host when that returns")
    @Nullable
    Boolean failback;

    @Option(
            names = "--live-migration",
            paramLabel = "true|false",
            arity = "1",
            description = "It can be migrated while it runs")
    @Nullable
    Boolean liveMigration;

    @Option(
            names = "--hung-after-millis",
            paramLabel = "N",
            description = "A guest that answered, and is silent for so long, hangs (default 60000)")
    @Nullable
    Integer hungAfterMillis;

    @Option(
            names = "--hung-action",
            paramLabel = "alarm|reset",
            description = "reset: it is stopped and started anew, at most three times an hour")
    @Nullable
    String hungAction;

    @Option(
            names = "--shutdown-grace-millis",
            paramLabel = "N",
            description = "How long its guest may take to shut down (default 60000)")
    @Nullable
    Integer shutdownGraceMillis;

    @Option(
            names = "--may-power-off",
            paramLabel = "true|false",
            arity = "1",
            description =
                    "Cut its power if a shutdown outlasts the grace; let work on its host stop it if migrations fail")
    @Nullable
    Boolean mayPowerOff;

    @Option(
            names = "--patience-millis",
            paramLabel = "N",
            description = "A shorter wait than the cluster's when its host is cut off (default 0: the cluster's)")
    @Nullable
    Integer patienceMillis;

    @Option(
            names = "--cpu-shares",
            paramLabel = "N",
            description = "Its weight against the other VMs of a busy host, 10 to 10000 (default 100)")
    @Nullable
    Integer cpuShares;

    @Option(
            names = "--cpu-reservation",
            paramLabel = "CORES",
            converter = Millicores.class,
            description = "Cores that it gets on a busy host, such as 1.5 (default 0)")
    @Nullable
    Integer cpuReservationMillicores;

    /** From cores. */
    static final class Millicores implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            if (!text.matches("\\d{1,3}(\\.\\d{1,3})?")) {
                throw new Malformed("vm.coresForm");
            }
            return new BigDecimal(text).movePointRight(3).intValueExact();
        }
    }

    private final Map<VmOption, OptionSpec> labelled = new HashMap<>();

    /** Adds an option for each setting that has a label in openapi.yaml. */
    @Spec
    void addLabelledOptions(CommandSpec command) {
        for (VmOption setting : ApiRequests.VM_OPTIONS) {
            if (setting.label() != null) {
                OptionSpec.Builder option =
                        OptionSpec.builder("--" + setting.name('-')).arity("1").description(setting.description());
                labelled.put(setting, withType(option, setting).build());
                command.addOption(labelled.get(setting));
            }
        }
    }

    private static OptionSpec.Builder withType(OptionSpec.Builder option, VmOption setting) {
        return switch (setting.type()) {
            case BOOLEAN -> option.type(Boolean.class).paramLabel("true|false");
            case INTEGER -> option.type(Long.class).paramLabel("N");
            case STRING ->
                option.type(String.class)
                        .paramLabel(setting.choices().isEmpty() ? "TEXT" : String.join("|", setting.choices()));
        };
    }

    Api.VmChange given() {
        Api.VmChange change = new Api.VmChange();
        labelled.forEach((setting, option) -> setting.write(change, option.getValue()));
        return change.priority(priority)
                .nextWhen(nextWhen)
                .delayMillis(delayMillis)
                .heartbeatWaitMillis(heartbeatWaitMillis)
                .maxRestarts(maxRestarts)
                .maxRelocations(maxRelocations)
                .failback(failback)
                .liveMigration(liveMigration)
                .hungAfterMillis(hungAfterMillis)
                .hungAction(hungAction)
                .shutdownGraceMillis(shutdownGraceMillis)
                .mayPowerOff(mayPowerOff)
                .patienceMillis(patienceMillis)
                .cpuShares(cpuShares)
                .cpuReservationMillicores(cpuReservationMillicores);
    }
}
