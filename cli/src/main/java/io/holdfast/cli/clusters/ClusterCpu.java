package io.holdfast.cli.clusters;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.output.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** {@code holdfast cluster cpu} and {@code raise-cpu}. */
record ClusterCpu(Session session, String cluster) {
    int show() {
        String answer = session.api().get(ApiClient.path("clusters", cluster, "cpu"));
        return session.show(answer, Api.ClusterCpu::new, this::print);
    }

    int raise(boolean allowLower, boolean allVms) {
        String answer = session.api()
                .post(
                        ApiClient.path("clusters", cluster, "actions", "raise-cpu"),
                        new Api.RaiseClusterCpuRequest()
                                .allowLower(allowLower)
                                .allVms(allVms)
                                .json());
        return session.show(answer, Api.ClusterCpu::new, cpu -> {
            if (!cpu.baselines().isEmpty()) {
                paragraph(session.words().of("cpu.raised", cluster));
            }
            print(cpu);
        });
    }

    private void print(Api.ClusterCpu cpu) {
        Words words = session.words();
        Table baselines = session.table("cpuVendor", "cpuModel", ">cpuFeatures", "cpuPinned", "cpuGains");
        for (Api.CpuBaseline baseline : cpu.baselines()) {
            baselines.row(
                    Cell.of(baseline.vendor()),
                    Cell.of(baseline.model()),
                    Cell.of(String.valueOf(baseline.features().size())),
                    View.yesNo(session, baseline.pinned()),
                    View.value(String.join(" ", baseline.gains())));
        }
        baselines.print(session.terminal(), words.of(cpu.architecture().equals("aarch64") ? "cpu.arm" : "cpu.none"));
        Table hosts = session.table("host", "cpuVendor", "qemu", "libvirt", ">cpuFeatures", "cpuLacks");
        for (Api.HostCpu host : NameOrder.byName(cpu.hosts(), one -> one.host().name())) {
            hosts.row(
                    Cell.of(host.host().name()),
                    View.value(host.vendor()),
                    View.value(host.qemuVersion()),
                    View.value(host.libvirtVersion()),
                    Cell.of(String.valueOf(host.features().size())),
                    View.value(String.join(" ", host.lacks())));
        }
        if (!hosts.isEmpty()) {
            session.terminal().line("");
            hosts.print(session.terminal(), "");
        }
        List<String> notes = new ArrayList<>();
        for (Api.CpuRestart guest : cpu.restarts()) {
            notes.add(words.of(
                    guest.tied() ? "cpu.tied" : "cpu.restart",
                    guest.vm().name(),
                    guest.host().name(),
                    words.text(guest.reason())));
        }
        if (!cpu.restartsForQemu10().isEmpty()) {
            notes.add(words.of("cpu.beforeQemu10", names(cpu.restartsForQemu10())));
        }
        if (!cpu.untoldHosts().isEmpty()) {
            notes.add(words.of("cpu.untold", names(cpu.untoldHosts())));
        }
        if (cpu.vmsWithOwnModel() > 0 && !cpu.baselines().isEmpty()) {
            notes.add(words.of("cpu.ownModels", String.valueOf(cpu.vmsWithOwnModel()), cluster));
        }
        if (!notes.isEmpty()) {
            session.terminal().line("");
            notes.forEach(session.terminal()::line);
        }
    }

    private void paragraph(String text) {
        session.terminal().line(text);
        session.terminal().line("");
    }

    private static String names(List<Api.Reference> things) {
        return things.stream().map(Api.Reference::name).collect(Collectors.joining(", "));
    }
}
