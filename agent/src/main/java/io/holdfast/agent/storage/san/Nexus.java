package io.holdfast.agent.storage.san;

import io.holdfast.agent.system.ScsiDevice;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * One path to a LUN, with SCSI-3's persistent reservations. A registration belongs to one path. Each method throws
 * {@link ScsiDevice.Refused} when the array has answered no.
 */
interface Nexus {
    /** The type of reservation under which everybody reads, and only registered paths write. */
    int REGISTRANTS_ONLY = 5;

    /** In place of a type. */
    int UNRESERVED = 0;

    /** @param counter grows with each registration and each preemption */
    record Keys(int counter, Set<Long> keys) {}

    /** The LUN's reservation: its type, and the key of the path that holds it. */
    record Held(int type, long key) {
        static final Held NONE = new Held(UNRESERVED, 0);
    }

    /** @param durable registrations can outlast the array's loss of power */
    record Abilities(boolean reserves, boolean durable) {}

    /** Something that is asked through a path. */
    interface Question<T> {
        T ask(Nexus path) throws IOException;
    }

    /** The answer through the first path that gives one. */
    static <T> T any(List<? extends Nexus> paths, Question<T> question) throws IOException {
        IOException last = new IOException("no path to the LUN works");
        for (Nexus path : paths) {
            try {
                return question.ask(path);
            } catch (IOException e) {
                last = e;
            }
        }
        throw last;
    }

    Abilities abilities() throws IOException;

    Keys keys() throws IOException;

    Held reservation() throws IOException;

    /** Gives this path the key, whatever it had. The array lets everybody do that. */
    void register(long key, boolean durable) throws IOException;

    void reserve(long key) throws IOException;

    /**
     * Removes the victim's key from all its paths. If it has held the reservation, this path holds it now.
     *
     * @param abort also ends the victim's commands that the array has accepted
     */
    void preempt(long key, long victim, boolean abort) throws IOException;

    /** Whether a host learns of a command that another host has aborted. Else it waits for its time-out. */
    boolean tellsOfAborts() throws IOException;

    /** Does all that a {@link #reset} needs, except the reset itself. */
    void prepareReset() throws IOException;

    /** Returns when the array has ended all commands of this LUN, whoever has sent them. Registrations stay. */
    void reset() throws IOException;

    /** One sector of the lease area. */
    byte[] read(long offset) throws IOException;

    /** One sector of the lease area, past the array's cache. */
    void write(long offset, byte[] sector) throws IOException;
}
