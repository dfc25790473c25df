package io.holdfast.lab.kernels;

import io.holdfast.lab.Lab;
import io.holdfast.lab.machines.Fabric;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.Accelerator;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A host with a kernel of its own, for a SAN, NFS or KVM: a small VM with multipathd, libvirt, the agent and the lease
 * keeper.
 */
public final class SanHost implements AutoCloseable {
    private static final String NOTIFY_SOCKET = "/run/notify";

    /** In place of systemd: the watchdog's descriptor stays open in a socket that nobody reads. */
    private static final String DESCRIPTOR_STORE = """
            setsid perl -MSocket -e 'socket S, AF_UNIX, SOCK_DGRAM, 0; bind S, pack_sockaddr_un shift; sleep' \
                %1$s >/dev/null 2>&1 &
            until [ -S %1$s ]; do sleep 0.2; done
            """.formatted(NOTIFY_SOCKET);

    /** In place of a kind of storage: the host has {@code /dev/kvm}, and its QEMUs speak iSCSI themselves. */
    public static final String KVM = "kvm";

    private static final int MEBIBYTES = 1280;
    private static final int FIRST_ADDRESS = 10;
    /** Installed here, they would bring udev and an initial file system to this machine. */
    private static final String PACKAGES = "multipath-tools kpartx liburcu8 open-iscsi libopeniscsiusr libisns0 udev";

    private final int number;
    private final Lab lab;
    private final String storage;
    private final boolean resets;
    private final Fabric fabric;
    private volatile Optional<SmallVm> vm = Optional.empty();
    private Map<String, String> enrolment = Map.of();
    private Optional<Path> kernel = Optional.empty();
    private List<String> drives = List.of();
    private String beforeAgent = "true";
    private List<String> morePortals = List.of();
    private boolean storesWatchdog;
    private int spareMebibytes;

    /** For the parameters, see {@link SmallCluster}. */
    public SanHost(int number, Lab lab, String storage, boolean resets) {
        this.storage = storage;
        this.resets = resets;
        this.number = number;
        this.lab = lab;
        fabric = lab.fabric();
        for (Network network : Network.values()) {
            fabric.plugTap(port(), network);
        }
    }

    /** Downloads and unpacks the packages, once. The lab itself has no network for that. */
    public static void fetchPackages(Programs programs) {
        unpack(PACKAGES, packages(programs));
        SmallVm.fetchUserMode(programs);
    }

    /** Makes a folder with the files of these Debian packages, unless it is there. */
    static void unpack(String packages, Path folder) {
        if (!Files.isDirectory(folder)) {
            String script = """
                    rm -rf "$1.new"; mkdir -p "$1.new"; cd "$1.new"
                    apt-get -q download $2
                    for package in *.deb; do dpkg-deb -x "$package" root; done
                    mv root "$1"; rm -r "$1.new"
                    """;
            Shell.patiently(List.of("sh", "-ec", script, "sh", folder.toString(), packages));
        }
    }

    public static Path packages(Programs programs) {
        return programs.home().resolve(".tools/lab/san-packages");
    }

    public String name() {
        return "host" + number;
    }

    public String address(Network network) {
        return network.address(FIRST_ADDRESS + number);
    }

    private String port() {
        return "h" + number;
    }

    public void enrol(Map<String, String> files) {
        enrolment = files;
    }

    /**
     * From the next boot on: another kernel, drives and options as for {@link SmallVm}, and a script before keeper and
     * agent.
     */
    public void equip(Path otherKernel, List<String> moreDrives, String script) {
        kernel = Optional.of(otherKernel);
        drives = moreDrives;
        beforeAgent = script;
    }

    /** From its next start on, it also logs in to the targets behind these addresses. */
    public void alsoLogIn(List<String> portals) {
        morePortals = portals;
    }

    /** Begins to boot. The VM ends with the calling thread. Does nothing when it has power. */
    public boolean powerOn() {
        if (vm.isPresent()) {
            return false;
        }
        List<String> arguments = new ArrayList<>(List.of(String.valueOf(MEBIBYTES + spareMebibytes)));
        for (Network network : Network.values()) {
            arguments.add(network.port(port()) + "," + network.mac(FIRST_ADDRESS + number));
        }
        arguments.addAll(drives);
        Accelerator accelerator = storage.equals(KVM) ? Accelerator.forKvmHosts(Path.of("/")) : Accelerator.here();
        // An emulated host needs a minute to start its agent, and half a minute for each guest.
        boolean userMode = accelerator == Accelerator.TCG && kernel.isEmpty() && !storage.equals(KVM);
        vm = Optional.of(
                userMode
                        ? SmallVm.inUserMode(lab.programs(), number, arguments)
                        : kernel.map(other -> new SmallVm(lab.programs(), other, accelerator, arguments))
                                .orElseGet(() -> new SmallVm(lab.programs(), arguments)));
        tellBmc();
        return true;
    }

    private void tellBmc() {
        LabHost.write(lab.paths().host(name()).resolve("power"), vm.isPresent() ? "1" : "0");
    }

    /** From its next boot on, it has room for a guest of this size too. */
    public void makeRoom(int mebibytes) {
        spareMebibytes = mebibytes;
    }

    /** From its next start on, the time of its watchdog counts once, as under systemd. */
    public void storeWatchdog() {
        storesWatchdog = true;
    }

    /** After {@link #powerOn}: logs in to the storage, and starts libvirt, keeper and agent. */
    public void start() {
        run("modprobe softdog soft_noboot=" + (resets ? 0 : 1));
        startSystem("");
        enrolment.forEach(
                (name, content) -> run("printf %s " + Programs.quoted(List.of(content)) + " >/etc/holdfast/" + name));
        run(beforeAgent);
        List<String> agent = lab.programs().agent(Lab.AGENT_PROPERTIES);
        List<String> keeper = new ArrayList<>(agent);
        keeper.add(keeper.size() - 1, "--keeper");
        // Without a store the watchdog's time counts twice. That is too long for a lock-out, because tgt forgets.
        if (storesWatchdog || storage.equals("iscsi")) {
            run(DESCRIPTOR_STORE);
            keeper.addAll(0, List.of("env", "NOTIFY_SOCKET=" + NOTIFY_SOCKET));
        }
        for (List<String> program : List.of(keeper, agent)) {
            run("cd /etc/holdfast; setsid " + Programs.quoted(program) + " >>/run/agent.log 2>&1 &");
        }
    }

    /** In place of {@link #start}. Libvirt then listens, for live migrations by {@code virsh}. */
    public void startWithoutAgent() {
        startSystem(" listen");
    }

    private void startSystem(String more) {
        Path script = lab.programs().home().resolve(".tools/lab/guest-source/san-host.sh");
        Path packages = storage.equals("nfs") ? NfsServer.packages(lab.programs()) : packages(lab.programs());
        run("MORE_PORTALS='" + String.join(" ", morePortals) + "' bash " + script + " " + number + " " + packages + " "
                + storage + more);
    }

    public synchronized String run(String script) {
        return vm.orElseThrow(() -> new LabException(name() + " has no power")).run(script);
    }

    /** The id of its kernel's boot; empty after its watchdog has struck, for that ends the VM. */
    public String boot() {
        return answer("cat /proc/sys/kernel/random/boot_id");
    }

    /** The process ids of its QEMUs. */
    public String qemus() {
        return answer("pgrep '^qemu-system' || true");
    }

    public List<String> qemuCommandLines() {
        return answer("pgrep -a '^qemu-system' || true").lines().toList();
    }

    private String answer(String script) {
        try {
            return run(script).strip();
        } catch (LabException ended) {
            return "";
        }
    }

    /** These paths fall silent. */
    public void pull(Network... networks) {
        fabric.pull(port(), networks);
    }

    public void insert(Network... networks) {
        fabric.insert(port(), networks);
    }

    /** Copies its logs into the lab's folder, because they lie in its memory. */
    public void keepLogs() {
        if (vm.isPresent()) {
            Path file = lab.paths().host(name()).resolve("agent.log");
            try {
                LabHost.write(file, run("cat /run/agent.log /var/log/libvirt/qemu/* || true; dmesg | tail -n 100"));
            } catch (LabException ended) {
                LabHost.write(file, String.valueOf(ended.getMessage()));
            }
        }
    }

    /** Its power goes. */
    @Override
    public void close() {
        vm.ifPresent(SmallVm::close);
        vm = Optional.empty();
        tellBmc();
    }
}
