package io.holdfast.lab.machines;

import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.ProcessTable;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A switch that takes a machine's frames, and passes them on only later, also when the machine is off by then. The
 * frames wait in the queue of a tap, whose reader is stopped.
 */
public final class StalledSwitch {
    public static final String NO_WRITE = "the switch has held no write of a guest, so this trial shows nothing";

    private static final long LIMIT_MILLIS = 20_000;

    /** The receivers need a moment to act on the frames, and their answers need a port to go to. */
    private static final long DELIVERY_MILLIS = 3_000;

    /** How each record of a guest's journal begins. */
    private static final String RECORD = "HFJ1";

    private final Network network;
    private final String bridge;
    private final String in;
    private final String out;
    private final Path delivered;
    private final Process relay;

    /** Stands beside that network's own switch, without a machine yet. */
    public StalledSwitch(Network network) {
        this.network = network;
        bridge = network.port("stall");
        in = network.port("stall-in");
        out = network.port("stall-out");
        Fabric.batch(List.of(
                "link add " + bridge + " up type bridge forward_delay 0 stp_state 0",
                "tuntap add " + in + " mode tap",
                "tuntap add " + out + " mode tap",
                "link set " + in + " master " + bridge + " up",
                "link set " + out + " master " + network.bridge() + " up"));
        delivered = LabPaths.INSIDE.root().resolve(bridge + "-" + System.nanoTime() + ".frames");
        relay = Shell.start(
                Path.of("/dev/null"), List.of("socat", "-u", "-r", delivered.toString(), tap(in), tap(out)));
        Waiting.until(
                () -> forwards(in) && forwards(out),
                20,
                LIMIT_MILLIS,
                () -> "socat does not open the taps of " + bridge);
        ProcessTable.signal(relay.pid(), "STOP");
    }

    private static String tap(String name) {
        return "TUN,tun-type=tap,iff-no-pi,tun-name=" + name;
    }

    private static boolean forwards(String port) {
        return Shell.run("bridge", "link", "show", "dev", port).contains("state forwarding");
    }

    /** From now on it keeps all that comes through this machine's cable. */
    public void take(String machine) {
        Fabric.batch(List.of("link set " + network.port(machine) + " master " + bridge));
    }

    /** Releases them all. @throws LabException none has held a write of a guest */
    public static void releaseWrites(List<StalledSwitch> switches) {
        switches.forEach(StalledSwitch::release);
        LabException.require(switches.stream().anyMatch(stalled -> stalled.hasDelivered(RECORD)), NO_WRITE);
    }

    private boolean hasDelivered(String text) {
        try {
            return Files.readString(delivered, StandardCharsets.ISO_8859_1).contains(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Passes everything on, and goes away. */
    public void release() {
        ProcessTable.signal(relay.pid(), "CONT");
        Waiting.pause(DELIVERY_MILLIS);
        LabException.require(relay.isAlive(), "socat has ended, and the frames of " + bridge + " with it");
        relay.destroyForcibly();
        Fabric.batch(List.of("link del " + in, "link del " + out, "link del " + bridge));
    }
}
