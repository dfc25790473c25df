package io.holdfast.core.inventory;

import java.util.List;

/**
 * What reads and switches the power of a host: its baseboard management controller, outlets of PDUs, or both.
 *
 * @param address name or address, without port; empty for {@link Kind#PDU}
 * @param port UDP port for IPMI (623), TCP port for Redfish (443)
 * @param passwordReference names the password in the manager's store; the core never sees the password
 * @param certificate SHA-256 of the certificate of a Redfish BMC, as it was when the BMC was set; else empty
 * @param timeoutMillis one question or command may take so long
 * @param outlets all that feed the host, or none
 */
public record Bmc(
        Kind kind,
        String address,
        int port,
        String user,
        String passwordReference,
        String certificate,
        int timeoutMillis,
        List<Outlet> outlets) {
    public static final int DEFAULT_TIMEOUT_MILLIS = 20_000;
    public static final int LEAST_TIMEOUT_MILLIS = 2_000;
    public static final int MOST_TIMEOUT_MILLIS = 120_000;

    public Bmc {
        outlets = List.copyOf(outlets);
    }

    /** A BMC alone, with the usual time limit. */
    public Bmc(Kind kind, String address, int port, String user, String passwordReference) {
        this(kind, address, port, user, passwordReference, "", DEFAULT_TIMEOUT_MILLIS, List.of());
    }

    /** After this, the answer to a question or a command will not come. A second one beside it would cost a session. */
    public long answerLostNanos() {
        return 1_000_000L * (timeoutMillis + 2000);
    }

    /** The protocol it speaks. */
    public enum Kind {
        IPMI,
        REDFISH,
        /** The host has no BMC, only outlets. */
        PDU
    }

    /**
     * An outlet of a power distribution unit.
     *
     * @param agent of fence-agents, such as {@code apc_snmp}
     * @param port 0: the usual one of that agent
     */
    public record Outlet(String agent, String address, int port, String user, String passwordReference, String plug) {}
}
