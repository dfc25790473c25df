package io.holdfast.agent.storage.san;

import io.holdfast.agent.system.ScsiDevice;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One LUN with persistent reservations, in memory. Something else can be made to happen before any command. */
final class PlayedArray {
    final Map<Port, Long> registered = new HashMap<>();
    /** Registrations that have got no answer, and have not landed yet. */
    final List<Runnable> inFlight = new ArrayList<>();

    boolean reserved;
    long holder;
    boolean aborts = true;
    boolean durable = true;
    boolean tellsOfAborts = true;
    /** A write that it has taken does not end in time. */
    boolean stalls;

    int resets;
    /** The next registration gets no answer. */
    boolean delays;

    private final Map<Long, byte[]> sectors = new HashMap<>();
    private int counter;
    private int countdown = -1;
    private Runnable interruption = () -> {};

    /** Has this run just before the command with this number, counted from 0 and from now. */
    void before(int command, Runnable action) {
        countdown = command;
        interruption = action;
    }

    /** Whether that has run. If not, it never will. */
    boolean interrupted() {
        boolean done = countdown < 0;
        countdown = -1;
        return done;
    }

    void land() {
        inFlight.forEach(Runnable::run);
        inFlight.clear();
    }

    private static void allowIf(boolean allowed) throws IOException {
        if (!allowed) {
            throw new ScsiDevice.Refused(true);
        }
    }

    private void next() {
        if (countdown >= 0 && countdown-- == 0) {
            interruption.run();
        }
    }

    private void change(Runnable change) throws IOException {
        if (delays) {
            delays = false;
            inFlight.add(change);
            throw new IOException("no answer");
        }
        change.run();
    }

    /** A path. */
    final class Port implements Nexus {
        boolean standby;

        boolean writes() {
            return !reserved || registered.containsKey(this);
        }

        @Override
        public Abilities abilities() {
            next();
            return new Abilities(true, durable);
        }

        @Override
        public Keys keys() {
            next();
            return new Keys(counter, Set.copyOf(registered.values()));
        }

        @Override
        public Held reservation() {
            next();
            return reserved ? new Held(REGISTRANTS_ONLY, holder) : Held.NONE;
        }

        @Override
        public void register(long key, boolean keep) throws IOException {
            next();
            change(() -> {
                registered.put(this, key);
                counter++;
            });
        }

        @Override
        public void reserve(long key) throws IOException {
            next();
            allowIf(!reserved && registered.containsKey(this));
            reserved = true;
            holder = key;
        }

        @Override
        public void preempt(long key, long victim, boolean abort) throws IOException {
            next();
            if (abort && !aborts) {
                throw new ScsiDevice.Refused(false);
            }
            allowIf(registered.containsKey(this) && registered.containsValue(victim));
            registered.values().removeIf(each -> each == victim);
            holder = holder == victim ? key : holder;
            counter++;
        }

        @Override
        public boolean tellsOfAborts() {
            next();
            return tellsOfAborts;
        }

        @Override
        public void prepareReset() {
            next();
        }

        @Override
        public void reset() throws IOException {
            next();
            resets++;
            if (stalls) {
                throw new IOException("no answer");
            }
        }

        @Override
        public byte[] read(long offset) {
            next();
            return sectors.getOrDefault(offset, new byte[LeaseAreaLayout.PROMISE_BYTES]);
        }

        @Override
        public void write(long offset, byte[] sector) throws IOException {
            next();
            if (standby) {
                throw new IOException("not ready");
            }
            allowIf(writes());
            sectors.put(offset, sector);
        }
    }
}
