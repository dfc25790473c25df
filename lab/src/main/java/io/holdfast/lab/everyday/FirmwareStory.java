package io.holdfast.lab.everyday;

import io.holdfast.api.Api;
import io.holdfast.cli.output.Progress;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import io.holdfast.lab.walk.Site;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * A guest keeps one number in a variable of the real OVMF, and one in the real swtpm. It must find both again after the
 * work on its firmware volume. The walk over pairs has all other operations. Then the BIOS boots guests of other
 * platforms.
 */
public final class FirmwareStory {
    private static final String MAKER = "lab/src/main/resources/io/holdfast/lab/firmware/disk.sh";
    private static final String ONE = Site.DATASTORES.getFirst();
    private static final String TWO = Site.DATASTORES.getLast();
    private static final String SMALL = " --cpu 1 --memory 128MiB";

    private final WalkSite site;
    private String encryption = "none";

    FirmwareStory(WalkSite site) {
        this.site = site;
    }

    @Command(
            name = "firmware",
            mixinStandardHelpOptions = true,
            description = "UEFI variables and the TPM follow a disk, a later VM and an OVA. Imported guests boot.")
    public static final class Run implements Callable<Integer> {
        @Option(names = "--storage", defaultValue = "directory", description = "directory (default), ceph or san")
        String storage = "";

        @Option(names = "--encrypted", description = "encrypt the VM after its first boot")
        boolean encrypted;

        @Option(names = "--keep", description = "keep the lab's folder (logs, disks) at the end")
        boolean keep;

        @Override
        public Integer call() {
            return WalkSite.tell(storage, keep, (site, progress) -> new FirmwareStory(site).tell(progress, encrypted));
        }
    }

    void tell(Progress progress, boolean encrypt) {
        Cluster.step(progress, "Windows 11", _ -> windows());
        Cluster.step(progress, "first boot", _ -> firstBoot());
        if (encrypt) {
            Cluster.step(progress, "encryption", _ -> encrypt());
        }
        Cluster.step(progress, "disk moves", _ -> diskMoves());
        Cluster.step(progress, "kept for a later VM", _ -> kept());
        Cluster.step(progress, "export and import", _ -> exported(encrypt));
        Cluster.step(progress, "guest of Proxmox", _ -> new KvmImports(site).proxmox());
        Cluster.step(progress, "guest of libvirt", _ -> new KvmImports(site).libvirt());
    }

    private String windows() {
        site.type("vm create desk --os win11 --disk " + ONE + ":8MiB" + SMALL);
        start("desk");
        requireOn("desk", ONE);
        remove("desk");
        return "its hardware starts on one datastore alone";
    }

    private String firstBoot() {
        Path folder = site.folder().resolve("firmware");
        Shell.run("bash", Programs.here().home().resolve(MAKER).toString(), folder.toString());
        site.type("image upload " + folder.resolve("disk.raw") + " --name counter --datastore " + ONE);
        site.type("vm create a --image counter --firmware uefi --tpm --disk-bus virtio-blk" + SMALL);
        start("a");
        sees("a", 0, 0);
        return count("a", 1);
    }

    private String encrypt() {
        site.type("encryption create-recovery-key --output " + WalkSite.RECOVERY_KEY);
        site.type("encryption confirm-recovery-key --file " + WalkSite.RECOVERY_KEY);
        stop("a");
        site.type("vm encrypt a");
        encryption = "full";
        start("a");
        return sees("a", 1, 1);
    }

    private String diskMoves() {
        site.type("volume move a disk0 --datastore " + TWO);
        requireOn("a", TWO);
        count("a", 2);
        site.type("volume move a disk0 --datastore " + ONE);
        requireOn("a", ONE);
        return "the firmware goes with the first disk, there and back";
    }

    private String kept() {
        stop("a");
        Api.Disk disk = site.client().vm("a").disks().getFirst();
        String file = site.client().vm("a").firmwareVolume().volume();
        String firmware = site.client().items("/volumes").stream()
                .filter(volume -> volume.path("file").asText().equals(file))
                .map(volume -> volume.path("name").asText())
                .findFirst()
                .orElseThrow();
        site.type("vm delete a --keep-firmware");
        site.type("vm create d --firmware uefi --tpm --firmware-volume " + firmware + " --disk-bus virtio-blk --disk "
                + disk.datastore().name() + ":" + disk.volume() + SMALL);
        start("d");
        return sees("d", 2, 2);
    }

    private String exported(boolean encrypted) {
        stop("d");
        String whole = site.folder().resolve("d.ova").toString();
        String withoutTpm = site.folder().resolve("without-tpm.ova").toString();
        String export = "vm export d " + (encrypted ? "--decrypt " : "");
        site.type(export + whole + " --with-tpm");
        site.type(export + withoutTpm);
        String uuid = site.client().vm("d").id();
        remove("d");
        String options = " --datastore " + ONE + (encrypted ? " --encrypted" : "");
        site.type("import " + withoutTpm + " --name e" + options);
        site.type("import " + whole + " --name f" + options);
        LabException.require(site.client().vm("e").biosUuid().equals(uuid), "e has lost its BIOS UUID");
        start("e");
        String seen = sees("e", 2, 0);
        remove("e");
        start("f");
        seen += ", and " + sees("f", 2, 2);
        remove("f");
        return seen;
    }

    private void start(String vm) {
        site.type("vm start " + vm);
        until(() -> state(vm).equals("running"), vm + " does not start");
    }

    private void stop(String vm) {
        site.type("vm stop --force " + vm);
        until(() -> state(vm).equals("stopped"), vm + " does not stop");
    }

    private void remove(String vm) {
        stop(vm);
        String file = site.client().vm(vm).firmwareVolume().volume();
        site.type("vm delete --disks " + vm);
        until(() -> !text("/volumes").contains(file), "the keys of " + vm + " outlive it");
    }

    private void requireOn(String vm, String datastore) {
        Api.Vm shown = site.client().vm(vm);
        if (!shown.firmwareVolume().datastore().name().equals(datastore)) {
            throw new LabException("the firmware of " + vm + " is not on " + datastore + ": " + shown);
        }
    }

    private String count(String vm, int to) {
        press(vm);
        return sees(vm, to, to);
    }

    private void press(String vm) {
        site.run(host(vm), "virsh send-key " + site.client().vm(vm).id() + " KEY_A");
    }

    /** Only what the guest says from now on counts. */
    private String sees(String vm, int variable, int tpm) {
        String wanted = "uefi " + variable + " tpm " + tpm;
        int before = said(vm).size();
        Waiting.until(
                () -> said(vm).stream().skip(before).anyMatch(wanted::equals),
                1000,
                site.patienceMillis() * 2,
                () -> vm + " does not say '" + wanted + "', but "
                        + said(vm).stream().distinct().toList());
        LabException.require(site.client().vm(vm).encryption().equals(encryption), vm + " has changed its encryption");
        return vm + " sees " + wanted;
    }

    private List<String> said(String vm) {
        String logs = "$(ls -t /var/log/libvirt/qemu/" + vm + "-*console.log | head -1)";
        return site.run(host(vm), "grep -aho 'uefi . tpm .' " + logs + " || true")
                .lines()
                .map(String::strip)
                .toList();
    }

    private String host(String vm) {
        return site.client().vm(vm).host().name();
    }

    private String state(String vm) {
        return site.client().vm(vm).state();
    }

    private String text(String path) {
        return site.client().get(path).toString();
    }

    private void until(BooleanSupplier holds, String late) {
        Waiting.until(holds, 500, site.patienceMillis(), () -> late + ": " + text("/vms") + text("/alarms"));
    }
}
