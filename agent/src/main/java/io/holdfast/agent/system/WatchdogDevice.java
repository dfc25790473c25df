package io.holdfast.agent.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A watchdog by the protocol of /dev/watchdog: the first write arms it, each write feeds it, closing without 'V' leaves
 * it armed. A FIFO of that protocol, without the ioctls, will do too. Used by one thread; {@link #armed} and
 * {@link #timeoutMillis} by any.
 *
 * <p>The kernel also feeds a watchdog when it is opened, when its time is set, and when it is closed. So the first two
 * happen only in {@link #feed}, and systemd keeps the device open when this process dies.
 */
public final class WatchdogDevice {
    /** The kernel's name for whichever watchdog came first. */
    public static final String FIRST = "/dev/watchdog";

    private static final Logger LOG = LoggerFactory.getLogger(WatchdogDevice.class);
    private static final long WDIOC_SETTIMEOUT = 0xC0045706L;
    private static final long WDIOC_GETTIMEOUT = 0x80045707L;
    private static final int CLOSED = -1;
    private static final byte[] FEED = {'.'};
    private static final byte[] MAGIC_CLOSE = {'V'};
    /** Intel's timer resets at its second expiry, and Linux allows for that only on the oldest chipsets. */
    private static final String COUNTS_TWICE = "iTCO_wdt";
    /** So does this one, if its driver has the option {@code action=1}. */
    private static final String OF_ARM_SERVERS = "SBSA Generic Watchdog";
    /** No manager counts on a slower watchdog. */
    private static final int LONGEST_SECONDS = 12;

    /** The kernel's ioctl with one number in and out. */
    interface Control {
        int ask(int descriptor, long request, int value) throws LibC.NativeException;
    }

    /** What the device needs of the system; {@code root} holds {@code dev}, {@code proc} and {@code sys}. */
    record Kernel(Path root, Control control, DescriptorStore store) {}

    private final Kernel kernel;
    private final String wantedIdentity;
    private final int fallbackMillis;
    private int descriptor = CLOSED;
    private int askedMillis;
    private int expiries = 1;
    private boolean stored;
    /** From the last feed to the reset; 0: the path takes no ioctl. */
    private long resetMillis;

    private String lastError = "";
    private volatile String path;
    private volatile boolean armed;
    private volatile int timeoutMillis;
    private volatile String identity = "";

    /** {@code fallbackMillis}: the time-out of a path that takes no ioctl, 0 when unknown. */
    public WatchdogDevice(String path, int fallbackMillis) {
        this(path, "", fallbackMillis);
    }

    /** {@code identity}, unless empty, chooses the device in place of {@link #FIRST}. Any other path wins. */
    public WatchdogDevice(String path, String identity, int fallbackMillis) {
        this(
                path,
                identity,
                fallbackMillis,
                new Kernel(Path.of("/"), LibC::ioctlInt, new DescriptorStore.Systemd("watchdog")));
    }

    WatchdogDevice(String path, String identity, int fallbackMillis, Kernel kernel) {
        this.kernel = kernel;
        this.path = path;
        this.wantedIdentity = path.equals(FIRST) ? identity : "";
        this.fallbackMillis = fallbackMillis;
        kernel.store().inherited().ifPresent(this::takeOver);
    }

    /** Goes on with the device of a keeper that has died, without feeding it. */
    private void takeOver(int inherited) {
        descriptor = inherited;
        stored = true;
        if (path.isEmpty()) {
            disarm();
            return;
        }
        path = realPath("/proc/self/fd/" + inherited);
        identify(path);
        resetMillis = ownMillis();
        publishTimeout();
        armed = true;
    }

    /** Feeds, opening and setting the time-out first when needed; on an error the next feed tries anew. */
    public void feed(int wantedMillis) {
        try {
            if (descriptor == CLOSED) {
                open();
            }
            boolean anew = wantedMillis != askedMillis;
            if (anew) {
                resetMillis = setTimeout(wantedMillis);
                askedMillis = wantedMillis;
            }
            feedOnce();
            if (anew) {
                // After the feed, which must follow its decision at once.
                stored = stored || (resetMillis > 0 && kernel.store().keep(descriptor));
                publishTimeout();
            }
            armed = true;
            lastError = "";
        } catch (IOException e) {
            failed(e.getMessage() == null ? e.toString() : e.getMessage());
        }
    }

    private void feedOnce() throws LibC.NativeException {
        try {
            LibC.write(descriptor, FEED);
        } catch (LibC.NativeException e) {
            if (e.errno() != LibC.EAGAIN) {
                throw e;
            }
        }
    }

    private void open() throws IOException {
        if (!wantedIdentity.isEmpty()) {
            path = byIdentity();
        }
        boolean device = !Files.exists(Path.of(path)) || !isFifo();
        identify(realPath(path));
        descriptor = LibC.open(path, device ? LibC.O_WRONLY : LibC.O_WRONLY | LibC.O_NONBLOCK);
    }

    /** The numbers of the devices follow the order in which their drivers were loaded. */
    private String byIdentity() throws IOException {
        if (Files.isDirectory(devices())) {
            try (Stream<Path> all = Files.list(devices())) {
                for (Path device : all.sorted().toList()) {
                    if (identityIn(devices(), device.toString()).equals(wantedIdentity)) {
                        return kernel.root()
                                .resolve("dev/" + device.getFileName())
                                .toString();
                    }
                }
            }
        }
        throw new IOException("no watchdog calls itself '" + wantedIdentity
                + "'; load its driver, or correct watchdog.identity in agent.properties");
    }

    private Path devices() {
        return kernel.root().resolve("sys/class/watchdog");
    }

    private static String realPath(String path) {
        try {
            return Path.of(path).toRealPath().toString();
        } catch (IOException missing) {
            return path;
        }
    }

    /** Sets the wanted time, or the least one that the driver takes. */
    private long setTimeout(int wantedMillis) {
        int seconds = Math.max(1, wantedMillis / 1000 / expiries);
        do {
            try {
                return kernel.control().ask(descriptor, WDIOC_SETTIMEOUT, seconds) * 1000L * expiries;
            } catch (LibC.NativeException e) {
                if (e.errno() == LibC.ENOTTY) {
                    return 0;
                }
            }
            seconds++;
        } while (seconds * expiries <= LONGEST_SECONDS);
        // A device that refuses the time keeps its own, often a minute. The manager must know that time.
        return ownMillis();
    }

    private void identify(String device) {
        identity = identityIn(devices(), device);
        expiries = identity.equals(COUNTS_TWICE) || (identity.equals(OF_ARM_SERVERS) && hasInterrupt()) ? 2 : 1;
    }

    /** Linux does not show the option, but the driver takes an interrupt only with it. */
    private boolean hasInterrupt() {
        try (Stream<String> lines = Files.lines(kernel.root().resolve("proc/interrupts"))) {
            // Its name comes from ACPI, or from a device tree.
            return lines.anyMatch(line -> line.contains("sbsa-gwdt") || line.endsWith(".watchdog"));
        } catch (IOException | UncheckedIOException unknown) {
            return true;
        }
    }

    /** A device that doesn't tell its time is fed all the same, but no proof may count on it. */
    private long ownMillis() {
        try {
            return kernel.control().ask(descriptor, WDIOC_GETTIMEOUT, 0) * 1000L * expiries;
        } catch (LibC.NativeException e) {
            return fallbackMillis > 0 ? fallbackMillis : Integer.MAX_VALUE;
        }
    }

    /** Without a store, a keeper that hangs and dies just before the reset gains the whole time once more. */
    private void publishTimeout() {
        timeoutMillis = resetMillis == 0
                ? fallbackMillis
                : (int) Math.min(Integer.MAX_VALUE, stored ? resetMillis : 2 * resetMillis);
        LOG.info("watchdog {} ({}): time-out {} ms", path, identity, timeoutMillis);
        if (resetMillis > 0 && !stored) {
            LOG.warn("systemd does not hold the watchdog, so its time counts twice; use holdfast-keeper.service");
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
        close();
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
        close();
    }

    private void close() {
        if (stored) {
            kernel.store().release();
        }
        if (descriptor != CLOSED) {
            LibC.close(descriptor);
        }
        descriptor = CLOSED;
        askedMillis = 0;
        stored = false;
        armed = false;
    }

    /** Empty: the host has no watchdog. */
    public String path() {
        return path;
    }

    public boolean armed() {
        return armed;
    }

    /** The longest time from the last feed to the reset. */
    public int timeoutMillis() {
        return timeoutMillis;
    }

    /** As its driver calls itself; empty: unknown. */
    public String identity() {
        return identity;
    }
}
