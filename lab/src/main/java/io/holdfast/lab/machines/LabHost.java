package io.holdfast.lab.machines;

import io.holdfast.lab.evidence.QemuWatch;
import io.holdfast.lab.system.Clock;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.ProcessTable;
import io.holdfast.lab.system.Shell;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A hypervisor host of the lab: own network, mounts, processes, names and IPC; own /etc, /var, /run and /dev; its init
 * keeps libvirtd, virtlogd and the agent alive. Thread-safe: BMC, watchdog and operator may all switch its power.
 */
public final class LabHost {

    /** Starts the userspace datapath, and cables two more cards to the lab's business network. */
    public static final String OPEN_VSWITCH = """
            export PATH=/usr/sbin:/usr/bin:/sbin:/bin
            mkdir -p /run/openvswitch
            ovsdb-tool create /run/conf.db
            ovsdb-server /run/conf.db --remote=punix:/run/openvswitch/db.sock --pidfile --detach
            ovs-vsctl --no-wait init
            ovs-vswitchd --disable-system --pidfile --detach
            for n in 1 2; do ip link add p$n up master vmbr0 type veth peer name nic$n; done
            """;

    /** What marks the agent's process on its command line. */
    static final String AGENT = "io.holdfast.agent.AgentMain";

    private static final Network[] ALL = Network.values();
    private static final int FIRST_ADDRESS = 10;

    private final int number;
    private final LabPaths paths;
    private final Fabric fabric;
    private final WatchdogTimer watchdog;
    private Optional<Machine> machine = Optional.empty();
    private boolean hung;
    private int boots;

    public LabHost(int number, LabPaths paths, Fabric fabric, long watchdogMillis) {
        this.number = number;
        this.paths = paths;
        this.fabric = fabric;
        writePower(false);
        this.watchdog = new WatchdogTimer(folder().resolve("watchdog"), watchdogMillis, this::resetIfOn);
    }

    /** Its name, {@code host<N>}. */
    public String name() {
        return "host" + number;
    }

    /** N, from 1. */
    public int number() {
        return number;
    }

    /** Its address on that network. */
    public String address(Network network) {
        return network.address(FIRST_ADDRESS + number);
    }

    /** Its folder, the same inside and outside of it. */
    public Path folder() {
        return paths.host("host" + number);
    }

    /** Its watchdog. */
    public WatchdogTimer watchdog() {
        return watchdog;
    }

    /**
     * Lets its keeper reach the BMC, or not, in this boot and later ones. A keeper begins within a second. Off: when
     * this returns, the BMC shows no sign of life at all, not even a stopped one.
     */
    public void signOfLife(boolean on) {
        Path link = folder().resolve("ipmi");
        Path socket = paths.bmc(name()).resolve(BmcSimulator.IN_BAND);
        delete(link);
        if (on) {
            Shell.run("ln", "-s", socket.toString(), link.toString());
        } else if (Files.exists(socket)) {
            BmcSimulator.clearTimer(socket);
        }
    }

    /** True while it has power. */
    public synchronized boolean poweredOn() {
        return machine.filter(Machine::alive).isPresent();
    }

    /** Presses the power button: it boots. Does nothing when it has power. */
    public synchronized void powerOn() {
        if (poweredOn()) {
            return;
        }
        delete(folder().resolve("cabled"));
        Machine booted = Machine.start(
                folder().resolve("console.log"),
                "bash",
                paths.bin().resolve("host-init.sh").toString(),
                String.valueOf(number));
        for (Network network : ALL) {
            fabric.plug(booted.pid(), port(), network, FIRST_ADDRESS + number);
        }
        machine = Optional.of(booted);
        boots++;
        writePower(true);
        write(folder().resolve("cabled"), "");
    }

    /**
     * Its power goes. Cables first, so that no FIN or RST leaves; then every process at once.
     *
     * @return CLOCK_BOOTTIME just before, in nanoseconds
     */
    public synchronized long powerCut() {
        long before = Clock.bootNanos();
        machine.filter(Machine::alive).ifPresent(running -> {
            fabric.pull(port(), ALL);
            running.kill();
            fabric.remove(port(), ALL);
        });
        // Not before: a last food would arm it again.
        watchdog.disarm();
        machine = Optional.empty();
        hung = false;
        writePower(false);
        return before;
    }

    /**
     * It freezes, as in a kernel panic. The switches mute it, because the kernel that all lab hosts share would go on
     * answering for it. Only its BMC or its watchdog ends that.
     *
     * @return CLOCK_BOOTTIME just before, in nanoseconds
     */
    public synchronized long hang() {
        Machine running = requirePower();
        long before = Clock.bootNanos();
        fabric.mute(port(), ALL);
        ProcessTable.stopAll(running.pidNamespace());
        hung = true;
        return before;
    }

    /** Resets it if it hangs. */
    public synchronized void endHang() {
        if (hung) {
            reset();
        }
    }

    /** Which of its boots runs, from 1; 0 while it has no power. */
    public synchronized int boot() {
        return poweredOn() ? boots : 0;
    }

    /** A hardware reset: the power goes and comes back. */
    public synchronized void reset() {
        powerCut();
        powerOn();
    }

    /** A watchdog that runs out just as the BMC switches off must not switch on again. */
    private synchronized void resetIfOn() {
        if (poweredOn()) {
            reset();
        }
    }

    /** Pulls these cables. @return CLOCK_BOOTTIME just before, in nanoseconds */
    public synchronized long pull(Network... networks) {
        requirePower();
        long before = Clock.bootNanos();
        fabric.pull(port(), networks);
        return before;
    }

    /** Puts them in again. */
    public synchronized void insert(Network... networks) {
        requirePower();
        fabric.insert(port(), networks);
    }

    /** The agent's process, unless it is down just now. */
    public Optional<ProcessTable.Entry> agent() {
        return process(AGENT);
    }

    /** The lease keeper's process, unless it is down just now. */
    public Optional<ProcessTable.Entry> keeper() {
        return process("io.holdfast.agent.KeeperMain");
    }

    /** The management nodes' arbiter, unless it is elsewhere or down just now. */
    public Optional<ProcessTable.Entry> arbiter() {
        return process("/usr/bin/garbd");
    }

    /** The libvirtd process, unless it is down just now. */
    public Optional<ProcessTable.Entry> libvirtd() {
        return process("/usr/sbin/libvirtd");
    }

    /** The QEMU process of that VM on this host. */
    public Optional<ProcessTable.Entry> qemu(String vm) {
        return process(
                "guest=" + vm, line -> QemuWatch.guest(line).map(QemuWatch::vm).equals(Optional.of(vm)));
    }

    /** What libvirt calls that VM's domain on this host. */
    public String domain(String vm) {
        return qemu(vm).flatMap(qemu -> QemuWatch.guest(ProcessTable.commandLine(qemu.pid())))
                .orElseThrow(() -> new LabException(vm + " does not run on " + name()));
    }

    /**
     * Kills with that signal, and returns CLOCK_BOOTTIME just before, in nanoseconds. @throws LabException when it
     * doesn't run
     */
    public long signal(Optional<ProcessTable.Entry> process, String what, String signal) {
        ProcessTable.Entry found = process.orElseThrow(
                () -> new LabException(what + " does not run on " + name() + "; see its logs in " + folder()));
        long before = Clock.bootNanos();
        ProcessTable.signal(found.pid(), signal);
        return before;
    }

    /** Runs a command as one of the host's own processes and returns what it printed. */
    public String run(String... command) {
        return Shell.feed("", requirePower().fullyInside(List.of(command)));
    }

    /** Its first process, unless it has no power. */
    public synchronized Optional<Machine> machine() {
        return machine.filter(Machine::alive);
    }

    /** Hands the agent what it needs to connect; it starts as soon as this is complete. */
    public void enrol(Map<String, String> files) {
        Path folder = folder().resolve("enrolment");
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new LabException("the folder " + folder + " can't be made", e);
        }
        files.forEach((name, content) -> write(folder.resolve(name), content));
        write(folder.resolve("complete"), "");
    }

    /** Copies libvirt's knowledge of QEMU, which takes seconds to find out, from a host that has it. */
    public void warm(Path capabilities) {
        if (Files.isDirectory(capabilities)) {
            copy(capabilities, folder().resolve("libvirt/cache/qemu/capabilities"));
        }
    }

    /** Where libvirt keeps that knowledge. */
    public Path capabilities() {
        return folder().resolve("libvirt/cache/qemu/capabilities");
    }

    /** The command lines of its processes that hold this text. */
    public synchronized List<String> commandLines(String text) {
        return machine.filter(Machine::alive).stream()
                .flatMap(host -> ProcessTable.find(host.pidNamespace(), text).stream())
                .map(entry -> ProcessTable.commandLine(entry.pid()))
                .toList();
    }

    private Optional<ProcessTable.Entry> process(String text) {
        return process(text, line -> !line.startsWith("/bin/bash"));
    }

    private Optional<ProcessTable.Entry> process(String text, Predicate<String> commandLine) {
        Optional<Machine> running;
        synchronized (this) {
            running = machine.filter(Machine::alive);
        }
        return running.flatMap(host -> ProcessTable.find(host.pidNamespace(), text).stream()
                .filter(entry -> commandLine.test(ProcessTable.commandLine(entry.pid())))
                .findFirst());
    }

    private synchronized Machine requirePower() {
        return machine.filter(Machine::alive)
                .orElseThrow(
                        () -> new LabException(name() + " has no power; switch it on first (power-on " + name() + ")"));
    }

    /** Its name in the ports of the switches. */
    public String port() {
        return "h" + number;
    }

    private void writePower(boolean on) {
        write(folder().resolve("power"), on ? "1" : "0");
    }

    public static void write(Path file, String content) {
        try {
            Files.writeString(file, content);
        } catch (IOException e) {
            throw new LabException("the file " + file + " can't be written: " + e.getMessage(), e);
        }
    }

    public static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new LabException("the file " + file + " can't be deleted: " + e.getMessage(), e);
        }
    }

    /** Copies a folder with what is in it. */
    public static void copy(Path from, Path to) {
        try {
            Files.walkFileTree(from, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
                        throws IOException {
                    Files.createDirectories(to.resolve(from.relativize(folder).toString()));
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    Files.copy(file, to.resolve(from.relativize(file).toString()), StandardCopyOption.REPLACE_EXISTING);
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new LabException("the folder " + from + " can't be copied to " + to + ": " + e.getMessage(), e);
        }
    }
}
