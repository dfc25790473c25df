package io.holdfast.agent.link;

import io.holdfast.agent.result.Results;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.PeerAnswer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The probe port and its client. The port answers each connection with one line {@code holdfast-agent <host id> <boot
 * id>} and closes it.
 */
public final class PeerProbe implements Runnable, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerProbe.class);
    private static final String GREETING = "holdfast-agent";
    private static final int BACKLOG = 64;
    /** An agent says less, and closes; whatever else listens there may go on for ever. */
    private static final int MOST_BYTES = 200;

    private final ServerSocket server;
    private final byte[] answer;

    /** {@code address}: address:port. */
    public PeerProbe(String address, String hostId, String bootId) throws IOException {
        InetSocketAddress where = parse(address);
        server = new ServerSocket();
        server.setReuseAddress(true);
        try {
            server.bind(where, BACKLOG);
        } catch (IOException e) {
            throw new IOException(
                    "can't listen on probe address " + address + ": " + e.getMessage() + "; correct probe.address", e);
        }
        answer = (GREETING + " " + hostId + " " + bootId + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void run() {
        while (!server.isClosed()) {
            try (Socket peer = server.accept()) {
                peer.getOutputStream().write(answer);
            } catch (IOException e) {
                if (!server.isClosed()) {
                    LOG.debug("a peer's probe broke off", e);
                }
            }
        }
    }

    /** Asks the peer that a command names. */
    public static CommandResult ask(Command command) {
        int timeout = Math.max(1, command.getProbePeer().getTimeoutMillis());
        return Results.done(command.getOperationId()).toBuilder()
                .setPeerAnswer(ask(command.getProbePeer().getAddress(), timeout))
                .build();
    }

    /** Asks a peer. Never throws for anything that the peer or the network does. */
    public static PeerAnswer ask(String address, int timeoutMillis) {
        return ask(address, timeoutMillis, GREETING);
    }

    /** The agent of this very host answers there. */
    static boolean reaches(String hostId, String address, int timeoutMillis) {
        return ask(address, timeoutMillis, GREETING + " " + hostId + " ") == PeerAnswer.PEER_AGENT_ANSWERS;
    }

    private static PeerAnswer ask(String address, int timeoutMillis, String greeting) {
        long deadline = System.nanoTime() + timeoutMillis * 1_000_000L;
        try (Socket socket = new Socket()) {
            socket.connect(parse(address), timeoutMillis);
            int left = (int) Math.max(1, (deadline - System.nanoTime()) / 1_000_000);
            socket.setSoTimeout(left);
            return greeted(socket, greeting) ? PeerAnswer.PEER_AGENT_ANSWERS : PeerAnswer.PEER_AGENT_SILENT;
        } catch (ConnectException e) {
            boolean refused = String.valueOf(e.getMessage()).contains("refused");
            return refused ? PeerAnswer.PEER_REFUSED : PeerAnswer.PEER_SILENT;
        } catch (IOException e) {
            return PeerAnswer.PEER_SILENT;
        }
    }

    private static boolean greeted(Socket socket, String greeting) {
        try {
            byte[] answer = socket.getInputStream().readNBytes(MOST_BYTES);
            return new String(answer, StandardCharsets.US_ASCII).startsWith(greeting);
        } catch (IOException silent) {
            return false;
        }
    }

    public static InetSocketAddress parse(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        try {
            return new InetSocketAddress(
                    InetAddress.getByName(address.substring(0, colon)), Integer.parseInt(address.substring(colon + 1)));
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            throw new IOException("'" + address + "' is no address:port", e);
        }
    }

    public int port() {
        return server.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
