package io.holdfast.lab.vsphere;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Fault;
import io.holdfast.lab.machines.CountingGuest;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Imports through failures, a wave, and the ways out, with real hosts. Each throws when a promise is broken. */
record ImportStories(ImportSite site, Cluster cluster, Terminal terminal) {
    private static final long MEBIBYTES = 256;
    private static final long LIMIT_MILLIS = 300_000;

    void tell() throws IOException {
        terminal.line(fullCopy());
        terminal.line(ova());
        terminal.line(changedBlocks());
        terminal.line(lostHost());
        terminal.line(bootDisk());
        terminal.line(wave());
    }

    private static void require(boolean promise, String broken) {
        LabException.require(promise, broken);
    }

    private void restartManager() {
        site.lab.manager().kill();
        cluster.startManager();
    }

    private String fullCopy() throws IOException {
        Path raw = site.disk("DC0_C0_RP0_VM0", MEBIBYTES);
        site.vsphere.ask("off", "DC0_C0_RP0_VM0");
        site.vsphere.ask("rate", 30 * ImportSite.MIB);
        site.vsphere.ask("break", 50 * ImportSite.MIB, 1000);
        site.begin("DC0_C0_RP0_VM0", "full", false);
        site.await("full", 50, _ -> {});
        restartManager();
        site.await("full", 100, _ -> {});
        long served = Long.parseLong(site.vsphere.ask("served")) / ImportSite.MIB;
        require(ImportSite.equal(site.volume("full-disk0"), raw), "the full copy differs");
        require(served < MEBIBYTES * 5 / 4, "the copy began anew: " + served + " MiB were read");
        site.vsphere.ask("rate", 0);
        return "A full copy of " + MEBIBYTES + " MiB went on after a broken link and a killed manager; " + served
                + " MiB were read.";
    }

    private String ova() throws IOException {
        Path folder = Files.createDirectories(site.lab.paths().root().resolve("ova"));
        site.api.transfer("GET", "/vms/full/ova/content", folder.resolve("full.ova"));
        Shell.run("tar", "-xf", folder.resolve("full.ova").toString(), "-C", folder.toString());
        Path vmdk = folder.resolve("full-disk0.vmdk");
        Shell.run(
                "qemu-img",
                "compare",
                vmdk.toString(),
                site.volume("full-disk0").toString());
        site.api.post(
                "/volumes",
                Map.of(
                        "datastore",
                        ImportSite.DATASTORE,
                        "name",
                        "back",
                        "sizeBytes",
                        Files.size(vmdk),
                        "upload",
                        true));
        site.api.content("PUT", "back", vmdk);
        Shell.run(
                "qemu-img",
                "compare",
                site.volume("back").toString(),
                site.volume("full-disk0").toString());
        return "Its OVA holds the same disk for QEMU, and comes back the same.";
    }

    private String changedBlocks() throws IOException {
        site.api.post("/vms/full/actions/start", Map.of());
        var _ = CountingGuest.writingTo(site.volume("full-disk0"));
        Path copy = site.lab.paths().root().resolve("full.copy");
        JsonNode first = site.api.post("/vms/full/disk-exports", Map.of("client", "lab"));
        Shell.run("nbdcopy", uri(first), copy.toString());
        close(first);
        JsonNode second = site.api.post(
                "/vms/full/disk-exports",
                Map.of("client", "lab", "since", first.path("checkpoint").asText()));
        List<String> changed = Shell.run(
                        "nbdinfo", "--map=" + second.at("/disks/0/changes").asText(), uri(second))
                .lines()
                .map(line -> line.strip().replaceAll(" +", " "))
                .filter(line -> line.endsWith("dirty"))
                .toList();
        close(second);
        require(
                changed.equals(List.of("0 65536 1 dirty")),
                "the guest writes to its first block alone, not to " + changed);
        require(CountingGuest.countIn(copy) > 0, "the copy lacks what the guest has written");
        site.powerOff("full");
        require(ImportSite.equal(site.volume("full-disk0"), copy), "nbdcopy has read another disk");
        return "nbdcopy has read the running VM over TLS, and the next export names its one changed block.";
    }

    private String uri(JsonNode export) throws IOException {
        Path folder = Files.createDirectories(site.lab.paths().root().resolve("nbd-certificates"));
        Files.writeString(
                folder.resolve("ca-cert.pem"), export.path("authority").asText());
        Files.writeString(
                folder.resolve("client-cert.pem"), export.path("certificate").asText());
        Files.writeString(folder.resolve("client-key.pem"), export.path("key").asText());
        return export.at("/disks/0/uri").asText() + "?tls-certificates=" + folder;
    }

    private void close(JsonNode export) {
        site.api.post("/vms/full/disk-exports/" + export.path("checkpoint").asText() + "/actions/close", Map.of());
    }

    private String lostHost() throws IOException {
        String original = "DC0_C0_RP0_VM1";
        Path raw = site.disk(original, 4 * MEBIBYTES);
        site.vsphere.ask("rate", 30 * ImportSite.MIB);
        site.begin(original, "moved", true);
        Path volume = site.volume("moved-disk0");
        var _ = CountingGuest.writingTo(volume);
        site.vsphere.ask("rate", 2 * ImportSite.MIB);
        restartManager();
        site.vsphere.ask("on", original);
        awaitAlarm("alarm-import-source-ran", true);
        site.vsphere.ask("off", original);
        site.api.post("/imports/moved/actions/resume", Map.of("unchanged", true));
        awaitAlarm("alarm-import-source-ran", false);
        changePassword();
        String host = site.api.vm("moved").host().name();
        // Longer than a read is tried, so the guest is paused in its next boot.
        site.vsphere.ask("break", 8 * ImportSite.MIB, 30_000);
        site.lab.host(host).powerCut();
        site.vsphere.ask("rate", 20 * ImportSite.MIB);
        Waiting.until(
                () -> site.api.vm("moved").state().equals("running")
                        && !site.api.vm("moved").host().name().equals(host),
                200,
                LIMIT_MILLIS,
                () -> "the VM does not come back: " + site.api.vm("moved"));
        require(site.api.get("/imports/moved").path("state").asText().equals("running"), "the copy was over too soon");
        var _ = CountingGuest.writingTo(volume);
        site.lab.apply(new Fault.Call(
                Fault.AGENT_KILL, Optional.of(site.api.vm("moved").host().name()), Optional.empty()));
        site.vsphere.ask("move", original, "SSD+HDD");
        site.vsphere.ask("rate", 0);
        site.await("moved", 100, _ -> {});
        var _ = CountingGuest.writingTo(volume);
        site.powerOff("moved");
        require(ImportSite.equal(volume, raw), "the disk differs after the failover");
        return "A VM that started at once outlasted a killed manager, a start of its original, a new password, its"
                + " host's power cut, 30 s without vSphere, a killed agent, and a move of its files.";
    }

    /** As after a restart of the vCenter, which ends all sessions and connections. */
    private void changePassword() {
        site.vsphere.changePassword("second");
        site.vsphere.ask("expire");
        site.vsphere.ask("break", 0, 1);
        awaitAlarm("alarm-import-held-up", true);
        // Time for the host to try more often than it may.
        Waiting.pause(8000);
        site.api.post("/imports/moved/actions/resume", site.vsphere.request(Map.of()));
        awaitAlarm("alarm-import-held-up", false);
        int refused = Integer.parseInt(site.vsphere.ask("refused"));
        require(refused <= 2, refused + " sign-ins were refused");
    }

    private void awaitAlarm(String code, boolean stands) {
        Waiting.until(
                () -> site.api.get("/alarms").toString().contains(code) == stands,
                200,
                LIMIT_MILLIS,
                () -> "alarms: " + site.api.get("/alarms"));
    }

    private String bootDisk() throws IOException {
        String original = "DC0_C0_RP0_VM2";
        Path system = site.lab.paths().root().resolve("system.raw");
        Path data = site.lab.paths().root().resolve("data.raw");
        Files.write(system, Arrays.copyOf(CountingGuest.afterBoot(), (int) ImportSite.MIB));
        Files.write(data, new byte[(int) ImportSite.MIB]);
        site.vsphere.ask("disk", original, data);
        site.vsphere.ask("equip", original, "disk", 16000, system);
        site.begin(original, "second", true);
        var _ = CountingGuest.writingTo(site.volume("second-disk1"));
        site.await("second", 100, _ -> {});
        site.powerOff("second");
        return "A VM without a boot order has booted from its second disk.";
    }

    private String wave() {
        var _ = site.vsphere.deeds();
        site.api.put(
                "/waves/first",
                site.vsphere.request(Map.of(
                        "vms",
                        List.of(Map.of("vm", "web", "after", List.of("ledger")), Map.of("vm", "ledger")),
                        "networks",
                        List.of(Map.of("there", "DC0_DVPG0", "here", "business")),
                        "datastore",
                        ImportSite.DATASTORE,
                        "pauseSeconds",
                        1)));
        act("test", "testing");
        act("end-test", "planned");
        require(site.vsphere.ask("state", "web").equals("poweredOn,0"), "the test has left its original changed");
        act("cut-over", "done");
        List<String> shutdowns = site.vsphere.deeds().keySet().stream()
                .filter(deed -> deed.startsWith("Shutdown"))
                .toList();
        require(shutdowns.equals(List.of("ShutdownGuest:web", "ShutdownGuest:ledger")), "shut down: " + shutdowns);
        site.await("web", 100, _ -> {});
        site.await("ledger", 100, _ -> {});
        return "A wave was tested, and cut over. Its VMs were down for "
                + site.api.get("/waves/first").findValues("downtimeMillis") + " ms.";
    }

    private void act(String action, String stage) {
        site.api.post("/waves/first/actions/" + action, Map.of());
        Waiting.until(
                () -> {
                    JsonNode wave = site.api.get("/waves/first");
                    require(!wave.has("failure"), wave.toString());
                    return wave.path("stage").asText().equals(stage);
                },
                200,
                LIMIT_MILLIS,
                () -> "the wave is not " + stage + ": " + site.api.get("/waves/first"));
    }
}
