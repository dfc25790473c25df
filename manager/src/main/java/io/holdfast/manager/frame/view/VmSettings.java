package io.holdfast.manager.frame.view;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.core.cpu.CpuAllocation;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.HaSettings;
import io.holdfast.core.inventory.PowerSchedule;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Texts;
import java.time.DayOfWeek;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The plain settings of a VM, as fields of a body, of an answer and of a backup. Whether the values can be is the
 * core's to say.
 */
public final class VmSettings {
    private VmSettings() {}

    /** A VM with what the body changes; what the body does not name stays. */
    public static Vm apply(Fields fields, Vm vm) {
        RequestedState desired =
                fields.has("desired") ? fields.constant("desired", RequestedState.values()) : vm.requested();
        return applyAtCreation(fields, vm)
                .but()
                .name(fields.text("name", vm.name()))
                .displayName(DisplayNames.read(fields, vm.displayName(), vm.name()))
                .requested(desired)
                .next(null)
                .tags(tags(fields, vm.tags()))
                .schedule(schedule(fields.object("schedule"), vm.schedule()))
                .build();
    }

    /** Applies only those settings that a request for a new VM takes too. A new plain field is read here. */
    public static Vm applyAtCreation(Fields fields, Vm vm) {
        return vm.but()
                .cpuCores(fields.integer("cpuCores", vm.cpuCores()))
                .memoryBytes(fields.number("memoryBytes", vm.memoryBytes()))
                .priority(priority(fields, vm.priority()))
                .ha(ha(fields, vm.ha()))
                .notes(fields.text("notes", vm.notes()))
                .contact(fields.text("contact", vm.contact()))
                .nestedVirtualization(fields.flag("nestedVirtualization", vm.nestedVirtualization()))
                .cpu(cpu(fields, vm.cpu()))
                .build();
    }

    private static CpuAllocation cpu(Fields fields, CpuAllocation present) {
        return new CpuAllocation(
                fields.integer("cpuShares", present.shares()),
                fields.integer(CpuAllocation.FIELD, present.reservationMillicores()));
    }

    private static List<String> tags(Fields fields, List<String> present) {
        List<String> added = fields.has("addTags") ? fields.texts("addTags") : List.of();
        List<String> removed = fields.has("removeTags") ? fields.texts("removeTags") : List.of();
        for (String tag : removed) {
            if (added.contains(tag)) {
                throw ProblemException.about("removeTags", ProblemText.TAG_BOTH_WAYS, tag);
            }
        }
        return Stream.concat((fields.has("tags") ? fields.texts("tags") : present).stream(), added.stream())
                .filter(tag -> !removed.contains(tag))
                .toList();
    }

    /** A schedule without a time is none. */
    private static @Nullable PowerSchedule schedule(@Nullable Fields fields, @Nullable PowerSchedule present) {
        if (fields == null) {
            return present;
        }
        String start = fields.timeOfDay("start", "");
        String stop = fields.timeOfDay("stop", "");
        List<DayOfWeek> days =
                fields.has("days") ? fields.constants("days", DayOfWeek.values()) : List.of(DayOfWeek.values());
        String zone = fields.text("timeZone", "UTC");
        fields.end();
        return start.isEmpty() && stop.isEmpty() ? null : new PowerSchedule(start, stop, days, zone, 0);
    }

    /** {@code priority}, or {@code restart} for those who only want to say whether. */
    private static RestartPriority priority(Fields fields, RestartPriority present) {
        if (fields.has("priority")) {
            fields.flag("restart", true); // What priority says counts; a wrong type is wrong all the same.
            return fields.constant("priority", RestartPriority.values());
        }
        boolean restarts = fields.flag("restart", present != RestartPriority.NEVER);
        if (!restarts) {
            return RestartPriority.NEVER;
        }
        return present == RestartPriority.NEVER ? RestartPriority.MEDIUM : present;
    }

    private static HaSettings ha(Fields fields, HaSettings present) {
        return new HaSettings(
                fields.integer("maxRestarts", present.maxRestarts()),
                fields.integer("maxRelocations", present.maxRelocations()),
                fields.flag("failback", present.failback()),
                present.policy(),
                fields.has("nextWhen") ? fields.constant("nextWhen", HaSettings.NextWhen.values()) : present.nextWhen(),
                fields.integer("delayMillis", present.delayMillis()),
                fields.flag("liveMigration", present.liveMigration()),
                fields.integer("heartbeatWaitMillis", present.heartbeatWaitMillis()),
                fields.integer("hungAfterMillis", present.hungAfterMillis()),
                fields.has("hungAction")
                        ? fields.constant("hungAction", HaSettings.HungAction.values())
                        : present.hungAction(),
                fields.integer("shutdownGraceMillis", present.shutdownGraceMillis()),
                fields.flag("mayPowerOff", present.mayPowerOff()),
                fields.integer("patienceMillis", present.patienceMillis()));
    }

    /**
     * Refuses a patience that a body asks for, and that would not count. One that a VM has already, or brings from its
     * original or its backup, passes: the cluster's may have been longer then. The readiness check names those.
     */
    public static void checkPatience(ClusterSettings cluster, HaSettings before, HaSettings asked) {
        int millis = asked.patienceMillis();
        if (millis != 0
                && millis != before.patienceMillis()
                && (millis < ClusterSettings.LEAST_PATIENCE_MILLIS || millis > cluster.patienceMillis())) {
            throw ProblemException.about(
                    "patienceMillis",
                    ProblemText.VM_PATIENCE,
                    Integer.toString(millis),
                    Integer.toString(ClusterSettings.LEAST_PATIENCE_MILLIS),
                    Integer.toString(cluster.patienceMillis()));
        }
    }

    /** Adds the words about it, its limits, and the fields of the schedule and of HA. */
    public static void put(ObjectNode into, Vm vm) {
        HaSettings ha = vm.ha();
        Api.Vm view = new Api.Vm(into)
                .tags(vm.tags())
                .notes(vm.notes())
                .contact(vm.contact())
                .nestedVirtualization(vm.nestedVirtualization())
                .cpuShares(vm.cpu().shares())
                .cpuReservationMillicores(vm.cpu().reservationMillicores())
                .limits(TuningFields.view(vm.limits()))
                .priority(Texts.code(vm.priority()))
                .nextWhen(Texts.code(ha.nextWhen()))
                .delayMillis(ha.delayMillis())
                .heartbeatWaitMillis(ha.heartbeatWaitMillis())
                .maxRestarts(ha.maxRestarts())
                .maxRelocations(ha.maxRelocations())
                .failback(ha.failback())
                .liveMigration(ha.liveMigration())
                .hungAfterMillis(ha.hungAfterMillis())
                .hungAction(Texts.code(ha.hungAction()))
                .shutdownGraceMillis(ha.shutdownGraceMillis())
                .mayPowerOff(ha.mayPowerOff())
                .patienceMillis(ha.patienceMillis());
        PowerSchedule schedule = vm.schedule();
        if (schedule != null) {
            view.schedule(new Api.PowerSchedule()
                    .start(schedule.start())
                    .stop(schedule.stop())
                    .timeZone(schedule.timeZone())
                    .days(schedule.days().stream().map(Texts::code).toList()));
        }
    }
}
