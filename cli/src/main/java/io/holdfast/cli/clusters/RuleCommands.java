package io.holdfast.cli.clusters;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.command.ClusterChoice;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ReplaceOption;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast rule …}. */
@Command(
        name = "rule",
        description = "Placement rules and start dependencies; what cannot hold is refused when written")
public final class RuleCommands implements Runnable {

    private final Holdfast root;

    public RuleCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("rule.whatToDo");
    }

    @Command(name = "list", description = "All rules of a cluster")
    int list(@Mixin ClusterChoice cluster) {
        Session session = root.session();
        return session.show(
                session.api().get(ApiClient.path("clusters", cluster.name(), "rules")),
                Api.ListRulesAnswer::new,
                answer -> {
                    Table table = session.table("name", "kind", "strict", "vms", "hosts");
                    for (Api.Rule rule : NameOrder.byName(answer.items(), Api.Rule::name)) {
                        row(session, table, rule);
                    }
                    table.print(session.terminal(), session.words().of("none.rules"));
                });
    }

    @Command(name = "show", description = "One rule")
    int show(@Parameters(paramLabel = "NAME") String name, @Mixin ClusterChoice cluster) {
        Session session = root.session();
        return session.show(session.api().get(path(cluster, name)), Api.Rule::new, rule -> {
            Table table = session.table("name", "kind", "strict", "vms", "hosts");
            row(session, table, rule);
            table.print(session.terminal(), "");
        });
    }

    @Command(name = "apart", aliases = "anti-affinity", description = "Anti-affinity: VMs run on different hosts")
    int apart(
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(index = "1..*", arity = "2..*", paramLabel = "VM") List<String> vms,
            @Option(names = "--soft", description = "Given up before a VM stays down") boolean soft,
            @Option(names = "--by-site", description = "At different sites of a stretched cluster") boolean bySite,
            @Mixin ClusterChoice cluster,
            @Mixin ReplaceOption replace) {
        return put(replace, cluster, name, withVms("apart", soft, vms).bySite(Given.flag(bySite)));
    }

    @Command(name = "together", aliases = "affinity", description = "Affinity: VMs run on one host")
    int together(
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(index = "1..*", arity = "2..*", paramLabel = "VM") List<String> vms,
            @Option(names = "--soft", description = "Given up before a VM stays down") boolean soft,
            @Mixin ClusterChoice cluster,
            @Mixin ReplaceOption replace) {
        return put(replace, cluster, name, withVms("together", soft, vms));
    }

    @Command(
            name = "hosts",
            description = "VMs run on these hosts only; with --soft elsewhere too, when none of them can take a VM",
            footer = {"", "Example: rule hosts licence db1 db2 --on host1=10 --on host2"})
    int hosts(
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "VM") List<String> vms,
            @Option(
                            names = "--on",
                            required = true,
                            split = ",",
                            paramLabel = "HOST[=PRIORITY]",
                            description = "May be repeated; the highest priority that can take a VM is preferred (0)")
                    List<String> hosts,
            @Option(names = "--soft", description = "Given up before a VM stays down") boolean soft,
            @Mixin ClusterChoice cluster,
            @Mixin ReplaceOption replace) {
        List<Api.RuleChange.HostsItem> entries = new ArrayList<>();
        for (String host : hosts) {
            int equals = host.indexOf('=');
            entries.add(new Api.RuleChange.HostsItem()
                    .host(equals < 0 ? host : host.substring(0, equals))
                    .priority(equals < 0 ? null : priority("HOST", host, host.substring(equals + 1))));
        }
        return put(replace, cluster, name, withVms("vm-host", soft, vms).hosts(Given.list(entries)));
    }

    @Command(
            name = "sites",
            description = "VMs run at these sites only; with --soft elsewhere too, when their site is lost",
            footer = {"", "Example: rule sites home db1 app1 --on north --soft"})
    int sites(
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "VM") List<String> vms,
            @Option(
                            names = "--on",
                            required = true,
                            split = ",",
                            paramLabel = "SITE[=PRIORITY]",
                            description = "May be repeated; the highest priority that can take a VM is preferred (0)")
                    List<String> sites,
            @Option(names = "--soft", description = "Given up before a VM stays down") boolean soft,
            @Mixin ClusterChoice cluster,
            @Mixin ReplaceOption replace) {
        List<Api.SitePriority> entries = new ArrayList<>();
        for (String site : sites) {
            String[] parts = site.split("=", 2);
            entries.add(new Api.SitePriority()
                    .site(parts[0])
                    .priority(parts.length == 1 ? null : priority("SITE", site, parts[1])));
        }
        return put(replace, cluster, name, withVms("vm-host", soft, vms).sites(entries));
    }

    @Command(name = "depends", description = "A VM starts only after others are ready")
    int depends(
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(index = "1", paramLabel = "VM") String vm,
            @Option(names = "--on", required = true, paramLabel = "VM", description = "May be repeated")
                    List<String> on,
            @Mixin ClusterChoice cluster,
            @Mixin ReplaceOption replace) {
        return put(
                replace,
                cluster,
                name,
                new Api.RuleChange().kind("depends-on").vm(vm).dependsOn(on));
    }

    @Command(name = "remove", description = "Removes a rule")
    int remove(@Parameters(paramLabel = "NAME") String name, @Mixin ClusterChoice cluster) {
        Session session = root.session();
        session.api().delete(path(cluster, name));
        return session.removed("rule.removed", name);
    }

    private int put(ReplaceOption replace, ClusterChoice cluster, String name, Api.RuleChange body) {
        Session session = root.session();
        return session.done(replace.put(session, path(cluster, name), body.json()), "rule.stored", name);
    }

    private static String path(ClusterChoice cluster, String name) {
        return ApiClient.path("clusters", cluster.name(), "rules", name);
    }

    private static Api.RuleChange withVms(String kind, boolean soft, List<String> vms) {
        return new Api.RuleChange().kind(kind).strict(!soft).vms(vms);
    }

    private int priority(String what, String whole, String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException noNumber) {
            throw root.wrong("rule.priorityForm", whole, what);
        }
    }

    private static void row(Session session, Table table, Api.Rule rule) {
        boolean depends = rule.kind().equals("depends-on");
        String vms = depends ? rule.vm().name() + " → " + names(rule.dependsOn()) : names(rule.vms());
        String hosts = rule.hosts().stream()
                .map(entry -> entry.host().name() + "=" + String.valueOf(entry.priority()))
                .collect(Collectors.joining(" "));
        if (rule.bySite()) {
            hosts = session.words().of("rule.bySite");
        } else if (!rule.sites().isEmpty()) {
            hosts = session.words()
                    .of(
                            "rule.atSites",
                            rule.sites().stream()
                                    .map(entry -> entry.site() + "="
                                            + entry.priority().orElse(0))
                                    .collect(Collectors.joining(" ")));
        }
        table.row(
                View.value(rule.name()),
                View.code(session, rule.kind()),
                depends ? Cell.of(View.NOTHING) : View.yesNo(session, rule.strict()),
                Cell.of(vms),
                Cell.of(hosts.isEmpty() ? View.NOTHING : hosts));
    }

    private static String names(List<Api.Reference> references) {
        return references.stream().map(reference -> reference.name()).collect(Collectors.joining(" "));
    }
}
