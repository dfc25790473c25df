package io.holdfast.lab.guests;

import static io.holdfast.lab.guests.RealGuestTrial.BOOT_MILLIS;
import static io.holdfast.lab.guests.RealGuestTrial.CHANGE_MILLIS;
import static io.holdfast.lab.guests.RealGuestTrial.patiently;
import static io.holdfast.lab.guests.RealGuestTrial.same;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Fault;
import io.holdfast.lab.Lab;
import io.holdfast.lab.Operator;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The life of a Debian guest with two disks and two adapters. After each step it says from inside what it has. */
final class GuestRound {
    /** In the order in which they are played. The last three need the original off, and the very last deletes it. */
    static final List<String> CASES = List.of(
            "rescue",
            "revert-memory",
            "clone",
            "restore",
            "revert",
            "failover",
            "slow-boot",
            "template",
            "import-beside",
            "import");

    private static final String VM = "web1";
    private static final String ADDRESS = Network.BUSINESS.address(50);
    private static final String CUSTOMIZED_ADDRESS = Network.BUSINESS.address(51);
    /** Longer than a guest's clock may be wrong. */
    private static final long SNAPSHOT_AGE_MILLIS = 6_000;

    private final RealGuestTrial trial;
    private final Lab lab;
    private final Cluster cluster;
    private final Path folder;
    private final String gateway;
    private final DhcpServer dhcp;
    private final InsideView web;
    private boolean off;

    GuestRound(RealGuestTrial trial) {
        this.trial = trial;
        lab = trial.session().lab();
        cluster = trial.session().cluster();
        folder = lab.paths().root();
        gateway = RealGuestTrial.addGateway();
        dhcp = new DhcpServer(folder, gateway);
        web = new InsideView(lab, VM);
    }

    /** After a case has failed, the next ones are still played, because each boot is dear. */
    void play(Path image, List<String> cases) {
        trial.step("deploy", () -> deploy(image));
        List<String> failed = new ArrayList<>();
        for (String name : CASES.stream().filter(cases::contains).toList()) {
            try {
                trial.step(name, work(name));
            } catch (LabException shown) {
                failed.add(name);
            }
        }
        LabException.require(failed.isEmpty(), "these cases have failed: " + String.join(", ", failed));
    }

    private Supplier<String> work(String name) {
        return switch (name) {
            case "rescue" -> this::rescue;
            case "revert-memory" -> this::revertMemory;
            case "clone" -> this::cloneAndCustomize;
            case "restore" -> this::restoreBeside;
            case "revert" -> this::revertDisks;
            case "failover" -> this::failOver;
            case "slow-boot" -> this::cureSlowBoot;
            case "template" -> this::deployTemplate;
            case "import-beside" -> this::importBeside;
            default -> this::importInPlace;
        };
    }

    private String deploy(Path image) {
        Operator.type(lab, "image upload --name debian", image.toString());
        type("vm create %s --image debian --disk store:2GiB --disk store:64MiB --cpu 1 --memory 384MiB --firmware bios"
                        .formatted(VM)
                + " --nic business --nic business --user %s --ssh-key %s --address %s/24 --gateway %s"
                        .formatted(SshGuest.USER, new SshGuest(folder).publicKeyFile(), ADDRESS, gateway));
        start(web, ADDRESS);
        web.run("""
                data=$(lsblk -dnrpo NAME,SIZE | sed -n 's/ 64M$//p')
                mkfs.ext4 -q -L data $data
                echo 'LABEL=data /data ext4 defaults 0 2' >>/etc/fstab
                mount --mkdir $data /data""");
        writeNotes("deployed");
        web.expect("routes", gateway + "@eth0 " + gateway + "@eth1")
                .expect("awaited", "eth0")
                .expect("disks", "2G 64M")
                .expect("root", "2G")
                .expect("netplan", "50-cloud-init.yaml")
                .expect("users", SshGuest.USER)
                .expect("menu", "0")
                .expect("failed", "")
                .expectNew("slots", "machine", "key", "boot");
        return check(web);
    }

    private String rescue() {
        String sent = folder.resolve("sent").toString();
        String back = folder.resolve("back").toString();
        Shell.run("dd", "if=/dev/urandom", "of=" + sent, "bs=1001", "count=700", "status=none");
        type("vm copy " + sent + " " + VM + ":/root/file");
        same(
                "the copy",
                "600 " + Shell.run("sha256sum", sent).substring(0, 64),
                web.run("echo $(stat -c %a /root/file) $(sha256sum /root/file | cut -c -64)"));
        type("vm copy " + VM + ":/root/file " + back);
        Shell.run("cmp", sent, back);

        // Libvirt would give the guest agent up after an answer of this size.
        String flood = web.run("yes | head -c 12000000");
        LabException.require(flood.contains("y\ny\n") && flood.length() < 600_000, "a long output was not cut");

        String password = "a: \"密码\" $x";
        System.setIn(new ByteArrayInputStream((password + "\n").getBytes(StandardCharsets.UTF_8)));
        type("vm password " + VM + " " + SshGuest.USER);
        String compare = "perl -e '$h = (getpwnam shift)[1]; print crypt(shift, $h) eq $h ? 1 : 0' %s '%s'";
        same("'the password fits'", "1", web.run(compare.formatted(SshGuest.USER, password)));
        return "a file went in and out, and the password is set";
    }

    private String revertMemory() {
        writeNotes("warm");
        type("snapshot create " + VM + " warm --memory");
        web.run("echo lost | tee /note /data/note; sync");
        Waiting.pause(SNAPSHOT_AGE_MILLIS);
        type("snapshot revert " + VM + " warm --restart");
        String found = check(web);
        type("snapshot delete " + VM + " warm");
        return found;
    }

    private String cloneAndCustomize() {
        setMenu(2);
        writeNotes("cloned");
        type("vm clone %s web2 --customize --address %s/24 --gateway %s".formatted(VM, CUSTOMIZED_ADDRESS, gateway));
        InsideView clone = web.copyAs("web2")
                .expect("menu", "1")
                .expect("netplan", "50-holdfast.yaml")
                .expectNew("machine", "key", "boot");
        setMenu(0);
        String found;
        try {
            start(clone, CUSTOMIZED_ADDRESS);
            patiently(BOOT_MILLIS, () -> {
                JsonNode customization = lab.client().get("/vms/web2/customization");
                LabException.require(
                        List.of("done", "failed")
                                .contains(customization.path("state").asText()),
                        customization.toString());
                return "";
            });
            same(
                    "the customization",
                    "done",
                    lab.client().get("/vms/web2/customization").path("state").asText());
            found = check(clone) + "; " + check(web);
        } finally {
            cluster.stop("web2");
        }
        return found + "; " + bootWithoutSeed(clone);
    }

    /** The plain clone of a customized guest has no seed. Cloud-init runs all the same, and must change nothing. */
    private String bootWithoutSeed(InsideView customized) {
        type("vm clone " + customized.vm() + " web5");
        InsideView copy = customized.copyAs("web5").expectNew("boot");
        try {
            start(copy, customized.expected("name"), CUSTOMIZED_ADDRESS);
            String found = check(copy);
            same("cloud-init's instance", "iid-datasource-none", copy.run("cat /var/lib/cloud/data/instance-id"));
            String clean = """
                    cloud-init clean >/dev/null 2>&1
                    echo $(ls /etc/netplan) $(ls /etc/cloud/cloud.cfg.d | grep holdfast)""";
            same(
                    "what cloud-init gets back",
                    "50-cloud-init.yaml",
                    patiently(2 * CHANGE_MILLIS, () -> copy.run(clean)));
            return "without a seed, " + found;
        } finally {
            cluster.stop("web5");
        }
    }

    private void setMenu(int seconds) {
        web.run("sed -i 's/timeout=.*/timeout=" + seconds + "/' /boot/grub/grub.cfg; sync");
    }

    private String restoreBeside() {
        writeNotes("saved");
        lab.client()
                .put(
                        "/backup-repositories/nas",
                        Map.of("location", folder.resolve("store/nas").toString(), "password", "a long passphrase"));
        type("vm-backup create " + VM);
        InsideView copy = web.copyAs("web3");
        writeNotes("later");
        type("vm-backup restore " + VM + " --name web3");
        return bootWithNewSeed(copy) + "; " + borrowDisk("web3");
    }

    /** A copy with new MAC addresses gets its own name and keys from cloud-init, and its addresses by DHCP. */
    private String bootWithNewSeed(InsideView copy) {
        try {
            start(copy.expectNew("key", "boot"), dhcp.reserve(macs(copy.vm()).getFirst()));
            return check(copy);
        } finally {
            cluster.stop(copy.vm());
        }
    }

    private String borrowDisk(String owner) {
        type("vm lend " + owner + " disk1 --to " + VM);
        String read = """
                mount -o ro $(lsblk -dnrpo NAME,SIZE,MOUNTPOINT | sed -n 's/ 64M $//p') /mnt
                cat /mnt/note
                umount /mnt""";
        same("the note on the lent disk", "saved", patiently(CHANGE_MILLIS, () -> web.run(read)));
        type("vm lend " + owner + " disk1 --back");
        return check(web);
    }

    private String revertDisks() {
        writeNotes("cold");
        type("snapshot create " + VM + " cold");
        web.run("echo lost | tee /note /data/note; sync");
        type("snapshot revert " + VM + " cold --restart");
        awaitBoot(web.expectNew("boot"));
        return check(web);
    }

    private String failOver() {
        writeNotes("synced");
        web.run("sync");
        String lost = lab.client().vm(VM).host().name();
        String former = latestFailover().path("id").asText();
        lab.apply(new Fault.Call(Fault.POWER_CUT, Optional.of(lost), Optional.empty()));
        long millis = awaitAnswerAfter(former);
        awaitBoot(web.expectNew("boot"));
        same("'the same host'", false, lab.client().vm(VM).host().name().equals(lost));
        lab.restore();
        return "answers after " + millis / 1000 + " s; " + check(web);
    }

    /** Each cure is what the check advises. */
    private String cureSlowBoot() {
        String dead = macs(VM).getLast();
        String menu = "sed -i 's/^GRUB_TIMEOUT=.*/GRUB_TIMEOUT=%d/' /etc/default/grub; update-grub; ";
        web.run(menu.formatted(30) + "sed -i /optional:/d /etc/netplan/*.yaml; sync");
        type("vm nic " + VM + " " + dead + " --disconnect");
        type("drill allow " + VM);
        long slowMillis = drill();
        patiently(CHANGE_MILLIS, () -> {
            String said = Operator.answer(lab, "check").replaceAll("\\s+", " ");
            for (String words : List.of(VM + " (30 s)", "GRUB_TIMEOUT=1", VM + " (eth1, 120 s)", "optional: true")) {
                LabException.require(said.contains(words), "the check does not say '" + words + "': " + said);
            }
            return said;
        });
        web.run(menu.formatted(1) + "sed -i '/^    nic1:/a\\      optional: true' /etc/netplan/*.yaml; sync");
        long curedMillis = drill();
        type("vm nic " + VM + " " + dead + " --connect");
        String times =
                "answers after " + slowMillis / 1000 + " s, and after the advice after " + curedMillis / 1000 + " s";
        check(web.expect("menu", "1").expectNew("boot"));
        patiently(CHANGE_MILLIS, () -> same("the address in the search", true, isListed(ADDRESS)) + "");
        LabException.require(
                !lab.client().get("/readiness").toString().contains("guest-boot"), "the check still names the guest");
        LabException.require(3 * curedMillis <= slowMillis, times + ", which is more than a third");
        return times;
    }

    /** The host reports a guest's addresses together with its waits. */
    private boolean isListed(String address) {
        return lab.client().get("/search?q=" + address).toString().contains(VM);
    }

    /** Returns the time until the guest has answered. */
    private long drill() {
        String former = latestFailover().path("id").asText();
        lab.restore();
        // A drill is refused until the cluster is well again.
        patiently(3 * CHANGE_MILLIS, () -> {
            cluster.liftHolds();
            return type("drill run vm " + VM + " --dry-run");
        });
        lab.client().post("/clusters/default/drills", Map.of("kind", "vm", "target", VM));
        long millis = awaitAnswerAfter(former);
        awaitBoot(web);
        return millis;
    }

    private JsonNode latestFailover() {
        return lab.client().get("/failovers").at("/items/0");
    }

    private long awaitAnswerAfter(String formerFailover) {
        return Long.parseLong(patiently(BOOT_MILLIS, () -> {
            JsonNode failover = latestFailover();
            JsonNode millis = failover.at("/vms/0/answeredAfterMillis");
            LabException.require(
                    !failover.path("id").asText().equals(formerFailover) && millis.isNumber(),
                    "no new failover tells that the guest answers");
            return millis.asText();
        }));
    }

    private void shutDown() {
        if (!off) {
            writeNotes("final");
            type("vm stop " + VM);
            off = true;
        }
        cluster.awaitState(VM, "stopped");
    }

    private String deployTemplate() {
        shutDown();
        type("template create " + VM + " golden");
        type("template deploy golden web6");
        return bootWithNewSeed(web.copyAs("web6"));
    }

    private Path export() {
        shutDown();
        Path ova = folder.resolve("web1.ova");
        if (!Files.exists(ova)) {
            type("vm export " + VM + " " + ova);
        }
        return ova;
    }

    private String importBeside() {
        type("import " + export() + " --name web7 --datastore store");
        return bootWithNewSeed(web.copyAs("web7"));
    }

    /** With its own MAC addresses the guest keeps its name, address, users and keys. */
    private String importInPlace() {
        Path ova = export();
        String uuid = lab.client().vm(VM).id();
        type("vm delete " + VM);
        type("import " + ova + " --name web4 --datastore store --start");
        InsideView imported = web.copyAs("web4").expect("uuid", uuid);
        awaitBoot(imported.expectNew("boot"));
        return check(imported);
    }

    /** Starts a guest that has new adapters, and must take its VM's name. */
    private void start(InsideView guest, String firstAddress) {
        start(guest, guest.vm(), firstAddress);
    }

    private void start(InsideView guest, String name, String firstAddress) {
        List<String> macs = macs(guest.vm());
        guest.expect("name", name)
                .expect("uuid", lab.client().vm(guest.vm()).id())
                .expect("macs", String.join(" ", macs))
                .expect("addresses", firstAddress + "/24 " + dhcp.reserve(macs.getLast()) + "/24");
        type("vm start " + guest.vm());
        awaitBoot(guest);
    }

    private static void awaitBoot(InsideView guest) {
        patiently(BOOT_MILLIS, () -> guest.run("systemctl is-system-running --wait || true"));
    }

    /** An adapter that holds no boot up may get its address a moment later. */
    private static String check(InsideView guest) {
        return patiently(CHANGE_MILLIS, guest::check);
    }

    /** They are not flushed, so only a frozen file system brings them into a copy. */
    private void writeNotes(String note) {
        web.run("echo " + note + " | tee /note /data/note");
        web.expect("notes", note + " " + note);
    }

    private List<String> macs(String vm) {
        return lab.client().vm(vm).nics().stream().map(nic -> nic.mac()).toList();
    }

    private String type(String command) {
        return Operator.type(lab, command);
    }
}
