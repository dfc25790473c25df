package io.holdfast.cli.services;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.ClusterChoice;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Elapsed;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast service …}. */
@Command(name = "service", description = "VMs that serve together, their probe, and their recovery time (RTO)")
public final class ServiceCommands implements Runnable {

    private final Holdfast root;

    public ServiceCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("service.whatToDo");
    }

    /** The options of a probe. */
    static final class ProbeOptions {
        @Option(names = "--tcp", paramLabel = "PORT", description = "Probe: this port takes a connection")
        @Nullable
        Integer tcp;

        @Option(names = "--http", paramLabel = "[PORT]/PATH", description = "Probe: a GET has a status of 200 to 399")
        @Nullable
        String http;

        @Option(names = "--https", paramLabel = "[PORT]/PATH", description = "The same over TLS, with any certificate")
        @Nullable
        String https;

        @Option(
                names = "--run",
                paramLabel = "PROGRAM",
                description = "Probe: the guest agent runs this, and it ends with 0")
        @Nullable
        String program;

        @Option(
                names = "--argument",
                paramLabel = "WORD",
                description = "For --run; may be repeated. Write --argument=-q")
        List<String> arguments = new ArrayList<>();

        @Option(names = "--from", paramLabel = "host|manager", description = "Who connects (the VM's host)")
        @Nullable
        String from;

        @Option(names = "--timeout", paramLabel = "SECONDS", description = "Of one probe (2)")
        @Nullable
        Integer timeout;
    }

    @Command(name = "list", description = "All services of a cluster")
    int list(@Mixin ClusterChoice cluster) {
        Session session = root.session();
        return session.show(
                session.api().get(ApiClient.path("clusters", cluster.name(), "services")),
                Api.ListServicesAnswer::new,
                answer -> {
                    Table table = session.table("name", "state", "vms", "probe", ">recoveryTime", ">predicted");
                    for (Api.Service service : NameOrder.byName(answer.items(), Api.Service::name)) {
                        table.row(
                                View.value(service.name()),
                                state(session, service.state()),
                                Cell.of(service.vms().stream()
                                        .map(each -> each.vm().name())
                                        .collect(Collectors.joining(" "))),
                                Cell.of(probe(service.probe())),
                                View.value(time(service.recoveryMillis())),
                                predicted(session, service));
                    }
                    table.print(session.terminal(), session.words().of("service.none"));
                });
    }

    @Command(name = "show", description = "One service, and what each of its VMs answers")
    int show(@Parameters(paramLabel = "NAME") String name, @Mixin ClusterChoice cluster) {
        Session session = root.session();
        return session.show(session.api().get(path(cluster, name)), Api.Service::new, service -> {
            session.details()
                    .add("name", service.name())
                    .add("state", state(session, service.state()))
                    .add("since", View.instant(service.since()))
                    .add("probe", probe(service.probe()))
                    .add("needs", session.words().of("service.needs." + service.needs()))
                    .add("recoveryTime", time(service.recoveryMillis()))
                    .add("predicted", session.words().text(service.prediction().text()))
                    .add("resetAfter", time(service.resetAfterMillis()))
                    .print();
            session.terminal().line("");
            Table table = session.table("vm", "address", "state", ">slowestStart", "what");
            for (Api.Service.VmsItem vm : service.vms()) {
                table.row(
                        View.value(vm.vm().name()),
                        View.value(vm.address()),
                        state(session, vm.state()),
                        View.value(time(vm.bootMillis().orElse(0))),
                        View.value(session.words().text(vm.why())));
            }
            table.print(session.terminal(), "");
        });
    }

    @Command(
            name = "set",
            description = "Adds a service, or replaces it as a whole",
            footer = {"", "Example: service set shop web1 web2=10.0.5.12 --http 8080/health --any --recovery 60"})
    int set(
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "VM[=ADDRESS]",
                            description = "Without an address, the guest agent tells one")
                    List<String> vms,
            @Mixin ProbeOptions probe,
            @Option(names = "--any", description = "It answers while one of its VMs does, instead of all") boolean any,
            @Option(
                            names = "--recovery",
                            paramLabel = "SECONDS",
                            defaultValue = "0",
                            description = "It is to answer this soon after the loss of any host or rack")
                    int recovery,
            @Option(
                            names = "--reset-after",
                            paramLabel = "SECONDS",
                            defaultValue = "0",
                            description = "Resets a guest that has answered, and then fails for so long")
                    int reset,
            @Mixin ClusterChoice cluster) {
        Api.ServiceChange body = new Api.ServiceChange()
                .vms(vms.stream().map(ServiceCommands::member).toList())
                .probe(probe(probe))
                .needs(any ? "any" : "all")
                .recoveryMillis(1000L * recovery)
                .resetAfterMillis(1000L * reset);
        Session session = root.session();
        return session.done(session.api().put(path(cluster, name), body.json()), "service.stored", name);
    }

    @Command(name = "remove", description = "Removes a service; its VMs stay")
    int remove(@Parameters(paramLabel = "NAME") String name, @Mixin ClusterChoice cluster) {
        Session session = root.session();
        session.api().delete(path(cluster, name));
        return session.removed("service.removed", name);
    }

    private static String path(ClusterChoice cluster, String name) {
        return ApiClient.path("clusters", cluster.name(), "services", name);
    }

    private static Api.ServiceChange.VmsItem member(String word) {
        String[] parts = word.split("=", 2);
        return new Api.ServiceChange.VmsItem().vm(parts[0]).address(parts.length == 2 ? parts[1] : null);
    }

    private Api.Probe probe(ProbeOptions options) {
        if (Stream.of(options.tcp, options.http, options.https, options.program)
                        .filter(Objects::nonNull)
                        .count()
                != 1) {
            throw root.wrong("service.oneProbe");
        }
        if (options.program == null && !options.arguments.isEmpty()) {
            throw root.wrong("service.argumentAlone");
        }
        Api.Probe probe = new Api.Probe()
                .from(options.from)
                .timeoutMillis(options.timeout == null ? null : 1000L * options.timeout);
        if (options.program != null) {
            return probe.kind("command")
                    .command(Stream.concat(Stream.of(options.program), options.arguments.stream())
                            .toList());
        }
        if (options.tcp != null) {
            return probe.kind("tcp").port(options.tcp);
        }
        String place = options.http != null ? options.http : String.valueOf(options.https);
        Matcher parts = Pattern.compile(":?(\\d{1,5})?(/.*)?").matcher(place);
        if (!parts.matches()) {
            throw root.wrong("service.placeForm", place);
        }
        return probe.kind(options.http != null ? "http" : "https")
                .port(parts.group(1) == null ? null : Integer.valueOf(parts.group(1)))
                .path(parts.group(2));
    }

    private static String probe(Api.Probe probe) {
        return probe.kind().equals("command")
                ? String.join(" ", probe.command())
                : probe.kind() + " " + View.text(probe.port()) + probe.path();
    }

    private static Cell state(Session session, String state) {
        Style style = switch (state) {
            case "up", "answers" -> Style.GOOD;
            case "down" -> Style.BAD;
            case "off" -> Style.PLAIN;
            default -> Style.WARNING;
        };
        return new Cell(session.words().of("service." + state), style);
    }

    private static Cell predicted(Session session, Api.Service service) {
        Cell mark = View.code(session, service.prediction().state());
        return service.predictedMillis().isPresent()
                ? new Cell(Elapsed.text(service.predictedMillis().getAsLong()), mark.style())
                : mark;
    }

    private static String time(long millis) {
        return millis == 0 ? "" : Elapsed.text(millis);
    }

    /** A line for each service that a failover or a drill has taken down. */
    public static void print(Session session, List<Api.ServiceOutage> outages) {
        for (Api.ServiceOutage outage : outages) {
            boolean late = outage.late();
            String line = outage.downMillis().isEmpty()
                    ? session.words().of("service.stillDown", outage.name())
                    : session.words()
                            .of(
                                    late ? "service.wasLate" : "service.wasDown",
                                    outage.name(),
                                    Elapsed.text(outage.downMillis().getAsLong()));
            session.terminal()
                    .line(session.terminal()
                            .paint(late || outage.downMillis().isEmpty() ? Style.WARNING : Style.GOOD, line));
        }
    }
}
