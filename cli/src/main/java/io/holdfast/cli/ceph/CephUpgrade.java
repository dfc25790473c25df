package io.holdfast.cli.ceph;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Environment;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.RootShell;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Restarts the daemons of a Ceph that Holdfast has built, when their packages have changed. It can be repeated. */
public final class CephUpgrade {
    /** Ceph's order for an upgrade. */
    private static final List<String> KINDS = List.of("mon", "mgr", "osd");

    private final Session session;
    private final CephCluster ceph;

    private CephUpgrade(Session session, CephCluster ceph) {
        this.session = session;
        this.ceph = ceph;
    }

    /** One for each datastore that Holdfast has built. */
    public static List<CephUpgrade> all(Session session, Environment environment) throws IOException {
        List<CephUpgrade> all = new ArrayList<>();
        for (Api.Datastore listed :
                session.api().read("/datastores", Api.ListDatastoresAnswer::new).items()) {
            if (listed.hasCeph() && listed.ceph().pool().equals("holdfast")) {
                CephPlan plan = new CephPlan(session);
                CephCluster ceph = new CephCluster(session, environment, plan, listed.name());
                // A new leader has not asked Ceph yet.
                Api.Datastore datastore = Waiting.atMost(Duration.ofMinutes(1))
                        .until(() -> read(session, listed.name()), Api.Datastore::hasCephStatus);
                if (!datastore.hasCephStatus()) {
                    throw new IOException(session.words().of("ceph.notWhole", listed.name()));
                }
                ceph.lookAtMembers(datastore);
                if (!plan.refused()) {
                    all.add(new CephUpgrade(session, ceph));
                }
            }
        }
        return all;
    }

    private static Api.Datastore read(Session session, String name) {
        return session.api().read(ApiClient.path("datastores", name), Api.Datastore::new);
    }

    /** Empty: this Ceph has none. */
    public Optional<RootShell> witness() throws IOException {
        return CephWitness.shell(ceph);
    }

    /** @throws IOException Ceph does not have all its monitors and disks, or a host is in maintenance mode */
    public void awaitSpareWitness(Progress.Step step) throws IOException {
        if (!new CephRestart(CephWitness.look(witness().orElseThrow()), "mon", CephWitness.NAME)
                .awaitSpare(session, ceph, step)) {
            throw new IOException(session.words().of("ceph.notWhole", ceph.name()));
        }
    }

    /** What is due with the packages that are installed now. */
    public List<String> preview() throws IOException {
        return due().stream().map(this::title).toList();
    }

    /**
     * False: Ceph is not well, and a line says why.
     *
     * @param finish after a major upgrade, forbid the former release. That can't be undone
     */
    public boolean run(Progress progress, boolean finish) throws IOException {
        for (CephRestart restart : due()) {
            Progress.Step step = progress.begin(title(restart));
            try {
                if (!restart.awaitSpare(session, ceph, step)) {
                    step.failed(session.words().of("ceph.notWhole", ceph.name()));
                    return false;
                }
                restart.call("restart");
                step.done();
            } catch (IOException | RuntimeException failure) {
                step.failed(session.words().of("ceph.again"));
                throw failure;
            }
        }
        finish(progress, finish);
        return true;
    }

    private String title(CephRestart restart) {
        return session.words().of("ceph.step.restart", restart.host().name(), "ceph-" + restart.kind());
    }

    private List<CephRestart> due() throws IOException {
        List<CephRestart> due = new ArrayList<>();
        List<CephHost> machines = new ArrayList<>(ceph.hosts().values());
        if (witness().orElse(null) instanceof RootShell shell) {
            machines.add(CephWitness.look(shell));
        }
        for (CephHost host : machines) {
            host.call("daemons").forEach((kind, names) -> {
                if (KINDS.contains(kind) && !names.isEmpty()) {
                    due.add(new CephRestart(host, kind, names));
                }
            });
        }
        due.sort(Comparator.comparing(restart -> KINDS.indexOf(restart.kind())));
        return due;
    }

    /** Ceph lists the versions of running daemons only, and its own claim that all are upgraded comes too early. */
    private void finish(Progress progress, boolean wanted) throws IOException {
        Set<String> releases = new TreeSet<>();
        Json.parse(ceph.seed().ask("versions", "versions"))
                .path("overall")
                .fieldNames()
                .forEachRemaining(version -> releases.add(version.replaceFirst(".*?\\) (\\S+).*", "$1")));
        JsonNode map = ceph.osdMap();
        String names = String.join(", ", releases);
        if (names.equals(Json.string(map, "require_osd_release"))) {
            return;
        }
        if (releases.size() != 1 || !CephRestart.allUp(map)) {
            progress.line(session.words().of("ceph.mixed", ceph.name(), names));
        } else if (wanted) {
            ceph.seed().call("require_release", names);
            progress.line(session.words().of("ceph.finished", ceph.name(), names));
        } else {
            progress.line(session.words().of("ceph.unfinished", ceph.name(), names));
        }
    }
}
