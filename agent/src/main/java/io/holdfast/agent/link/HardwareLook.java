package io.holdfast.agent.link;

import io.holdfast.agent.rule.MemoryErrors;
import io.holdfast.agent.system.Machine;
import io.holdfast.protocol.agent.BondPause;
import io.holdfast.protocol.agent.HostHardware;
import io.holdfast.protocol.agent.LinkSpeed;
import io.holdfast.protocol.agent.Report;
import java.io.File;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The host's addresses, bonds, memory errors and huge pages. What can't be read keeps its last value. */
public final class HardwareLook {
    private static final Logger LOG = LoggerFactory.getLogger(HardwareLook.class);
    private static final long PERIOD_NANOS = 5_000_000_000L;
    private static final String LOWER = "lower_";

    private final Path sys;
    private final LongSupplier nanos;
    private final Executor reader;
    private final BooleanSupplier poolRaised;
    private final AtomicBoolean reading = new AtomicBoolean();
    private volatile HostHardware seen = HostHardware.getDefaultInstance();
    private volatile Set<String> withAddress = Set.of();
    private volatile List<LinkSpeed> speeds = List.of();
    private volatile long readNanos;
    private MemoryErrors errors = MemoryErrors.UNKNOWN;

    /**
     * @param reader so that no report waits for the kernel's lock on the network
     * @param poolRaised the pool of huge pages holds some for a guest that is about to start
     */
    public HardwareLook(Path sys, LongSupplier nanos, Executor reader, BooleanSupplier poolRaised) {
        this.poolRaised = poolRaised;
        this.sys = sys;
        this.nanos = nanos;
        this.reader = reader;
        read();
    }

    public void addTo(Report.Builder report) {
        if (nanos.getAsLong() - readNanos >= PERIOD_NANOS && reading.compareAndSet(false, true)) {
            reader.execute(this::read);
        }
        report.setHardware(seen);
    }

    public List<LinkSpeed> speeds() {
        return speeds;
    }

    /** The host has an address of its own on this interface, whether that has a link or not. */
    public boolean hasAddress(String card) {
        return withAddress.contains(card);
    }

    private void read() {
        HostHardware.Builder now = seen.toBuilder();
        for (Part part : List.<Part>of(
                this::addresses, this::memoryErrors, this::hugePages, this::bonds, HardwareLook::libvirtUuid)) {
            try {
                part.addTo(now);
            } catch (IOException | RuntimeException e) {
                LOG.debug("a part of the hardware can't be read", e);
            }
        }
        seen = now.build();
        readNanos = nanos.getAsLong();
        reading.set(false);
    }

    private static void libvirtUuid(HostHardware.Builder hardware) throws IOException {
        hardware.setLibvirtUuid(Machine.read().libvirtUuid(Path.of("/etc/libvirt/libvirtd.conf")));
    }

    private interface Part {
        void addTo(HostHardware.Builder hardware) throws IOException;
    }

    /** A card without a link is left out, so that no move waits for it. */
    private void addresses(HostHardware.Builder hardware) throws SocketException {
        Set<String> all = new TreeSet<>();
        Set<String> cards = new TreeSet<>();
        List<LinkSpeed> links = new ArrayList<>();
        for (NetworkInterface card : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            if (card.inetAddresses().anyMatch(address -> !address.isLinkLocalAddress())) {
                cards.add(card.getName());
            }
            List<String> its = card.inetAddresses()
                    .filter(Inet4Address.class::isInstance)
                    .map(InetAddress::getHostAddress)
                    .toList();
            if (!its.isEmpty() && !card.isLoopback() && card.isUp()) {
                all.addAll(its);
                megabits(card.getName())
                        .ifPresent(speed -> its.forEach(address -> links.add(LinkSpeed.newBuilder()
                                .setAddress(address)
                                .setMegabits(speed)
                                .build())));
            }
        }
        withAddress = cards;
        speeds = List.copyOf(links);
        hardware.clearAddresses().addAllAddresses(all);
    }

    /** Of the slowest card with a link under an interface. The speeds of bridges, bonds and taps promise too much. */
    OptionalInt megabits(String name) {
        Path folder = sys.resolve("class/net").resolve(name);
        if (!Files.exists(folder.resolve("device"))) {
            return folders("class/net/" + name, LOWER + ".+").stream()
                    .map(lower -> lower.toFile().getName().substring(LOWER.length()))
                    .flatMapToInt(lower -> megabits(lower).stream())
                    .min();
        }
        try {
            long speed = number(folder, "speed");
            return speed > 0 ? OptionalInt.of((int) speed) : OptionalInt.empty();
        } catch (IOException | NumberFormatException noLink) {
            return OptionalInt.empty();
        }
    }

    private void memoryErrors(HostHardware.Builder hardware) throws IOException {
        long count = 0;
        long seconds = 0;
        for (Path controller : folders("devices/system/edac/mc", "mc\\d+")) {
            count += number(controller, "ce_count");
            seconds = Math.max(seconds, number(controller, "seconds_since_reset"));
        }
        errors = errors.look(nanos.getAsLong(), count, TimeUnit.SECONDS.toNanos(seconds));
        hardware.setCorrectedMemoryErrors(errors.withinDay());
    }

    /** The kernel's number includes the surplus pages, which it takes for a guest and gives back. */
    private void hugePages(HostHardware.Builder hardware) throws IOException {
        boolean raised = poolRaised.getAsBoolean();
        long bytes = 0;
        for (Path pool : folders("kernel/mm/hugepages", "hugepages-\\d+kB")) {
            long surplus = number(pool, "surplus_hugepages");
            long pages = number(pool, "nr_hugepages");
            if (surplus != number(pool, "surplus_hugepages")) {
                return;
            }
            long kibibytes = Long.parseLong(pool.toFile().getName().replaceAll("\\D", ""));
            bytes += Math.max(0, pages - surplus) * kibibytes * 1024;
        }
        if (!raised && !poolRaised.getAsBoolean()) {
            hardware.setHugePagePoolBytes(bytes);
        }
    }

    private void bonds(HostHardware.Builder hardware) throws IOException {
        List<BondPause> all = new ArrayList<>();
        for (Path networkInterface : new TreeSet<>(folders("class/net", ".+"))) {
            BondTimes.of(networkInterface).ifPresent(all::add);
        }
        hardware.clearBonds().addAllBonds(all);
    }

    private List<Path> folders(String parent, String pattern) {
        File[] found = sys.resolve(parent).toFile().listFiles((_, name) -> name.matches(pattern));
        return found == null ? List.of() : Stream.of(found).map(File::toPath).toList();
    }

    private static long number(Path folder, String name) throws IOException {
        return Long.parseLong(Files.readString(folder.resolve(name)).strip());
    }
}
