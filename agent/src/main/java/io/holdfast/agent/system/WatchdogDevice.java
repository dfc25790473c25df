package io.holdfast.agent.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A watchdog by the protocol of /dev/watchdog: the first write arms it, each write feeds it, closing without 'V' leaves
 * it armed. A FIFO of that protocol, without the ioctls, will do too. Used by one thread; {@link #armed} and
 * {@link #timeoutMillis} by any.
 */
public final class WatchdogDevice {
    private static final Logger LOG = LoggerFactory.getLogger(WatchdogDevice.class);
    private static final long WDIOC_SETTIMEOUT = 0xC0045706L;
    private static final long WDIOC_GETTIMEOUT = 0x80045707L;
    private static final int CLOSED = -1;
    private static final byte[] FEED = {'.'};
    private static final byte[] MAGIC_CLOSE = {'V'};

    /** The kernel's ioctl with one number in and out. */
    interface Control {
        int ask(int descriptor, long request, int value) throws LibC.NativeException;
    }

    private final Control control;
    private final String path;
    private final int fallbackMillis;
    private int descriptor = CLOSED;
    private int askedMillis;
    private String lastError = "";
    private volatile boolean armed;
    private volatile int timeoutMillis;
    private volatile String identity = "";

    /** {@code fallbackMillis}: the time-out of a path that takes no ioctl, 0 when unknown. */
    public WatchdogDevice(String path, int fallbackMillis) {
        this(path, fallbackMillis, LibC::ioctlInt);
    }

    WatchdogDevice(String path, int fallbackMillis, Control control) {
        this.control = control;
        this.path = path;
        this.fallbackMillis = fallbackMillis;
    }

    /** Feeds, opening and setting the time-out first when needed; on an error the next feed tries anew. */
    public void feed(int wantedMillis) {
        try {
            if (descriptor == CLOSED) {
                open(wantedMillis);
            } else if (wantedMillis != askedMillis) {
                setTimeout(wantedMillis);
            }
            LibC.write(descriptor, FEED);
            armed = true;
            lastError = "";
        } catch (LibC.NativeException e) {
            if (e.errno() == LibC.EAGAIN) {
                return;
            }
            failed(e.getMessage() == null ? e.toString() : e.getMessage());
        }
    }

    private void open(int wantedMillis) throws LibC.NativeException {
        boolean device = !Files.exists(Path.of(path)) || !isFifo();
        descriptor = LibC.open(path, device ? LibC.O_WRONLY : LibC.O_WRONLY | LibC.O_NONBLOCK);
        identity = identityIn(Path.of("/sys/class/watchdog"), path);
        setTimeout(wantedMillis);
    }

    private void setTimeout(int wantedMillis) {
        try {
            timeoutMillis = control.ask(descriptor, WDIOC_SETTIMEOUT, Math.max(1, wantedMillis / 1000)) * 1000;
        } catch (LibC.NativeException e) {
            // A device that refuses the time keeps its own, often a minute. The manager must know that time.
            timeoutMillis = e.errno() == LibC.ENOTTY ? fallbackMillis : ownMillis();
        }
        askedMillis = wantedMillis;
        LOG.info("watchdog {} ({}): time-out {} ms", path, identity, timeoutMillis);
    }

    /** A device that doesn't tell its time is fed all the same, but no proof may count on it. */
    private int ownMillis() {
        try {
            return control.ask(descriptor, WDIOC_GETTIMEOUT, 0) * 1000;
        } catch (LibC.NativeException e) {
            return fallbackMillis > 0 ? fallbackMillis : Integer.MAX_VALUE;
        }
    }

    /** What the driver of a device calls itself; {@code /dev/watchdog} is the first one. Empty: unknown. */
    static String identityIn(Path devices, String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        Path file =
                devices.resolve(name.equals("watchdog") ? "watchdog0" : name).resolve("identity");
        try {
            return Files.readString(file).strip();
        } catch (IOException | IllegalArgumentException untold) {
            return "";
        }
    }

    private boolean isFifo() {
        Path file = Path.of(path);
        return !Files.isRegularFile(file) && !isCharacterDevice(file);
    }

    private static boolean isCharacterDevice(Path file) {
        try {
            int mode = (int) Files.getAttribute(file, "unix:mode");
            return (mode & 0xF000) == 0x2000;
        } catch (IOException | UnsupportedOperationException e) {
            return true;
        }
    }

    private void failed(String why) {
        if (!why.equals(lastError)) {
            LOG.warn("watchdog {} can't be fed: {}", path, why);
            lastError = why;
        }
        if (descriptor != CLOSED) {
            LibC.close(descriptor);
            descriptor = CLOSED;
        }
        armed = false;
    }

    /** Disarms: only for an orderly stop with no VM alive. */
    public void disarm() {
        if (descriptor == CLOSED) {
            return;
        }
        try {
            LibC.write(descriptor, MAGIC_CLOSE);
        } catch (LibC.NativeException e) {
            LOG.warn("watchdog {} can't be disarmed: {}", path, e.getMessage());
        }
        LibC.close(descriptor);
        descriptor = CLOSED;
        armed = false;
    }

    /** Empty: the host has no watchdog. */
    public String path() {
        return path;
    }

    public boolean armed() {
        return armed;
    }

    public int timeoutMillis() {
        return timeoutMillis;
    }

    /** As its driver calls itself; empty: unknown. */
    public String identity() {
        return identity;
    }
}
