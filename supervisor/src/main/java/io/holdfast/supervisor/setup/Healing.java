package io.holdfast.supervisor.setup;

import io.holdfast.protocol.join.JoinCode;
import io.holdfast.protocol.text.SavedText;
import io.holdfast.supervisor.loop.StatusDocument;
import io.holdfast.supervisor.node.Addresses;
import io.holdfast.supervisor.node.NodePlan;
import io.holdfast.supervisor.node.PeerTls;
import io.holdfast.supervisor.node.Programs;
import io.holdfast.supervisor.node.ServiceControl;
import io.holdfast.supervisor.node.SupervisorSettings;
import io.holdfast.supervisor.node.VirtualAddress;
import io.holdfast.supervisor.setup.SetupProblem.Refusal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps by which a spare takes the place of a lost node, or becomes one more. The manager that leads decides which
 * step is due, and runs each as a command on its own node. Each may be repeated. The last line of output is JSON for
 * that manager.
 */
final class Healing {

    private static final Duration SUPERVISOR_WITHIN = Duration.ofSeconds(60);
    private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(30);
    private static final int PRIORITIES = 50;
    private static final Duration SYNC_LIMIT = Duration.ofSeconds(60);
    /** This node and the spare; a person may have ended the arbiter. */
    private static final int LEAST_MEMBERS = 2;

    private final NodeSettings node;
    private final NodeOperations own;
    private final NodeOperations other;
    private final String name;
    private final String address;
    private final List<String> nodes;

    /** For a pair. */
    Healing(NodeSettings node, NodeOperations own, NodeOperations other, String name, String address) {
        this(node, own, other, name, address, List.of());
    }

    /**
     * @param name of the other machine as a node
     * @param nodes addresses of all nodes afterwards; empty: this one and the other machine
     */
    Healing(
            NodeSettings node,
            NodeOperations own,
            NodeOperations other,
            String name,
            String address,
            List<String> nodes) {
        this.nodes = List.copyOf(nodes);
        this.node = node;
        this.own = own;
        this.other = other;
        this.name = name;
        this.address = address;
    }

    /**
     * For the machine that a request names: {@code address}, and for a spare {@code name} and {@code code}. Where more
     * than two nodes take part, {@code nodes} has the addresses of all that are nodes afterwards.
     */
    static Healing of(NodeSettings node, Map<String, String> request) throws IOException {
        String address = Addresses.checked("the address", request.getOrDefault("address", ""));
        String code = request.getOrDefault("code", "");
        NodeOperations other = code.isEmpty()
                ? formerNode(node, address)
                : RemoteNode.joining(address, JoinCode.parse(code, JoinServer.COMMAND));
        List<String> nodes = Stream.of(request.getOrDefault("nodes", "").split(",", -1))
                .filter(each -> !each.isEmpty())
                .map(each -> Addresses.checked("a node's address", each))
                .toList();
        return new Healing(node, new LocalNode(node), other, request.getOrDefault("name", ""), address, nodes);
    }

    private static NodeOperations formerNode(NodeSettings node, String address) throws IOException {
        SupervisorSettings settings = SupervisorSettings.read(node.supervisorConfiguration());
        PeerTls tls = PeerTls.of(settings.tls());
        RemoteNode former = RemoteNode.paired(address, tls.context());
        return (task, arguments) -> {
            SetupMain.openParting(
                    new InetSocketAddress(address, settings.peers().getFirst().getPort()), tls, former);
            return former.perform(task, arguments);
        };
    }

    /** Tells the spare's name, and what speaks against it. Changes nothing. */
    int check() throws IOException, InterruptedException {
        NodePlan plan = new Configuration(node).plan();
        String called = "";
        List<Refusal> refusals;
        try {
            Asked asked = Asked.of(other, plan.vip().address());
            called = asked.facts().name();
            // The arbiter may run there today, and elsewhere when the spare is needed.
            Map<String, String> facts = new HashMap<>(asked.facts().toMap());
            facts.computeIfPresent("busy-ports", (key, ports) -> ports.replace("" + NodePlan.GROUP_PORT, ""));
            refusals = SetupCheck.ofSpare(plan, FactFinder.version(), NodeFacts.of(facts), asked.skew());
        } catch (IOException e) {
            refusals = List.of(Refusal.of(SetupProblem.SPARE_SILENT, address, String.valueOf(e.getMessage())));
        }
        System.out.println("{\"name\":" + StatusDocument.text(called) + ",\"check\":"
                + SetupProgress.preview(List.of(), refusals) + "}");
        return 0;
    }

    /**
     * Gives the spare keys, configuration and a full copy on its disk. It starts no manager, and changes nothing here.
     */
    int copy() throws IOException, InterruptedException {
        NodeFiles.discardKeys(node);
        NodePlan plan = new Configuration(node).plan();
        // A manager that died may have begun here before.
        other.perform(Task.GIVE_UP, Map.of());
        Asked asked = Asked.of(other, plan.vip().address());
        List<Refusal> refusals = SetupCheck.ofSpare(plan, FactFinder.version(), asked.facts(), asked.skew());
        if (!refusals.isEmpty()) {
            throw new IOException(refusals.stream().map(Refusal::english).collect(Collectors.joining(" ")));
        }
        NodePlan theirs = new NodePlan(
                name,
                address,
                after(plan).stream().filter(each -> !each.equals(address)).toList(),
                arbiter(plan),
                plan.gateway(),
                VirtualAddress.parse(plan.vip().cidr(), asked.facts().networkInterface()),
                priority(plan),
                plan.routerId(),
                plan.cluster(),
                plan.sizes(),
                plan.timing());
        try (NodeFiles files = new NodeFiles(node)) {
            files.makeKeys(List.of(name + "=" + address));
            other.perform(Task.INSTALL, files.ofNewcomer(theirs, after(plan), files.ownSecrets()));
        }
        Enable.takeCopy(other, LEAST_MEMBERS, tries -> System.out.println("the copy begins anew, " + tries));
        return done();
    }

    /** Addresses of all nodes afterwards, this one first. */
    private List<String> after(NodePlan plan) throws IOException {
        if (nodes.isEmpty() && plan.peers().size() == 1) {
            return List.of(plan.address(), address);
        }
        if (nodes.size() < 2 || !nodes.contains(plan.address())) {
            throw new IOException("the nodes would be " + nodes + "; they must be this one and at least one more");
        }
        return Stream.concat(Stream.of(plan.address()), nodes.stream())
                .distinct()
                .toList();
    }

    /** Of many nodes the others' priorities are not known here. Between equal ones VRRP decides by the address. */
    private int priority(NodePlan plan) {
        if (nodes.size() > 2) {
            int last = Integer.parseInt(address.substring(address.lastIndexOf('.') + 1));
            return Enable.SECOND_PRIORITY - 1 - last % PRIORITIES;
        }
        return plan.priority() == Enable.FIRST_PRIORITY ? Enable.SECOND_PRIORITY : Enable.FIRST_PRIORITY;
    }

    /**
     * The configuration names the arbiter's first place, which must be no node of a pair. If it is one, the arbiter has
     * moved on, and the supervisor asks its manager where it is. Then a former node's address only fills the entry.
     */
    private String arbiter(NodePlan plan) throws IOException {
        List<String> after = after(plan);
        return Stream.concat(Stream.of(plan.arbiterAddress()), plan.peers().stream())
                .filter(each -> !after.contains(each))
                .findFirst()
                .orElse(plan.arbiterAddress());
    }

    /**
     * Makes the spare this node's peer, and only then lets it start. In the other order this node and the former ones
     * could recover from a power cut together, while the spare leads with the arbiter's vote.
     */
    int switchOver() throws IOException, InterruptedException {
        follow();
        if (!nodes.isEmpty()) {
            requireSameGroup();
        }
        other.perform(Task.TAKE_OVER, Map.of());
        return done();
    }

    /**
     * The former nodes may have recovered together since the copy, while the spare's database kept a majority with the
     * arbiter. Nobody writes there, so it would never get as far as this node's.
     */
    private void requireSameGroup() throws IOException, InterruptedException {
        Map<String, String> here = own.perform(Task.DATABASE_STATE, Map.of());
        if (!isPrimary(here)) {
            throw new IOException("this node's database does not serve; " + name + " is not started");
        }
        Enable.await("the database of " + name + " follows this node's", CATCH_UP_LIMIT, () -> {
            Map<String, String> there = other.perform(Task.DATABASE_STATE, Map.of());
            return !isPrimary(there) || committed(there) > committed(here);
        });
    }

    private static boolean isPrimary(Map<String, String> state) {
        return "Primary".equals(state.get("wsrep_cluster_status"));
    }

    private static long committed(Map<String, String> state) {
        return Long.parseLong(state.getOrDefault("wsrep_last_committed", "0"));
    }

    /** This node takes the nodes as they are afterwards, on disk and in its supervisor. Its database runs on. */
    int follow() throws IOException, InterruptedException {
        Configuration configuration = new Configuration(node);
        NodePlan plan = configuration.plan();
        List<String> after = after(plan);
        NodeJournal journal = new NodeJournal(node.state());
        Path manager = node.managerConfiguration();
        String advertise = ManagerFile.read(manager).advertise(after);
        journal.write(
                SetupFile.MANAGER,
                manager,
                SavedText.read(manager).replaceFirst("(?mi)^\\h*advertise\\s*=.*$", advertise));
        configuration.follow(plan.among(after.subList(1, after.size()), arbiter(plan)));
        flush(node.keepalivedConfiguration());
        // Last, because nobody repeats this step once the supervisor has the new list.
        Path file = node.supervisorConfiguration();
        int port = SupervisorSettings.read(file).peers().getFirst().getPort();
        String peers = after.stream().skip(1).map(peer -> peer + ":" + port).collect(Collectors.joining(","));
        String text = SavedText.read(file)
                .replaceFirst("(?mi)^\\h*peer\\s*=.*$", "peer=" + peers)
                .replaceFirst("(?mi)^\\h*arbiter\\s*=\\s*[^:\\s]+", "arbiter=" + arbiter(plan));
        journal.write(SetupFile.SUPERVISOR, file, text);
        flush(file);
        if (!NodeWord.of(own).hasNodes(after)) {
            ServiceControl supervisor = node.supervisor().control("supervisor-service", node.run());
            supervisor.endAlone();
            supervisor.start(List.of());
            Enable.await(
                    "this node's supervisor knows its new peer",
                    SUPERVISOR_WITHIN,
                    () -> NodeWord.of(own).hasNodes(after));
        }
        return 0;
    }

    private static void flush(Path file) throws IOException, InterruptedException {
        Programs.check(SYNC_LIMIT, List.of("sync", "-f", file.toString()));
    }

    /** The spare erases what {@link #copy} gave it, and this node what a killed copy has left here. */
    int clean() throws IOException, InterruptedException {
        NodeFiles.discardKeys(node);
        other.perform(Task.GIVE_UP, Map.of());
        return done();
    }

    /** A former node erases database and keys. Tells its name and code as a spare. */
    int dismiss() throws IOException, InterruptedException {
        if (new Configuration(node).plan().peers().equals(List.of(address))) {
            throw new IOException(address + " is this node's peer; nothing is erased there");
        }
        Map<String, String> spare = other.perform(Task.RETIRE, Map.of());
        System.out.println("{\"name\":" + StatusDocument.text(spare.getOrDefault("name", "")) + ",\"code\":"
                + StatusDocument.text(spare.getOrDefault("code", "")) + "}");
        return 0;
    }

    private static int done() {
        System.out.println("{}");
        return 0;
    }
}
