package io.holdfast.cli.imports;

import io.holdfast.api.Api;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Elapsed;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How waves look to people. */
record WaveReport(Session session) {
    /** A wave that fails on its way turns to one of these stages. */
    private static final Set<String> RETREATS = Set.of("ending-test", "going-back");

    void list(List<Api.Wave> waves) {
        Table table = session.table("name", "vcenter", ">vms", "stage", "since", "waveTested", "problem");
        for (Api.Wave wave : waves) {
            table.row(
                    View.value(wave.name()),
                    View.value(wave.url()),
                    View.value(wave.vms().size()),
                    Cell.of(stage(wave)),
                    View.value(time(wave.sinceMillis())),
                    View.value(time(wave.testedMillis().orElse(0))),
                    View.value(session.words().text(wave.failure())));
        }
        table.print(session.terminal(), session.words().of("none.waves"));
    }

    void show(Api.Wave wave) {
        session.details()
                .add("name", wave.name())
                .add("stage", stage(wave))
                .add("since", time(wave.sinceMillis()))
                .add("waveTested", time(wave.testedMillis().orElse(0)))
                .add("vcenter", wave.url())
                .add("user", wave.user())
                .add("datastore", mapped(wave.datastores(), wave.datastore()))
                .add("networks", mapped(wave.networks(), ""))
                .add("testNetwork", wave.testNetwork())
                .add("folder", wave.folder())
                .add("encrypted", wave.encrypted() ? session.words().of("yes") : "")
                .add("pause", wave.pauseSeconds() + " s")
                .add("waveStart", wave.fullCopy() ? session.words().of("wave.afterCopy") : "")
                .add("problem", new Cell(session.words().text(wave.failure()), Style.BAD))
                .print();
        session.terminal().line("");
        Table table = session.table(">group", "vm", "here", "waveNeeds", "state", ">copied", ">downtime", "importNote");
        wave.vms().stream()
                .sorted(Comparator.comparingLong(Api.WaveVm::group))
                .forEach(vm -> table.row(
                        View.value(vm.group()),
                        View.value(vm.vm()),
                        View.value(vm.hasMade() ? vm.made().name() : vm.name()),
                        View.value(String.join(", ", vm.after())),
                        Cell.of(state(vm)),
                        View.value(percent(vm)),
                        View.value(
                                vm.hasDowntimeMillis()
                                        ? Elapsed.text(vm.downtimeMillis().orElseThrow())
                                        : ""),
                        View.value(session.words().text(vm.note()))));
        table.print(session.terminal(), "");
    }

    void check(String name, Api.WaveCheck check) {
        Table table = session.table(">group", "vm", "here", ">size", "waveStart", "problem");
        check.vms().stream()
                .sorted(Comparator.comparingLong(Api.WaveCheck.VmsItem::group))
                .forEach(vm -> table.row(
                        View.value(vm.group()),
                        View.value(vm.vm()),
                        View.value(vm.name()),
                        vm.hasSizeBytes() ? View.size(vm.sizeBytes().orElseThrow()) : View.value(""),
                        View.value(
                                vm.hasRefusal()
                                        ? ""
                                        : session.words().of(vm.startsAtOnce() ? "wave.atOnce" : "wave.afterCopy")),
                        vm.hasRefusal() ? new Cell(session.words().text(vm.refusal()), Style.BAD) : View.value("")));
        table.print(session.terminal(), "");
        Forecast forecast = new Forecast(session);
        check.vms().forEach(vm -> forecast.notes(vm.vm(), vm.notes()));
        if (check.hasEstimate()) {
            forecast.duration(check.estimate());
        }
        if (check.hasRefusal()) {
            session.terminal().line(session.words().text(check.refusal()));
        }
        session.terminal().line(session.words().of(check.ready() ? "wave.ready" : "wave.notReady", name));
    }

    /** Shows a wave that is under way. */
    void progress(Steps steps, Api.Wave wave) {
        boolean retreats = RETREATS.contains(wave.stage());
        if (retreats && !steps.isAt(stage(wave))) {
            steps.failed(session.words().text(wave.failure()));
        }
        steps.enter(stage(wave));
        steps.detail(busy(wave));
        wave.vms().stream()
                .filter(vm -> vm.hasNote() && !retreats)
                .forEach(vm -> steps.note(vm.vm() + ": " + session.words().text(vm.note())));
    }

    private String stage(Api.Wave wave) {
        return session.words().code("wave-stage-" + wave.stage());
    }

    /** The VMs with which something is happening, in one line. */
    private String busy(Api.Wave wave) {
        return wave.vms().stream()
                .filter(vm -> List.of("shutting-down", "copying", "waiting").contains(vm.state()))
                .map(vm -> vm.vm() + (vm.state().equals("copying") ? " " + percent(vm) : ""))
                .collect(Collectors.joining(", "));
    }

    private String state(Api.WaveVm vm) {
        return session.words().code("wave-vm-" + vm.state());
    }

    private static String percent(Api.WaveVm vm) {
        return vm.hasPercent() ? View.text(vm.percent()) + " %" : "";
    }

    private static String mapped(List<Api.NamePair> pairs, String others) {
        return Stream.concat(pairs.stream().map(pair -> pair.there() + "=" + pair.here()), Stream.of(others))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /** Empty for 0. */
    private static String time(long millis) {
        return millis == 0 ? "" : View.instant(Instant.ofEpochMilli(millis).toString());
    }
}
