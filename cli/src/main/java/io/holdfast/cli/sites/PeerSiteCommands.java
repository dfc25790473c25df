package io.holdfast.cli.sites;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Problem;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Table;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast peer-site …}. */
@Command(name = "peer-site", description = "Other installations of Holdfast, to which VMs are replicated")
public final class PeerSiteCommands implements Runnable {
    private static final String ADDRESS = "Of its console, such as https://10.2.0.10:7480";

    private final Holdfast root;

    public PeerSiteCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("peerSite.whatToDo");
    }

    @Command(name = "list", description = "All peer sites, and whether they answer")
    int list() {
        Session session = root.session();
        return session.show(session.api().get("/peer-sites"), Api.ListPeerSitesAnswer::new, answer -> {
            Table table = session.table(
                    "name", "address", "state", "version", "cluster", "subnet", "bandwidth", "witness", "problem");
            for (Api.PeerSite site : answer.items()) {
                table.row(
                        View.value(site.name()),
                        View.value(site.address()),
                        View.code(session, site.state()),
                        View.value(site.version()),
                        View.value(site.cluster()),
                        View.value(site.subnet()),
                        View.value(site.bytesPerSecond() == 0 ? "" : Bytes.text(site.bytesPerSecond()) + "/s"),
                        View.value(site.witness().address()),
                        View.value((session.words().text(site.problem()) + " "
                                        + session.words().text(site.witness().problem()))
                                .strip()));
            }
            table.print(session.terminal(), session.words().of("none.peerSites"));
        });
    }

    /** What is left out stays. */
    static final class Settings {
        @Option(names = "--code", paramLabel = "CODE", description = "What peer-site add has printed at the other site")
        @Nullable
        String code;

        @Option(
                names = "--bandwidth",
                paramLabel = "SIZE",
                description = "Per second, for all that this site sends there, such as 10MiB; 0: no limit")
        @Nullable
        String bandwidth;

        @Option(
                names = "--subnet",
                paramLabel = "CIDR",
                description = "In which the hosts here receive, such as 10.9.0.0/24; \"\": the management network")
        @Nullable
        String subnet;

        @Option(
                names = "--cluster",
                paramLabel = "NAME",
                description = "Takes the replicas here. Default: the only one")
        @Nullable
        String cluster;

        Api.PeerSiteChange change(Holdfast root) {
            if (code != null && code.isBlank()) {
                throw root.wrong("peerSite.emptyCode");
            }
            return new Api.PeerSiteChange()
                    .code(code == null ? null : code.strip())
                    .subnet(subnet)
                    .cluster(cluster)
                    .bytesPerSecond(bandwidth == null ? null : root.size("--bandwidth", bandwidth, Bytes::ofRate));
        }
    }

    @Command(
            name = "add",
            description = "Pairs two sites: the first prints a code, and the second takes it",
            footer = {
                "",
                "At the first site:  peer-site add west https://10.2.0.10:7480",
                "At the second site: peer-site add east https://10.1.0.10:7480 --code CODE"
            })
    int add(
            @Parameters(paramLabel = "NAME", description = "What this site calls the other one") String name,
            @Parameters(paramLabel = "ADDRESS", description = ADDRESS) String address,
            @Mixin Settings settings) {
        Api.PeerSiteChange change = settings.change(root).address(address);
        Session session = root.session();
        // A third site under a taken name would cut the second one off.
        if (find(session, name)
                .filter(site -> !site.state().equals(Api.PeerSite.STATE_PAIRING))
                .isPresent()) {
            throw ApiException.refused(
                    new Problem(409, session.words().of("peerSite.exists", name), "", "", "", "exists"));
        }
        return put(session, name, change);
    }

    @Command(name = "set", description = "Changes a peer site; what is left out stays")
    int set(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--address", paramLabel = "ADDRESS", description = ADDRESS) @Nullable String address,
            @Option(
                            names = "--new-code",
                            description =
                                    "Pair anew, with new keys. Replication waits until the other site has the code")
                    boolean newCode,
            @Mixin Settings settings) {
        Api.PeerSiteChange change = settings.change(root).address(address);
        if (newCode) {
            if (settings.code != null) {
                throw root.wrong("peerSite.oneCode");
            }
            change.newCode(true);
        }
        if (change.json().isEmpty()) {
            throw root.wrong("peerSite.whatToChange");
        }
        Session session = root.session();
        if (find(session, name).isEmpty()) {
            throw ApiException.refused(
                    new Problem(404, session.words().of("peerSite.unknown", name), "", "", "", "not-found"));
        }
        return put(session, name, change);
    }

    @Command(
            name = "witness",
            description = "Names the witness at a third site; type it at both sites",
            footer = {"", "Example: peer-site witness west 10.3.0.10 --code CODE"})
    int witness(
            @Parameters(paramLabel = "NAME", description = "Of the peer site") String name,
            @Parameters(paramLabel = "ADDRESS", arity = "0..1", description = "Of the witness: HOST or HOST:PORT")
                    @Nullable
                    String address,
            @Option(names = "--code", paramLabel = "CODE", description = "Of the witness; not needed for a new address")
                    @Nullable
                    String code,
            @Option(names = "--remove", description = "Forget the witness") boolean remove) {
        if (remove ? address != null || code != null : address == null) {
            throw root.wrong("peerSite.witnessOptions");
        }
        Session session = root.session();
        String path = ApiClient.path("peer-sites", name, "witness");
        if (remove) {
            session.api().delete(path);
            return session.removed("peerSite.witnessRemoved", name);
        }
        Api.SiteWitnessChange body =
                new Api.SiteWitnessChange().address(address).code(code);
        return session.done(session.api().put(path, body.json()), "peerSite.witnessSet", name);
    }

    @Command(name = "remove", description = "Forgets a peer site that no recovery plan names")
    int remove(@Parameters(paramLabel = "NAME") String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("peer-sites", name));
        return session.removed("peerSite.removed", name);
    }

    private static Optional<Api.PeerSite> find(Session session, String name) {
        return session.api().read("/peer-sites", Api.ListPeerSitesAnswer::new).items().stream()
                .filter(site -> site.name().equals(name))
                .findFirst();
    }

    private static int put(Session session, String name, Api.PeerSiteChange change) {
        return session.show(
                session.api().put(ApiClient.path("peer-sites", name), change.json()), Api.PeerSite::new, site -> {
                    if (site.code().isEmpty()) {
                        session.terminal().line(session.words().of("peerSite.stored", name));
                    } else {
                        session.terminal()
                                .line(session.words()
                                        .of(change.newCode() ? "peerSite.newCode" : "peerSite.code", name));
                        String verb = change.newCode() ? "set NAME" : "add NAME ADDRESS";
                        session.terminal().line("  holdfast peer-site " + verb + " --code " + site.code());
                    }
                });
    }
}
