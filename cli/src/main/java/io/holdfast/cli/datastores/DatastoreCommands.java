package io.holdfast.cli.datastores;

import io.holdfast.api.Api;
import io.holdfast.cli.ceph.CephCreate;
import io.holdfast.cli.ceph.CephExpand;
import io.holdfast.cli.ceph.CephKeys;
import io.holdfast.cli.ceph.CephReplace;
import io.holdfast.cli.ceph.CephShrink;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ListFormat;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Elapsed;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast datastore …}. */
@Command(
        name = "datastore",
        description = "Shared storage and how each host reaches it",
        subcommands = DatastoreEvacuation.class)
public final class DatastoreCommands implements Runnable {

    final Holdfast root;

    public DatastoreCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("datastore.whatToDo");
    }

    @Command(name = "list", description = "All datastores")
    int list(
            @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "") String cluster,
            @Mixin ListFormat format) {
        Session session = format.session(root);
        return session.show(
                session.api().get(ApiClient.query("/datastores", Map.of("cluster", cluster))),
                Api.ListDatastoresAnswer::new,
                answer -> {
                    Table table = session.table("name", "cluster", "location", ">size", ">free", "hosts", ">promised");
                    for (Api.Datastore datastore : NameOrder.byName(answer.items(), Api.Datastore::name)) {
                        table.row(
                                View.value(datastore.name()),
                                View.value(datastore.cluster().name()),
                                Cell.of(location(datastore)),
                                datastore.hasSpace()
                                        ? View.size(datastore.space().capacityBytes())
                                        : View.value(""),
                                datastore.hasSpace()
                                        ? View.size(datastore.space().freeBytes())
                                        : View.value(""),
                                reach(session, datastore.hosts()),
                                View.size(datastore.space().promisedBytes()));
                    }
                    format.print(session, table, "none.datastores");
                });
    }

    @Command(name = "show", description = "One datastore, with the state of each host's path to it")
    int show(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        Session session = root.session();
        return session.show(
                session.api().get(ApiClient.path("datastores", name)),
                Api.Datastore::new,
                datastore -> print(session, datastore));
    }

    @Command(name = "add", description = "Adds a datastore after proving that every connected host shares it")
    int add(@Parameters(paramLabel = "NAME") String name, @Mixin DatastorePlace place) {
        Api.NewDatastore body = place.body(root, name, true);
        Session session = root.session();
        String added = session.api().post("/datastores", body.json());
        if (body.hasSan()
                && !awaitLease(session, Json.parse(added, Api.Datastore::new).id())) {
            session.done(added, "datastore.noLease", name);
            return ExitCode.NOT_WELL;
        }
        return session.done(added, "datastore.added", name);
    }

    @Command(
            name = "import",
            description = {
                "Takes over a datastore of a lost cluster, with its volumes and VMs",
                "Without a location, takes what the cluster still lacks from a datastore that it has."
            })
    int takeOver(
            @Parameters(paramLabel = "NAME") String name,
            @Mixin DatastorePlace place,
            @Option(
                            names = "--former-hosts-off",
                            required = true,
                            description = "You confirm that every former host is off, or has joined anew")
                    boolean formerHostsOff,
            @Option(names = "--start", description = "Start the VMs that ran") boolean start) {
        Api.ImportDatastoreRequest body = new Api.ImportDatastoreRequest(
                        place.body(root, name, false).json())
                .formerHostsOff(formerHostsOff)
                .start(start);
        return DatastoreImport.run(root.session(), name, body);
    }

    /** Only a host with a lease makes volumes on a SAN, so the next command of a script would be refused before. */
    private static boolean awaitLease(Session session, String id) {
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(session.words().of("datastore.leasing"));
            boolean leased = Waiting.atMost(Duration.ofMinutes(1))
                    .reaches(() ->
                            session.api().read(ApiClient.path("datastores", id), Api.Datastore::new).hosts().stream()
                                    .anyMatch(host -> List.of("ok", "degraded").contains(host.state())));
            if (leased) {
                step.done();
            } else {
                step.failed("");
            }
            return leased;
        }
    }

    @Command(
            name = "create",
            description = "Builds a Ceph datastore from empty disks of three or more hosts",
            footer = CephCreate.FOOTER)
    int create(@Mixin CephCreate asked) throws IOException {
        return asked.run(root);
    }

    @Command(
            name = "expand",
            description = "Adds disks or hosts to a Ceph datastore that Holdfast has built",
            footer = CephCreate.FOOTER)
    int expand(@Mixin CephExpand asked) throws IOException {
        return asked.run(root);
    }

    @Command(name = "replace", description = "Replaces a dead disk of a Ceph datastore", footer = CephCreate.FOOTER)
    int replace(@Mixin CephReplace asked) throws IOException {
        return asked.run(root);
    }

    @Command(
            name = "shrink",
            description = "Takes a disk or a host out of a Ceph datastore, after its data has moved",
            footer = CephCreate.FOOTER)
    int shrink(@Mixin CephShrink asked) throws IOException {
        return asked.run(root);
    }

    @Command(
            name = "rotate-keys",
            description = "Changes all keys of a Ceph datastore while its VMs run; each of them migrates once",
            footer = CephCreate.FOOTER)
    int rotateKeys(@Mixin CephKeys asked) throws IOException {
        return asked.run(root);
    }

    @Command(
            name = "set",
            description = "Changes the address, the login, the NFS version, or the wait for writes in flight")
    int set(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Mixin DatastoreAddress address,
            @Option(names = "--chap-username", paramLabel = "NAME", description = DatastorePlace.CHAP_HELP) @Nullable
                    String chapUser,
            @Option(names = "--no-chap", description = "The target asks for no login any more") boolean noChap,
            @Option(
                            names = "--ceph-monitors",
                            paramLabel = "MONITORS",
                            description = "Addresses of Ceph's monitors, with commas")
                    @Nullable
                    String monitors,
            @Option(names = "--ceph-username", paramLabel = "NAME", description = DatastorePlace.CEPH_HELP) @Nullable
                    String cephUser,
            @Option(
                            names = "--nfs-version",
                            paramLabel = "3|4.0|4.1|4.2",
                            description = "A host takes it when it next mounts the export")
                    @Nullable
                    String nfsVersion,
            @Option(
                            names = "--in-flight-millis",
                            paramLabel = "N",
                            description = "How long the storage may hold a dead host's writes, 0 to 600000")
                    @Nullable
                    Integer inFlight) {
        Api.DatastoreChange body = new Api.DatastoreChange();
        if (noChap && chapUser != null) {
            throw root.wrong("datastore.chapOrNot");
        }
        if (noChap) {
            body.chap(null);
        } else if (chapUser != null) {
            body.chap(DatastorePlace.chap(root, chapUser));
        }
        if (monitors != null || cephUser != null) {
            body.ceph(DatastorePlace.cephAccess(root, monitors, cephUser));
        }
        if (nfsVersion != null) {
            body.nfs(new Api.DatastoreChange.Nfs().version(nfsVersion));
        }
        boolean moves = address.addTo(root, body, nfsVersion);
        body.inFlightMillis(inFlight);
        if (body.json().isEmpty()) {
            throw root.wrong("datastore.whatToChange");
        }
        Session session = root.session();
        String answer = session.api().patch(ApiClient.path("datastores", name), body.json());
        if (moves) {
            List<String> ran = Json.parse(answer, Api.Datastore::new).copiedWhileRunning();
            return session.done(
                    answer, ran.isEmpty() ? "datastore.moved" : "datastore.movedEarly", name, String.join(", ", ran));
        }
        return session.done(
                answer,
                noChap || chapUser != null || cephUser != null ? "datastore.loginChanged" : "datastore.changed",
                name);
    }

    @Command(name = "remove", description = "Removes a datastore on which no VM has a disk; its contents stay")
    int remove(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("datastores", name));
        return session.removed("datastore.removed", name);
    }

    @Command(
            name = "forget",
            description = {
                "Forgets a datastore that is lost for good, with its volumes and VMs",
                "Nothing on any storage is deleted. Without --confirm it only says what would go."
            })
    int forget(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Option(names = "--confirm", paramLabel = "NAME", description = "The name, once more") @Nullable
                    String confirm) {
        Session session = root.session();
        String answer = session.api()
                .post(
                        ApiClient.path("datastores", name) + "/actions/forget",
                        new Api.ForgetDatastoreRequest().confirm(confirm).json());
        Api.ForgottenDatastore gone = Json.parse(answer, Api.ForgottenDatastore::new);
        return session.done(
                answer,
                "datastore.forgotten",
                name,
                gone.vms().size(),
                gone.volumes().size());
    }

    private static void print(Session session, Api.Datastore datastore) {
        Api.Datastore.San san = datastore.san();
        OptionalLong promised = datastore.space().promisedBytes();
        session.details()
                .add("name", datastore.name())
                .add("id", datastore.id())
                .add("cluster", datastore.cluster().name())
                .add("location", location(datastore))
                .add("size", datastore.hasSpace() ? Bytes.text(datastore.space().capacityBytes()) : "")
                .add("free", datastore.hasSpace() ? Bytes.text(datastore.space().freeBytes()) : "")
                .add("promised", promised.isPresent() ? Bytes.text(promised.getAsLong()) : "")
                .add("mountedAt", datastore.hasNfs() ? datastore.sharedPath().path() : "")
                .add("thinDisks", san.hasThin() ? session.words().of(san.thin() ? "yes" : "no") : "")
                .add(
                        "leaseLun",
                        datastore.hasIscsi() ? String.valueOf(datastore.iscsi().leaseLun()) : "")
                .add("chapUsername", datastore.iscsi().chapUsername())
                .add("cephUsername", datastore.ceph().username())
                .add("leaseProfile", datastore.leaseProfile())
                .add(
                        "survivesMillis",
                        datastore.survivesAnyPause()
                                ? session.words().code("any-length")
                                : View.text(datastore.survivesMillis()))
                .add("restartWaitMillis", View.text(datastore.restartWaitMillis()))
                .print();
        session.terminal().line("");
        Table table = session.table("host", "state", ">leaseWriteMillis");
        for (Api.Datastore.HostsItem host : datastore.hosts()) {
            table.row(
                    View.value(host.host().name()),
                    View.code(session, host.state()),
                    View.value(host.lastWriteMillis()));
        }
        table.print(session.terminal(), session.words().of("none.hosts"));
        if (datastore.hasSan()) {
            printPaths(session, datastore.hosts());
            printLockOut(session, datastore.hosts());
        }
        if (datastore.hosts().stream().anyMatch(Api.Datastore.HostsItem::hasMount)) {
            printMounts(session, datastore.hosts());
        }
        if (datastore.hasCephStatus()) {
            printCeph(session, datastore.cephStatus());
        }
    }

    private static void printMounts(Session session, List<Api.Datastore.HostsItem> hosts) {
        session.terminal().line("");
        Table table = session.table("host", "nfsVersion", "mount", ">locksKept");
        for (Api.Datastore.HostsItem host : hosts) {
            Api.Datastore.HostsItem.Mount mount = host.mount();
            if (mount.exists()) {
                boolean safe = mount.flaw().equals(Api.Datastore.HostsItem.Mount.FLAW_NONE);
                table.row(
                        View.value(host.host().name()),
                        View.value(mount.version()),
                        safe
                                ? new Cell(session.words().of("datastore.mountSafe"), Style.GOOD)
                                : new Cell(
                                        session.words()
                                                .of(
                                                        "datastore.mountUnsafe",
                                                        session.words().code(mount.flaw())),
                                        Style.BAD),
                        View.value(mount.lockMillis() == 0 ? "" : Elapsed.text(mount.lockMillis())));
            }
        }
        table.print(session.terminal(), "");
    }

    private static void printPaths(Session session, List<Api.Datastore.HostsItem> hosts) {
        session.terminal().line("");
        Table table = session.table("host", "lunPath", "state");
        for (Api.Datastore.HostsItem host : hosts) {
            for (Api.Datastore.HostsItem.PathsItem path : host.paths()) {
                table.row(
                        View.value(host.host().name()),
                        Cell.of(path.from() + " -> " + path.to()),
                        upOrDown(session, path.up()));
            }
        }
        table.print(session.terminal(), session.words().of("none.hosts"));
    }

    private static void printLockOut(Session session, List<Api.Datastore.HostsItem> hosts) {
        List<String> ready = hosts.stream()
                .filter(host -> host.canBeLockedOut())
                .map(host -> host.host().name())
                .toList();
        session.terminal().line("");
        session.terminal()
                .line(
                        ready.isEmpty()
                                ? session.words().of("datastore.noLockOut")
                                : session.words().of("datastore.lockOut", String.join(", ", ready)));
    }

    private static Cell upOrDown(Session session, boolean up) {
        return up
                ? new Cell(session.words().of("datastore.osdUp"), Style.GOOD)
                : new Cell(session.words().of("datastore.osdDown"), Style.BAD);
    }

    private static void printCeph(Session session, Api.CephStatus status) {
        session.terminal().line("");
        session.details()
                .add("cephHealth", View.code(session, status.health()))
                .add("cephReasons", String.join("; ", status.reasons()))
                .add("replicas", String.valueOf(status.replicas()))
                .add("cephWitness", status.hasWitness() ? session.words().code(status.witness()) : "")
                .add("replicasMissing", (int) Math.ceil(100 * status.degradedShare()) + " %")
                .add("recoveryRate", View.size(status.recoveryBytesPerSecond()))
                .print();
        session.terminal().line("");
        Table table = session.table(
                "host", ">osd", "state", "diskHealth", ">diskUsed", ">size", "disk", "diskSerial", "version");
        for (Api.CephStatus.OsdsItem osd : status.osds()) {
            table.row(
                    View.value(osd.host()),
                    View.value(osd.id()),
                    upOrDown(session, osd.up()),
                    new Cell(
                            osd.hasHealth() ? session.words().of("datastore.disk." + osd.health()) : "",
                            osd.health().startsWith("fail") ? Style.BAD : Style.PLAIN),
                    View.value(
                            osd.hasUsedBytes()
                                    ? 100
                                                    * osd.usedBytes().orElseThrow()
                                                    / osd.sizeBytes().orElseThrow() + " %"
                                    : ""),
                    View.size(osd.sizeBytes()),
                    View.value(osd.device()),
                    View.value(osd.serial()),
                    View.value(osd.version()));
        }
        table.print(session.terminal(), session.words().of("none.hosts"));
    }

    private static String location(Api.Datastore datastore) {
        if (datastore.hasCeph()) {
            return "ceph " + String.join(",", datastore.ceph().monitors()) + "/"
                    + datastore.ceph().pool();
        }
        if (datastore.hasSan()) {
            return "san " + datastore.san().wwid();
        }
        if (datastore.hasNfs()) {
            String server = datastore.nfs().server();
            return "nfs " + (server.contains(":") ? "[" + server + "]" : server) + ":"
                    + datastore.nfs().export();
        }
        Api.Datastore.Iscsi iscsi = datastore.iscsi();
        return iscsi.exists()
                ? "iscsi " + iscsi.portal() + "/" + iscsi.target()
                : (datastore.local() ? "local " : "") + datastore.sharedPath().path();
    }

    private static Cell reach(Session session, List<Api.Datastore.HostsItem> hosts) {
        int reached = 0;
        for (Api.Datastore.HostsItem host : hosts) {
            reached += host.state().equals("ok") ? 1 : 0;
        }
        Style style = reached == hosts.size() ? Style.GOOD : Style.BAD;
        return new Cell(session.words().of("datastore.reach", reached, hosts.size()), style);
    }
}
