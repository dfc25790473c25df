package io.holdfast.core.guests;

import java.util.List;

/**
 * How a guest is asked whether it serves.
 *
 * @param port 0 for a command
 * @param path of HTTP and HTTPS; else empty
 * @param command the program and its arguments; else empty
 * @param from who connects. A command always goes through the VM's host
 */
public record Probe(Kind kind, int port, String path, List<String> command, From from, int timeoutMillis) {
    public static final int DEFAULT_TIMEOUT_MILLIS = 2000;

    public Probe {
        command = List.copyOf(command);
    }

    /** What counts as an answer. */
    public enum Kind {
        /** The port takes a connection. */
        TCP,
        /** A GET has a status of 200 to 399. */
        HTTP,
        HTTPS,
        /** The guest agent runs it, and it ends with 0. */
        COMMAND
    }

    /** A machine that reaches the guest's network. */
    public enum From {
        HOST,
        MANAGER
    }

    /** What came of one probe. */
    public enum Result {
        ANSWERS,
        FAILS,
        /** It says nothing of the guest: no address, no route, no guest agent. */
        NOT_ASKED
    }
}
