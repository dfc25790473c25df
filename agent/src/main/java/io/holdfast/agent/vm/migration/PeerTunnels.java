package io.holdfast.agent.vm.migration;

import java.io.IOException;

/** Ways to the hypervisors of other hosts, encrypted, both ends known by the cluster's authority. */
public interface PeerTunnels {
    /** The way to a host, and how many connections should carry the memory. */
    record Route(String hostId, String address, int streams) {}

    /** The host was not reached at this address. It may be at another. */
    final class Unreachable extends IOException {
        public Unreachable(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** An open way for one migration. Closing it makes a migration that still needs it fail. */
    interface Tunnel extends AutoCloseable {
        /** What the domain needs of the host at the other end. */
        MigrationXml.Destination destination();

        /** URI by which this host's libvirtd reaches the other's, once. */
        String uri();

        /**
         * Where QEMU of either host finds the way of the guest's memory, {@code address:port}: the target's listens
         * there, the source's dials it.
         */
        String memory();

        /** How many connections it has for the memory. 1: QEMU's main channel carries everything. */
        int streams();

        @Override
        void close();
    }

    /** Fails when the host can't be reached within seconds or doesn't take this run from here; the message says why. */
    Tunnel open(Route route, String vmId, long targetRun) throws IOException, InterruptedException;
}
