package io.holdfast.cli.imports;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.ClusterChoice;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code holdfast import vsphere}. */
@Command(
        name = "vsphere",
        description = "Takes over the HA settings and DRS rules of a vSphere cluster; shows them first, and asks",
        footer = {
            "",
            VsphereOptions.PASSWORD_HINT,
            "Example: import vsphere --vcenter vc.example.com --user reader@vsphere.local --map esx1.example.com=host1"
        })
final class VsphereImport implements Callable<Integer> {
    @ParentCommand
    @Nullable
    ImportCommand parent;

    @Mixin
    VsphereOptions login = new VsphereOptions();

    @Option(names = "--from", paramLabel = "CLUSTER", description = "The cluster in vSphere, where it has several")
    String from = "";

    @Mixin
    ClusterChoice cluster = new ClusterChoice();

    @Option(
            names = "--map",
            paramLabel = "THERE=HERE",
            description = "A VM or host with another name here; may be repeated")
    Map<String, String> renamed = new LinkedHashMap<>();

    @Option(names = "--yes", description = "Apply it without asking")
    boolean yes;

    private Holdfast root() {
        return Objects.requireNonNull(parent).root();
    }

    @Override
    public Integer call() throws IOException {
        Session session = root().session();
        List<Line> lines = plan(session);
        long writes = lines.stream().filter(line -> line.write() != null).count();
        if (!session.json()) {
            Table table = session.table("name", "vsphere", "holdfast");
            lines.forEach(line -> table.row(
                    Cell.of(line.subject()),
                    Cell.of(line.vsphere()),
                    line.write() == null ? new Cell(line.holdfast(), Style.WARNING) : Cell.of(line.holdfast())));
            table.print(session.terminal(), "");
        }
        boolean apply =
                yes || (writes > 0 && Consent.given(session, session.words().of("vsphere.ask", writes)));
        Map<Line, String> refused = apply ? apply(session, lines) : Map.of();
        ObjectNode answer = Json.object().put("applied", apply);
        ArrayNode items = answer.putArray("items");
        for (Line line : lines) {
            items.addObject()
                    .put("name", line.subject())
                    .put("vsphere", line.vsphere())
                    .put("holdfast", line.holdfast())
                    .put("leftOut", line.write() == null)
                    .put("refused", refused.get(line));
        }
        session.done(
                answer.toString(),
                apply ? "vsphere.applied" : "vsphere.unchanged",
                writes - refused.size(),
                lines.size() - writes,
                refused.size());
        return refused.isEmpty() ? ExitCode.OK : ExitCode.NOT_WELL;
    }

    /** One setting side by side. Without a write it is left out. */
    private record Line(String subject, String vsphere, String holdfast, Api.VsphereSetting.@Nullable Request write) {}

    private List<Line> plan(Session session) throws IOException {
        List<Api.PreviewVsphereRulesRequest.NamesItem> names = new ArrayList<>();
        renamed.forEach((there, here) -> names.add(
                new Api.PreviewVsphereRulesRequest.NamesItem().there(there).here(here)));
        Api.PreviewVsphereRulesRequest body = new Api.PreviewVsphereRulesRequest()
                .cluster(cluster.name())
                .from(from)
                .names(Given.list(names));
        List<Line> lines = new ArrayList<>();
        for (Api.VsphereSetting item : Json.parse(
                        login.post(root(), session, "/vsphere/rules/preview", body), Api.PreviewVsphereRulesAnswer::new)
                .items()) {
            lines.add(
                    new Line(item.name(), item.vsphere(), item.holdfast(), item.hasRequest() ? item.request() : null));
        }
        return lines;
    }

    /** Gives what the manager refused, with its reasons. One rule that can't hold here keeps no other out. */
    private static Map<Line, String> apply(Session session, List<Line> lines) {
        Map<Line, String> refused = new HashMap<>();
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(session.words().of("vsphere.applying"));
            for (Line line : lines) {
                step.detail(line.subject());
                try {
                    send(session.api(), line.write());
                } catch (ApiException failure) {
                    if (failure.exitCode() != ExitCode.REFUSED) {
                        throw failure;
                    }
                    refused.put(line, failure.problem().detail());
                    progress.line(session.words()
                            .of(
                                    "vsphere.refused",
                                    line.subject(),
                                    failure.problem().detail()));
                }
            }
            step.done();
        }
        return refused;
    }

    private static void send(ApiClient api, Api.VsphereSetting.@Nullable Request write) {
        if (write != null && write.onlyNew()) {
            api.putNew(write.path(), write.body());
        } else if (write != null && write.method().equals("PUT")) {
            api.put(write.path(), write.body());
        } else if (write != null) {
            api.patch(write.path(), write.body());
        }
    }
}
