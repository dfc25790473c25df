package io.holdfast.lab.installation;

import static io.holdfast.lab.system.LabException.require;

import io.holdfast.lab.machines.CountingGuest;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.machines.StorageServer;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Parallel;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * What {@link Installation} does around the page on SANs. A SAN needs a kernel with a device mapper, so the second and
 * third server boot their installed disks as virtual machines. The first server only manages from then on.
 */
public final class InstalledSan {
    public static final Path PAGE = Path.of("docs/guides/san.md");

    /** Debian's installer brings the first two to every server. */
    static final List<String> PACKAGES =
            List.of("linux-image-cloud-amd64", "apparmor", "lvm2", "multipath-tools", "open-iscsi");

    private static final String VM = "counter";
    public static final String WWID_ON_PAGE = "3600a098038304437415d4b6a59684a52";
    /** As tgt names the first LUN of its second target. */
    public static final String WWID = "360000000000000000e00000000020001";

    /** Of 64 KiB: more than the two headrooms that the guest's volume begins with. */
    private static final int CLUSTERS = 200;

    private static final long LIMIT_MILLIS = 400_000;

    private final List<DebianServer> servers;
    private final StorageServer storage;
    private final LabPaths paths = LabPaths.INSIDE;
    private final Path lun = paths.san().resolve("array.img");

    InstalledSan(List<DebianServer> servers, StorageServer storage) {
        this.servers = servers;
        this.storage = storage;
    }

    /** As readers put in the WWID of their own LUN. tgt fails the trial, so it gets reservations only when asked. */
    public static String named(String page) {
        return page.replace("--san " + WWID_ON_PAGE, "--san " + WWID + " --reservations");
    }

    /** Serves that file as the LUN {@link #WWID}, over two networks. */
    public static void serve(StorageServer storage, Path lun) {
        storage.addPortal();
        storage.administer("""
                truncate -s 4G %1$s
                tgtadm --lld iscsi --tid 2 --op new --mode target -T iqn.2026-11.com.example:array
                tgtadm --lld iscsi --tid 2 --op new --mode logicalunit --lun 1 -b %1$s
                tgtadm --lld iscsi --tid 2 --op bind --mode target -I ALL
                """.formatted(lun));
    }

    String bootOwnKernels() {
        serve(storage, lun);
        // The emulated hosts would starve beside a Linux guest, and need long for everything.
        first().type("""
                holdfast vm stop --force web1
                until holdfast vm show web1 | grep -q 'STATE *stopped'; do sleep 0.5; done
                holdfast rule remove web1-hosts
                holdfast vm delete web1
                holdfast datastore remove san
                holdfast cluster set default --lease-profile array --start-timeout-millis 300000
                systemctl disable --now holdfast-agent.path holdfast-agent holdfast-keeper
                holdfast host remove server1
                """);
        Parallel.run(hosts().stream()
                .<Runnable>map(host -> () -> {
                    host.type("sync");
                    host.bootOwnKernel(first());
                })
                .toList());
        until(() -> count("holdfast host list", " connected ") == hosts().size(), "the hosts are not back");
        return "Linux " + hosts().getFirst().type("uname -r").strip();
    }

    String startVm() {
        try {
            first().bring(CountingGuest.disk(paths.root()));
        } catch (IOException e) {
            throw new LabException("the guest's disk can't be made: " + e.getMessage(), e);
        }
        awaitWhole();
        first().type("""
                holdfast volume upload counter counter.qcow2 --datastore array
                holdfast vm create counter --cpu 1 --memory 64MiB --disk array:counter:64MiB --disk-bus virtio-blk --start
                """);
        CountingGuest.writingTo(lun);
        require(
                host().type("cat /proc/$(pidof qemu-system-x86_64)/attr/current")
                        .contains("(enforce)"),
                "AppArmor does not confine the guest");
        return "on " + host().name() + ", confined by AppArmor";
    }

    String grow() {
        return paused(guest -> {
            int all = guest.fill(CLUSTERS);
            until(() -> guest.filled() >= all, "the volume does not grow");
        });
    }

    String losePath() {
        DebianServer host = host();
        return paused(_ -> {
            host.pull(Network.STORAGE);
            until(() -> count("holdfast alarm list --json", "alarm-last-path") > 0, "no alarm about the last path");
            host.insert(Network.STORAGE);
            awaitWhole();
        });
    }

    String move() {
        DebianServer other = other();
        return paused(_ -> {
            first().type("holdfast vm move " + VM + " " + other.name());
            until(() -> runsOn(other), "the guest does not move");
        });
    }

    /** The guest then writes its count to another place of the LUN. */
    String snapshot() {
        first().type("holdfast snapshot create " + VM + " before");
        CountingGuest.writingTo(lun);
        return "the guest writes on";
    }

    /** Nobody types anything on the host that comes back. */
    String hostLost() {
        DebianServer victim = host();
        DebianServer other = other();
        String told = paused(_ -> {
            victim.powerCut();
            until(() -> runsOn(other), "no failover");
        });
        victim.powerOn();
        awaitWhole();
        return told + "; " + victim.name() + " has found its paths again";
    }

    private String paused(Consumer<CountingGuest> action) {
        CountingGuest guest = CountingGuest.writingTo(lun);
        long pause = guest.longestPause(() -> action.accept(guest));
        require(guest.falls() == 0, "the guest's count fell: a lost write, or a second writer");
        return String.format(Locale.ROOT, "the guest paused %.1f s", pause / 1e3);
    }

    private void awaitWhole() {
        String show = "holdfast datastore show array --json";
        until(
                () -> count(show, "\"up\":true") == 2 * hosts().size()
                        && count(show, "\"canBeLockedOut\":true") == hosts().size(),
                "not every host has two paths and can be locked out");
    }

    private int count(String command, String text) {
        return first().answer(command).split(Pattern.quote(text), -1).length - 1;
    }

    private boolean runsOn(DebianServer server) {
        return first().answer("holdfast vm list").matches("(?s).*" + VM + " +running +" + server.name() + ".*");
    }

    private void until(BooleanSupplier holds, String late) {
        Waiting.until(
                holds,
                3000,
                LIMIT_MILLIS,
                () -> late + ":\n" + first().answer("holdfast host list; holdfast vm list; holdfast alarm list"));
    }

    private DebianServer host() {
        return Installation.host(servers, VM);
    }

    private DebianServer other() {
        return hosts().get(1 - hosts().indexOf(host()));
    }

    private List<DebianServer> hosts() {
        return servers.subList(1, servers.size());
    }

    private DebianServer first() {
        return servers.getFirst();
    }
}
