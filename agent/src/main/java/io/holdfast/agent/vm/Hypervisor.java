package io.holdfast.agent.vm;

import io.holdfast.agent.qemu.Qmp;
import io.holdfast.agent.rule.Heartbeat;
import io.holdfast.protocol.agent.MemoryCopy;
import java.util.List;
import java.util.Optional;

/**
 * Libvirt as the agent needs it. Calls may take seconds and may hang with libvirtd; they're made from worker threads
 * only.
 */
public interface Hypervisor extends Qmp.Monitors<Hypervisor.Failure> {
    /**
     * A migration first stops the guest when it can copy the rest in this time. The hand-over adds a third of a second,
     * so QEMU's own 300 ms would break the half second that a guest may pause.
     */
    long FIRST_PAUSE_MILLIS = 100;

    /** State of a domain's guest. */
    enum GuestState {
        RUNNING,
        PAUSED,
        /** Paused by QEMU, because a disk answered with an error. */
        IO_ERROR,
        SHUT_OFF,
        OTHER
    }

    record Domain(String uuid, String name, GuestState state) {}

    /** What can go wrong. */
    final class Failure extends Exception {
        /** Whether the request may have been carried out all the same. */
        private final boolean outcomeUnknown;

        private final boolean alreadyThere;

        public Failure(String message, boolean outcomeUnknown, boolean alreadyThere) {
            super(message);
            this.outcomeUnknown = outcomeUnknown;
            this.alreadyThere = alreadyThere;
        }

        public boolean outcomeUnknown() {
            return outcomeUnknown;
        }

        /** A domain of this name or UUID exists; after a kill, libvirt needs a moment to notice. */
        public boolean alreadyThere() {
            return alreadyThere;
        }
    }

    /** Why a guest stands still, as far as live migration goes by it. */
    enum Pause {
        NOT,
        /** On somebody's wish; also an incoming guest whose memory is complete. */
        WISHED,
        /** While memory goes in or out, or because that broke off. */
        MIGRATION,
        /** A disk answered with an error. */
        IO_ERROR,
        OTHER
    }

    boolean connected();

    /** Starts a transient domain. */
    void create(String xml) throws Failure;

    /** The same, with a guest that waits for {@link #resume} if {@code paused}. */
    default void create(String xml, boolean paused) throws Failure {
        if (paused) {
            throw new Failure("guests can't be paused here", false, false);
        }
        create(xml);
    }

    /** Pauses a guest until {@link #resume}. */
    default void suspend(String uuid) throws Failure {
        throw new Failure("guests can't be paused here", false, false);
    }

    /** Asks the guest by ACPI. */
    void shutdown(String uuid) throws Failure;

    /** Asks the guest agent whether it lives, for two seconds at most. */
    Heartbeat.Answer askGuest(String uuid) throws Failure;

    /** The live definition, fit for another host. */
    String migratableXml(String uuid) throws Failure;

    /**
     * Hands a guest over to the hypervisor at a URI; it's left paused there. Returns when it was handed over completely
     * and its process here has been ended; fails in any other case, and then the guest may run on here.
     *
     * @param memory {@code address:port} at which QEMU there listens for the guest's memory, and QEMU here dials
     * @param name of the domain there
     * @param definition of the domain there, with its name here
     * @param live whether the guest runs while its memory is copied
     * @param streams above 1, QEMU opens so many connections for the memory beside its main one
     */
    void migrate(
            String uuid, String destination, String memory, String name, String definition, boolean live, int streams)
            throws Failure;

    /** How far a migration from here has come; empty: none copies memory. */
    default Optional<MemoryCopy> memoryCopy(String uuid) throws Failure {
        return Optional.empty();
    }

    /** Lets the migration under way stop the guest as soon as it can copy the rest in this time. */
    default void allowPause(String uuid, long millis) throws Failure {}

    /** Breaks off what is being done with the domain's memory; nothing when nothing is. */
    void abortJob(String uuid) throws Failure;

    /** Memory of the domain is going out or in. */
    boolean jobActive(String uuid) throws Failure;

    Pause pause(String uuid) throws Failure;

    /** Lets a paused guest run. */
    void resume(String uuid) throws Failure;

    /** QEMU's socket for the screen of a domain; empty: it was started without one. */
    default String screenSocket(String uuid) throws Failure {
        return "";
    }

    /**
     * Changes a device of a domain that runs.
     *
     * @param force also when the guest holds the drive closed
     */
    default void changeDevice(String uuid, String xml, boolean force) throws Failure {
        throw new Failure("devices can't be changed here", false, false);
    }

    /** Has the QEMU of a domain carry out a command of its monitor (QMP). Gives its answer, which may be an error. */
    @Override
    default String monitor(String uuid, String command) throws Failure {
        throw new Failure("QEMU's monitor can't be reached here", false, false);
    }

    /**
     * Has the guest's agent carry out a command. Gives its answer; empty: it did not answer in time, or the guest has
     * none.
     */
    default String askGuest(String uuid, String command, int seconds) throws Failure {
        return "";
    }

    /** The same for a command whose failure a person must understand: an error of the guest's agent is thrown. */
    default String commandGuest(String uuid, String command, int seconds) throws Failure {
        throw new Failure("no guest agent can be reached here", false, false);
    }

    /** Libvirt's domain capabilities, as XML; {@code type} is kvm or qemu. */
    default String capabilities(String emulator, String type) throws Failure {
        throw new Failure("nothing runs here", false, false);
    }

    /** The XML of a CPU with every feature named that a live move can take along. */
    default String expandCpu(String emulator, String type, String cpu) throws Failure {
        throw new Failure("nothing runs here", false, false);
    }

    /** As libvirt counts: 7.2.1 is 7002001. */
    record Versions(int qemu, int libvirt) {}

    /** Of the QEMU and the libvirtd that would start a guest now. */
    default Versions versions() throws Failure {
        throw new Failure("nothing runs here", false, false);
    }

    /** Defines a secret of libvirt, or replaces its value. */
    default void setSecret(String xml, byte[] value) throws Failure {
        throw new Failure("no secrets are kept here", false, false);
    }

    /** Presses the reset button. */
    default void reset(String uuid) throws Failure {
        throw new Failure("VMs can't be reset here", false, false);
    }

    /** Gives a domain that runs a device more. */
    default void plug(String uuid, String xml) throws Failure {
        throw new Failure("devices can't be plugged here", false, false);
    }

    /** Asks the guest to let go of a device; that it has is seen in {@link #liveXml}. */
    default void unplug(String uuid, String xml) throws Failure {
        throw new Failure("devices can't be unplugged here", false, false);
    }

    /** The definition of what runs. */
    default String liveXml(String uuid) throws Failure {
        throw new Failure("nothing runs here", false, false);
    }

    /** Every domain that libvirt knows, those being started included. */
    List<Domain> domains() throws Failure;
}
