package io.holdfast.lab.setups;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.ControlServer;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.client.RootKey;
import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.installation.FormerRelease;
import io.holdfast.lab.installation.Installation;
import io.holdfast.lab.installation.InstallationMedia;
import io.holdfast.lab.installation.InstalledCeph;
import io.holdfast.lab.installation.InstalledSan;
import io.holdfast.lab.installation.LoopDisks;
import io.holdfast.lab.installation.ManualPage;
import io.holdfast.lab.installation.Typist;
import io.holdfast.lab.kernels.LioArray;
import io.holdfast.lab.kernels.NfsServer;
import io.holdfast.lab.machines.Fabric;
import io.holdfast.lab.managers.ManagerNode;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Parallel;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A {@link Setup} on three clean Debian 13 servers with Redfish BMCs. It is built by typing the manual's commands. The
 * first two servers are the management pair, and the third has the arbiter. On {@code two} that is the witness,
 * {@code server4}.
 */
public final class ReferenceCluster {
    /** As on the page about the pair. */
    static final String VIRTUAL_IP = "10.77.1.10";

    public static final long LIMIT_MILLIS = 300_000;

    public static final String OPEN_VSWITCH = ".tools/lab/open-vswitch.tar";

    private static final Path SMALL_PAGE = Path.of("docs/guides/small-clusters.md");
    private static final int WITNESS = 4;

    /** As on the page about SANs. */
    private static final int ARRAY_ADDRESS = 2;

    private static final long ARRAY_BYTES = 4L << 30;

    /**
     * What Debian's installer and the guides add to Holdfast's dependencies, and the kernel of {@link DebianServer}.
     */
    private static final List<String> PACKAGES = Stream.concat(
                    InstalledCeph.PACKAGES.stream(),
                    Stream.of(
                            "apparmor",
                            "lvm2",
                            "multipath-tools",
                            "open-iscsi",
                            "nfs-common",
                            "user-mode-linux",
                            "kmod",
                            "iputils-ping",
                            "restic",
                            "fuse3"))
            .toList();

    private final Setup setup;
    private final Variant variant;
    private final LabPaths paths = LabPaths.INSIDE;
    private final Programs programs = Programs.here();
    private final Fabric fabric = new Fabric();
    private final List<DebianServer> servers;

    /** Of the set-up {@code two}, those that have joined. */
    private final List<DebianServer> joined = new CopyOnWriteArrayList<>();

    private final LoopDisks disks = new LoopDisks();
    private final Typist typist = new Typist();
    private Optional<NfsServer> nfs = Optional.empty();
    private ManagerClient client = new ManagerClient(VIRTUAL_IP, true);

    /** What a story changes about the servers. */
    interface Variant {
        /** They begin without Holdfast's dependencies. */
        default boolean minimal() {
            return false;
        }

        /** In place of Debian 13. Only on {@code ceph}. */
        default boolean debian12() {
            return false;
        }

        /** The set-up {@code two} begins as one server with a local folder, and has a third one in store. */
        default boolean grows() {
            return false;
        }

        default NfsExport export() {
            return NfsExport.V3;
        }

        /** On {@code nfs}, the first server only manages, and the other two are the hypervisors. */
        default boolean managerApart() {
            return false;
        }

        /** The servers get the packages and the manual of the release in {@link FormerRelease#FOLDER}. */
        default boolean formerRelease() {
            return false;
        }

        default void addDisks(LoopDisks disks, DebianServer server) {
            disks.add(server, "sdb");
        }

        /** Before Holdfast is installed. */
        default void prepare(DebianServer server) {}
    }

    ReferenceCluster(Setup setup) {
        this(setup, new Variant() {});
    }

    ReferenceCluster(Setup setup, Variant variant) {
        this.variant = variant;
        this.setup = setup;
        servers = IntStream.rangeClosed(1, WITNESS)
                .filter(number ->
                        number < 3 || (number == WITNESS ? setup == Setup.TWO : setup != Setup.TWO || variant.grows()))
                .mapToObj(this::newServer)
                .toList();
    }

    /** Makes the packages and the clean system. The lab itself has no network for that. */
    public static void prepare(Setup setup) {
        prepare(setup, new Variant() {});
    }

    static void prepare(Setup setup, Variant variant) {
        Programs programs = Programs.here();
        try (Progress progress = new Progress(Terminal.standard())) {
            Cluster.step(progress, "Holdfast's packages, and " + debian(variant), _ -> {
                Parallel.run(
                        List.of(() -> InstallationMedia.makePackages(programs), () -> makeDebian(programs, variant)));
                if (setup == Setup.SAN) {
                    LioArray.fetchPackages(programs);
                } else if (setup == Setup.NFS) {
                    NfsServer.fetchPackages(programs);
                    Shell.patiently(List.of(
                            "bash",
                            programs.home() + "/lab/src/main/resources/io/holdfast/lab/host/tcp-diag.sh",
                            base(programs).toString()));
                }
                return "made";
            });
        }
    }

    /** Makes the usual clean system, unless it is there already. */
    public static void makeDebian(Programs programs) {
        InstallationMedia.makeDebian(programs, "trixie", base(programs), PACKAGES);
    }

    private static void makeDebian(Programs programs, Variant variant) {
        if (variant.debian12()) {
            InstallationMedia.makeDebian(programs, "bookworm", List.of(InstalledCeph.PAGE));
        } else {
            makeDebian(programs);
        }
    }

    private static String debian(Variant variant) {
        return variant.debian12() ? "Debian 12" : "Debian 13";
    }

    /** Packs its files into {@link #OPEN_VSWITCH}. */
    public static void fetchOpenVswitch() {
        Programs programs = Programs.here();
        Shell.patiently(List.of(
                "bash",
                programs.home()
                        .resolve("lab/src/main/resources/io/holdfast/lab/walk/open-vswitch.sh")
                        .toString(),
                base(programs).toString(),
                programs.home().resolve(OPEN_VSWITCH).toString()));
    }

    public static Path base(Programs programs) {
        return programs.home().resolve(".tools/lab/debian/trixie-setups");
    }

    static Path base(Programs programs, Variant variant) {
        return variant.debian12()
                ? Installation.base(programs, "bookworm", List.of(InstalledCeph.PAGE))
                : base(programs);
    }

    /** With a clean Debian, and without power. */
    DebianServer newServer(int number) {
        Path base = base(programs, variant);
        return new DebianServer(
                number, (variant.minimal() ? "" : base.resolve("ready") + ":") + base.resolve("clean"), paths, fabric);
    }

    /**
     * Returns when the cluster has its datastore, and no VM. The VM of a storage server ends with the calling thread.
     */
    void build(Terminal terminal) {
        terminal.line("The set-up " + setup.word() + " differs from real servers in this:");
        setup.differences().forEach(line -> terminal.line("  " + line));
        try (Progress progress = new Progress(terminal)) {
            Cluster.step(progress, servers.size() + " servers with " + debian(variant), _ -> boot());
            if (setup == Setup.TWO) {
                buildSmall(progress);
                return;
            }
            if (variant.managerApart()) {
                buildApart(progress);
                return;
            }
            blocks(Path.of(Installation.PAGE)).stream()
                    .filter(block -> block.text().contains("install.sh"))
                    .forEach(block -> install(progress, block));
            if (!variant.formerRelease()) {
                Cluster.step(progress, "BMCs", _ -> bmcKinds());
            }
            if (setup == Setup.CEPH) {
                // Before the pair, which would take half of the two cores from it.
                blocks(InstalledCeph.PAGE).forEach(block -> type(progress, block));
            }
            blocks(Installation.PAIR_PAGE).forEach(block -> type(progress, block));
            takeRootKey();
            awaitPair();
            if (setup.needsOwnKernel()) {
                Cluster.step(progress, "a kernel for each hypervisor", _ -> addKernels());
            }
            if (setup == Setup.NFS) {
                addNfs(progress);
            } else if (setup == Setup.SAN) {
                addSan(progress);
            }
            Cluster.step(progress, "pair, hosts and storage", _ -> {
                awaitWell();
                return "all are well";
            });
        }
    }

    private void buildApart(Progress progress) {
        blocks(Path.of(Installation.PAGE)).stream()
                .filter(block -> block.text().contains("install.sh"))
                .forEach(block -> type(progress, block));
        client = new ManagerClient(first().address(), true);
        takeRootKey();
        first().type("systemctl stop holdfast-agent.path holdfast-agent; holdfast host remove server1");
        Cluster.step(progress, "a kernel for each hypervisor", _ -> addKernels());
        addNfs(progress);
    }

    private void buildSmall(Progress progress) {
        Cluster.step(progress, "server1# install.sh setup", _ -> {
            join(first());
            client = new ManagerClient(first().address(), true);
            takeRootKey();
            return "done";
        });
        if (variant.grows()) {
            Cluster.step(progress, "a local folder", _ -> typeSmall("local"));
            return;
        }
        Cluster.step(progress, "server2# install.sh join", _ -> join(server("server2")));
        Cluster.step(progress, "the pair and its witness", _ -> pairWithWitness());
        Cluster.step(progress, "Ceph on two hosts", _ -> {
            typeSmall("two");
            awaitWell();
            return "all are well";
        });
    }

    /** Types that server's block of the installation page, with a new code. */
    String join(DebianServer server) {
        if (joined.size() > 1) {
            typist.type(
                    new ManualPage.Block(Optional.empty(), List.of(first().name()), Optional.empty(), "holdfast setup"),
                    name -> server(name)::type);
        }
        blocks(Path.of(Installation.PAGE)).stream()
                .filter(block ->
                        block.text().contains("install.sh") && block.machines().contains(server.name()))
                .forEach(block -> typist.type(block, name -> server(name)::type));
        joined.add(server);
        return "done";
    }

    String pairWithWitness() {
        typeSmall("pair");
        client = new ManagerClient(VIRTUAL_IP, true);
        takeRootKey();
        awaitPair();
        return "three votes";
    }

    /** Types the blocks with this name of the page about small clusters. */
    String typeSmall(String name) {
        ManualPage.variant(manual(SMALL_PAGE), name)
                .forEach(block -> typist.type(block, machine -> server(machine)::type));
        return "done";
    }

    private String boot() {
        DebianServer.equipLab(programs.home()
                .resolve(variant.formerRelease() ? FormerRelease.FOLDER : "target")
                .resolve("packages"));
        fabric.build();
        new ControlServer(paths, new SetupControl(this)::obey).start(ReferenceCluster::connect);
        if (setup == Setup.NFS) {
            nfs = Optional.of(new NfsServer(programs, fabric, "64G"));
        } else if (setup == Setup.CEPH) {
            servers.forEach(server -> variant.addDisks(disks, server));
        } else if (setup == Setup.TWO) {
            servers.stream().filter(server -> server != witness()).forEach(server -> disks.add(server, "sdb"));
            servers.subList(0, 2).forEach(server -> disks.add(server, "sdc"));
        }
        Parallel.run(servers.stream()
                .<Runnable>map(server -> () -> {
                    server.showConsoles();
                    server.bmc().startBoth();
                    server.powerOn();
                    server.awaitBoot();
                    variant.prepare(server);
                })
                .toList());
        return "systemd runs on each";
    }

    private static SocketChannel connect() throws IOException {
        return SocketChannel.open(new InetSocketAddress(VIRTUAL_IP, ManagerNode.REST_PORT));
    }

    private void install(Progress progress, ManualPage.Block block) {
        if (hypervisors().contains(server(block.machines().getFirst()))) {
            type(progress, block);
            return;
        }
        first().type("holdfast cluster add arbiter");
        String apart = block.text().strip() + " --cluster arbiter";
        type(progress, new ManualPage.Block(block.replaced(), block.machines(), block.until(), apart));
    }

    private String bmcKinds() {
        String hosts = first().type("holdfast host list --json");
        LabException.require(
                hosts.split("\"kind\":\"redfish\"", -1).length == servers.size() + 1,
                "setup has not chosen Redfish for each BMC: " + hosts);
        return "setup has chosen Redfish";
    }

    private void takeRootKey() {
        String key = first().type("cat /var/lib/holdfast-manager/root.key").strip();
        client = client.withKey(key);
        RootKey.publish(paths.root(), key);
    }

    private String addKernels() {
        client.patch("/clusters/" + Cluster.CLUSTER, Map.of("startTimeoutMillis", Setup.SLOW_START_MILLIS));
        if (setup == Setup.NFS) {
            hypervisors().forEach(server -> server.bring(base(programs).resolve("tcp_diag.ko")));
        }
        Parallel.run(hypervisors().stream()
                .<Runnable>map(server -> server::addUserModeKernel)
                .toList());
        await(
                () -> client.hosts().stream()
                        .allMatch(host -> host.agent().state().equals("connected")
                                && host.agent().libvirtConnected()),
                "the agents do not connect");
        return "Linux "
                + hypervisors()
                        .getFirst()
                        .typeOnHypervisor("aa-enabled --quiet; uname -r")
                        .strip() + ", with AppArmor";
    }

    private void addNfs(Progress progress) {
        Cluster.step(progress, "NFS server", _ -> nfs.orElseThrow().start());
        type(
                progress,
                variant.export()
                        .serve(
                                nfs.orElseThrow(),
                                ManualPage.variant(manual(Path.of(Installation.PAGE)), "nfs")
                                        .getFirst()));
    }

    private void addSan(Progress progress) {
        Cluster.step(progress, "array", _ -> {
            new LioArray(programs, fabric, ARRAY_ADDRESS, paths.san().resolve("array.img"), ARRAY_BYTES).start();
            return "one LUN behind two portals";
        });
        ManualPage.read(
                        manual(InstalledSan.PAGE),
                        page -> page.replace(InstalledSan.WWID_ON_PAGE, LioArray.WWID)
                                .replace("```sh server2 server3", "```sh server1 server2"))
                .forEach(block -> type(progress, block));
        first().type("holdfast vm delete db1");
    }

    private List<ManualPage.Block> blocks(Path page) {
        return ManualPage.read(manual(page));
    }

    /** That page of the release which the servers get. */
    private Path manual(Path page) {
        return programs.home()
                .resolve(variant.formerRelease() ? FormerRelease.FOLDER : "")
                .resolve(page);
    }

    private void type(Progress progress, ManualPage.Block block) {
        // The command line is much faster outside of User-Mode Linux. All other commands are about the hypervisor.
        boolean commandLine = block.text().startsWith("holdfast ");
        Cluster.step(
                progress,
                block.title(),
                _ -> typist.type(block, name -> commandLine ? server(name)::type : server(name)::typeOnHypervisor));
    }

    /** Waits until the cluster would survive the loss of any server. */
    void awaitWell() {
        await(
                () -> hypervisors().stream().allMatch(server -> Cluster.well(client.host(server.name()))),
                "not every host is well and holds its lease");
        await(this::storageWell, "the storage has not all its replicas or paths");
        awaitPair();
        (setup == Setup.TWO ? joined : servers)
                .forEach(server -> client.post("/hosts/" + server.name() + "/actions/lift-hold", Map.of()));
    }

    private void awaitPair() {
        await(
                () -> client.get("/management").findValuesAsText("members").equals(List.of("3", "3")),
                "the pair has not three votes");
        client.awaitStandby();
    }

    private boolean storageWell() {
        return switch (setup) {
            case NFS -> true;
            case CEPH, TWO ->
                first().type("timeout 20 ceph mon stat").contains("quorum 0,1,2 ")
                        && InstalledCeph.hasAllReplicas(first())
                        && !first().type("timeout 20 ceph osd blocklist ls").contains(":0/0 ");
            case SAN -> {
                String shown = client.get("/datastores/" + setup.datastore()).toString();
                yield shown.split("\"up\":true", -1).length == 2 * hypervisors().size() + 1
                        && shown.split("\"canBeLockedOut\":true", -1).length
                                == hypervisors().size() + 1;
            }
        };
    }

    /** Either node may lead after a fault. Ceph's first monitor takes the lead back by itself. */
    void makeLead(DebianServer node) {
        awaitPair();
        if (!leader().equals(node.name())) {
            node.type("holdfast ha switch-over");
            await(() -> leader().equals(node.name()), node.name() + " does not lead");
            awaitPair();
        }
    }

    long storageWaitMillis() {
        return client.get("/clusters/default").findPath("storageWaitMillis").asLong();
    }

    String leader() {
        return client.get("/management").path("leader").asText();
    }

    /** A question that fails counts as "not yet", because no manager may be leading. */
    void await(BooleanSupplier holds, String late) {
        Waiting.until(
                () -> {
                    try {
                        return holds.getAsBoolean();
                    } catch (LabException notYet) {
                        return false;
                    }
                },
                1_000,
                LIMIT_MILLIS,
                () -> late + ":\n" + servers.get(1).answer("""
                        set +e
                        holdfast ha status; holdfast host list; holdfast vm list; holdfast alarm list; true
                        """));
    }

    /** Its disks are gone when the lab ends. */
    void keepLogs() {
        servers.forEach(DebianServer::keepJournal);
    }

    /** Also by the name that its BMC and the lab's faults use, such as {@code host1}. */
    DebianServer server(String name) {
        return servers.stream()
                .filter(server -> server.name().equals(name.replace("host", "server")))
                .findFirst()
                .orElseThrow(() -> new LabException("there is no '" + name + "'; choose "
                        + servers.stream().map(DebianServer::name).collect(Collectors.joining(", "))));
    }

    Setup setup() {
        return setup;
    }

    List<DebianServer> servers() {
        return servers;
    }

    /** The servers that have the datastore, and run guests. */
    List<DebianServer> hypervisors() {
        if (variant.managerApart()) {
            return servers.subList(1, 3);
        }
        return setup == Setup.TWO ? joined : setup.needsOwnKernel() ? servers.subList(0, 2) : servers;
    }

    /** Of the set-up {@code two}. */
    DebianServer witness() {
        return server("server" + WITNESS);
    }

    DebianServer first() {
        return servers.getFirst();
    }

    Fabric fabric() {
        return fabric;
    }

    /** Asks the virtual IP. */
    ManagerClient client() {
        return client;
    }
}
