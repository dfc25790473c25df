package io.holdfast.lab.setups;

import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.walk.Site;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The set-up {@code ceph} as the site of a walk. The second datastore is another pool. The servers' shared folder would
 * be unlike any customer's: it lies on a local file system, so its guests are neither parked nor given a grace.
 */
record SoakSite(ReferenceCluster cluster) implements Site {
    /** Each server has it as {@code /mnt/backup}. */
    private static final Path FOLDER = LabPaths.INSIDE.root().resolve("backup");

    private static final String LINK_FOLDER = "mkdir -p " + LabPaths.INSIDE.root() + "; ln -sfn /mnt/backup " + FOLDER;
    private static final String ADD_POOL = """
            ceph osd pool create more
            rbd pool init more
            export HOLDFAST_CEPH_KEY=$(ceph auth get-or-create-key client.more osd 'profile rbd pool=more' \\
              mon "profile rbd, allow r, allow command 'osd blocklist'")
            holdfast datastore add more --ceph 10.77.2.11,10.77.2.12,10.77.2.13/more --ceph-username more
            """;
    private static final String LIST_QEMUS = """
            set +e
            for name in $(grep -ls ^qemu-system /proc/[0-9]*/comm); do tr '\\0' ' ' <${name%comm}cmdline; echo; done 2>/dev/null
            """;

    String equip() {
        for (String address : List.of(OPEN, GUARDED)) {
            Shell.run("ip", "addr", "replace", address + "/14", "dev", Network.BUSINESS.bridge());
        }
        cluster.first().type(ADD_POOL);
        client().put(
                        "/backup-repositories/" + REPOSITORY,
                        Map.of("location", "/mnt/backup/repository", "password", "a long passphrase"));
        cluster.awaitWell();
        return "added";
    }

    @Override
    public Storage storage() {
        return Storage.CEPH_ONLY;
    }

    @Override
    public String network() {
        return "vmbr0";
    }

    @Override
    public List<String> datastores() {
        return List.of(cluster.setup().datastore(), "more");
    }

    @Override
    public List<String> otherVolumes() {
        return cluster.hypervisors().stream().map(SetupGuests::vm).toList();
    }

    @Override
    public ManagerClient client() {
        return cluster.client();
    }

    @Override
    public URI sockets() {
        return URI.create("wss://" + ReferenceCluster.VIRTUAL_IP + ":7480");
    }

    @Override
    public void type(String command) {
        cluster.server(cluster.leader())
                .type(LINK_FOLDER + "\ntimeout " + patienceMillis() / 1000 + " holdfast " + command);
    }

    @Override
    public List<String> hosts() {
        return cluster.hypervisors().stream().map(DebianServer::name).toList();
    }

    @Override
    public List<String> qemus(String host) {
        return cluster.server(host)
                .type(LIST_QEMUS)
                .lines()
                .filter(line -> line.contains(" -name guest="))
                .toList();
    }

    @Override
    public void powerCut(String host) {
        throw new LabException("the soak plays its own faults");
    }

    @Override
    public void powerOn(String host) {
        // Ceph is well only with all of them.
        cluster.servers().forEach(DebianServer::restorePower);
        cluster.awaitWell();
    }

    @Override
    public Mistakes mistakes() {
        throw new LabException("an operator's slips need the hosts of 'lab walk'");
    }

    @Override
    public void addSwitch() {
        throw new LabException("a distributed switch needs the hosts of 'lab walk'");
    }

    @Override
    public void play(String tasks) {
        throw new LabException("playbooks need the hosts of 'lab walk'");
    }

    @Override
    public Path folder() {
        return FOLDER;
    }

    @Override
    public long patienceMillis() {
        return 180_000;
    }
}
