package io.holdfast.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Dialogue;
import io.holdfast.cli.setup.Findings;
import io.holdfast.cli.setup.Server;
import io.holdfast.protocol.join.JoinCode;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast join}: on each further server. */
@Command(
        name = "join",
        description = "Makes a host of this server, in the cluster that another server manages",
        footer = {"", "Example: join 10.0.1.11 --code CODE       (as holdfast setup prints it there)"})
public final class JoinCommand implements Callable<Integer> {
    /** Where other hosts ask whether the agent lives, and hand virtual machines over to it. */
    static final List<Integer> AGENT_PORTS = List.of(7420, 7421, 7423);

    private final Holdfast root;

    @Parameters(paramLabel = "ADDRESS", description = "Of the server that manages")
    private String address = "";

    @Option(names = "--code", required = true, paramLabel = "CODE", description = "What holdfast setup has printed")
    private String code = "";

    @Mixin
    private ServerOptions options = new ServerOptions();

    public JoinCommand(Holdfast root) {
        this.root = root;
    }

    @Override
    public Integer call() throws IOException {
        Session session = root.session();
        ServerSetup.requireRoot(session);
        try (FileChannel _ = ServerSetup.alone(session, ServerSetup.LOCK)) {
            return join(session);
        }
    }

    private int join(Session session) throws IOException {
        Server server = Server.here();
        if (ServerSetup.isHost(server)) {
            throw new IOException(session.words().of("setup.isHost"));
        }
        ServerSetup.clear(server, options);
        JoinLink link = new JoinLink(address, JoinDesk.PORT, parsed(), session.words());
        ServerSetup setup = new ServerSetup(root, server, options, Dialogue.here(session.terminal()));
        ServerSetup.Plan plan = setup.look(Findings.of(server), own(), AGENT_PORTS);
        if (!setup.wanted()) {
            return ExitCode.OK;
        }
        setup.carryOut(plan, link);
        JsonNode state = link.state(plan.host().name());
        SetupCommand.offerPair(session, state);
        return ExitCode.OK;
    }

    private JoinCode parsed() {
        try {
            return JoinCode.parse(code, "holdfast setup");
        } catch (IllegalArgumentException wrong) {
            throw root.wrong("join.codeForm", code);
        }
    }

    /** The address from which this server reaches the other one; the manager takes it from the connection itself. */
    private String own() throws IOException {
        // Connecting a datagram socket sends nothing: the kernel only chooses the route.
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(address, JoinDesk.PORT));
            return socket.getLocalAddress().getHostAddress();
        }
    }
}
