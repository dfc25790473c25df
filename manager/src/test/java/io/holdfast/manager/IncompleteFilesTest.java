package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.manager.BuiltCommandLine.Said;
import io.holdfast.protocol.agent.Packing;
import io.holdfast.protocol.agent.ReceiveVolume;
import io.holdfast.protocol.agent.Wrapping;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file becomes a volume or a VM whole, or not at all. Typed at a whole manager. */
class IncompleteFilesTest {
    private static final String OVF = """
            <Envelope><File id="f" href="a.vmdk"/><Disk diskId="d" fileRef="f"/><VirtualSystem id="vm">
            <Item><ResourceType>17</ResourceType><HostResource>ovf:/disk/d</HostResource></Item></VirtualSystem></Envelope>""";
    /** In UTF-8, its bytes 510 and 511 would be no boot record, so it is written in Latin-1. */
    private static final String DISK = "x".repeat(510) + "\125\252" + "the disk".repeat(4032);

    private static final TwinAgents AGENTS = new TwinAgents();

    private static TestManager manager;
    private static BuiltCommandLine commandLine;
    private static Path folder;

    @BeforeAll
    static void begin(@TempDir Path directory) throws Exception {
        folder = directory;
        TestManager.Panel panel = new TestManager.Panel();
        manager = TestManager.start(folder.resolve("state"), AGENTS, panel);
        SmallCluster.build(manager, AGENTS, panel, 1, 0);
        AGENTS.transfers.unattended = true;
        commandLine = new BuiltCommandLine();
        Files.writeString(folder.resolve("a.vmdk"), DISK, StandardCharsets.ISO_8859_1);
    }

    @AfterAll
    static void end() throws Exception {
        commandLine.close();
        manager.close();
        AGENTS.close();
    }

    private static Said type(String line) throws Exception {
        return commandLine.run(
                AGENTS.clock,
                Map.of(
                        "HOME",
                        folder.toString(),
                        "HOLDFAST_ROOT_KEY",
                        folder + "/state/root.key",
                        "HOLDFAST_SERVER",
                        "http://127.0.0.1:" + manager.manager.restPort()),
                List.of(line.replace("@", folder + "/").split(" ")));
    }

    @Test
    void rootIsStillSignedInAfterTheClockHasSkippedMinutes() throws Exception {
        AGENTS.advance(Duration.ofMinutes(3));
        taken("host list");
    }

    private static void taken(String line) throws Exception {
        Said said = type(line);
        assertThat(said.code()).as("%s", said).isZero();
    }

    private static void refused(String line, String why) throws Exception {
        List<Integer> before = counts();
        Said said = type(line);
        assertThat(said.code()).as("%s", said).isIn(2, 4);
        assertThat(said.err()).contains(why);
        assertThat(counts()).as("volumes and VMs").isEqualTo(before);
    }

    private static List<Integer> counts() {
        return Stream.of("/volumes", "/vms")
                .map(path -> manager.get(path).items().size())
                .toList();
    }

    private static String sum(String algorithm, String text) throws Exception {
        return HexFormat.of()
                .formatHex(MessageDigest.getInstance(algorithm).digest(text.getBytes(StandardCharsets.ISO_8859_1)));
    }

    private static Path ova(String descriptor, String manifest, String... options) throws Exception {
        Files.writeString(folder.resolve("a.ovf"), descriptor);
        Files.writeString(folder.resolve("a.mf"), manifest);
        List<String> tar = Stream.concat(
                        Stream.of("tar", "-cf", "a.ova", "a.ovf", "a.mf", "a.vmdk"), Stream.of(options))
                .toList();
        assertThat(new ProcessBuilder(tar).directory(folder.toFile()).start().waitFor())
                .isZero();
        return folder.resolve("a.ova");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHA-1", "SHA-256", "SHA-512"})
    void everyKindOfChecksumIsCompared(String algorithm) throws Exception {
        String line = algorithm.replace("-", "") + "(%s)= %s\r\n";
        String right = sum(algorithm, DISK);
        String wrong = sum(algorithm, "another");
        ova(OVF, line.formatted("a.vmdk", wrong));
        refused("import @a.ova --name wrong", "checksum");
        ova(OVF, line.formatted("a.ovf", wrong) + line.formatted("a.vmdk", right));
        refused("import @a.ova --name wrong", "checksum");
        ova(OVF, line.formatted("a.ovf", sum(algorithm, OVF)) + line.formatted("a.vmdk", right));
        taken("import @a.ova --name " + algorithm);

        refused("image upload @a.vmdk --checksum " + wrong, right);
        refused("volume upload wrong @a.vmdk --checksum " + wrong, right);
        taken("volume upload right-" + algorithm + " @a.vmdk --checksum " + right.toUpperCase(Locale.ROOT));
    }

    @Test
    void checksumThatIsNoneIsRefused() throws Exception {
        refused("image upload @a.vmdk --checksum abc", "128");
        ova(OVF, "SHA256(a.vmdk)= abc\n");
        refused("import @a.ova --name wrong", "checksum");
    }

    @Test
    void applianceThatIsCutOffOrASnapshotIsRefused() throws Exception {
        Path ova = ova(OVF, "");
        Files.write(ova, Arrays.copyOf(Files.readAllBytes(ova), 20_000));
        refused("import @a.ova --name wrong", "cut off");
        ova(OVF.replace("fileRef", "parentRef='base' fileRef"), "");
        refused("import @a.ova --name wrong", "snapshot");
    }

    @Test
    void applianceIsTakenHoweverItWasPacked() throws Exception {
        Files.move(ova(OVF, "", "--transform=s,^,./,", "--group=Domain Users:513"), folder.resolve("A.OVA"));
        taken("import @A.OVA");
        assertThat(manager.get("/vms/vm").status()).isEqualTo(200);
    }

    @Test
    void previewAndRefusalsSendNoByte() throws Exception {
        String card = "<Item><ResourceType>10</ResourceType><Connection>DMZ</Connection></Item>";
        ova(OVF.replace("<Item>", card + "<Item>"), "");
        taken("import @a.ova --name first --nic business");
        AGENTS.transfers.uploads.clear();

        refused("import @a.ova --name early", "--map");
        refused("import @a.ova --name first --nic business", "first");
        Said preview = type("import @a.ova --name early --map DMZ=business --preview");

        assertThat(preview.out()).as("%s", preview).contains("early", "a.vmdk", "business");
        assertThat(manager.get("/vms/early").status()).isEqualTo(404);
        assertThat(AGENTS.transfers.uploads).isEmpty();
    }

    @Test
    void optionsChangeThePreviewAndAReadOnlyDiskStaysSo() throws Exception {
        Path export = Files.createDirectory(folder.resolve("kvm"));
        Files.copy(folder.resolve("a.vmdk"), export.resolve("a.vmdk"));
        Files.copy(folder.resolve("a.vmdk"), export.resolve("b.vmdk"));
        Files.writeString(
                export.resolve("7.conf"), "machine: q35\nmemory: 64\nscsi0: s:a.vmdk\nvirtio0: s:b.vmdk,ro=1");

        assertThat(type("import @kvm/7.conf --preview").out())
                .contains("q35, lsi,disk1=virtio-blk", "LSI", "read-only");
        Said ide = type("import @kvm/7.conf --preview --disk-bus ide");
        assertThat(ide.code()).as("%s", ide).isZero();
        assertThat(ide.out()).contains("pc, ide, ").doesNotContain("LSI");

        taken("import @kvm/7.conf --name kvm");
        assertThat(manager.get("/vms/kvm").body().at("/disks/1/readOnly").asBoolean())
                .isTrue();
    }

    @Test
    void folderWithSeveralVmsIsTakenWhole() throws Exception {
        Path export = Files.createDirectory(folder.resolve("export"));
        Files.copy(folder.resolve("a.vmdk"), export.resolve("a.vmdk"));
        Files.writeString(
                export.resolve("shop.ovf"),
                OVF.replace("id=\"vm\"", "id='front'").replace("</Envelope>", """
                <Disk diskId='e' capacity='4194304'/><VirtualSystem id='账务'>
                <Item><ResourceType>17</ResourceType><HostResource>ovf:/disk/e</HostResource></Item>
                <Item><ResourceType>10</ResourceType><Connection>business</Connection>
                <Address>00:50:56:01:02:03</Address></Item></VirtualSystem></Envelope>"""));

        taken("import @export");

        assertThat(manager.get("/volumes/front-disk0").body().path("sha256").asText())
                .isEqualTo(sum("SHA-256", DISK));
        assertThat(manager.get("/vms").body().toString()).contains("账务", "00:50:56:01:02:03", "4194304");
    }

    @Test
    void eachChunkIsComparedWithItsChecksum() throws Exception {
        Path export = Files.createDirectory(folder.resolve("chunks"));
        Files.writeString(export.resolve("a.ovf"), OVF.replace("href", "chunkSize='4' href"));
        Files.writeString(
                export.resolve("a.mf"),
                "SHA1(a.vmdk.000000000)= %s\nSHA1(a.vmdk.000000001)= %s\n"
                        .formatted(sum("SHA-1", "one-"), sum("SHA-1", "two")));
        Files.writeString(export.resolve("a.vmdk.000000000"), "one-");
        Files.writeString(export.resolve("a.vmdk.000000001"), "tw0");
        refused("import @chunks --name chunks", "checksum");

        Files.writeString(export.resolve("a.vmdk.000000001"), "two");
        taken("import @chunks --name chunks");
        assertThat(manager.get("/volumes/chunks-disk0").body().path("sha256").asText())
                .isEqualTo(sum("SHA-256", "one-two"));
    }

    @Test
    void packedFileIsUnpackedOrRefused() throws Exception {
        ova(OVF, "", "--gzip");
        taken("import @a.ova --name unpacked");
        assertThat(manager.get("/volumes/unpacked-disk0").body().path("sha256").asText())
                .isEqualTo(sum("SHA-256", DISK));

        refused("image upload @a.ova", "a whole virtual machine (OVA)");

        shell("gzip -c a.vmdk >setup.gz");
        taken("image upload @setup.gz --name setup.iso.gz");
        assertThat(manager.get("/volumes/setup.iso.gz").body().path("file").asText())
                .endsWith(".iso");
        assertThat(AGENTS.transfers.uploads.getLast().getReceivePackedVolume().getPacking())
                .isEqualTo(Packing.PACKING_GZIP);

        Files.writeString(folder.resolve("a.zip"), "PK\3\4 and more");
        refused("import @a.zip", "Unpack it");
    }

    private static void shell(String script) throws Exception {
        assertThat(new ProcessBuilder("sh", "-ec", script)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .as(script)
                .isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            value = {
                "printf 'PK\\3\\4 and more'; is an archive",
                "printf 'VMA\\0\\0\\0\\0\\1' | zstd; whole virtual machine (VMA)",
                "printf 'ova.xml\\0' | xz; whole virtual machine (XVA)",
                "printf '\\211LZO\\0'; lzop -d",
                "gzip -c a.vmdk | bzip2; packed twice",
                "printf 'QED\\0'; rare format",
                "echo '<html>404</html>'; is a text",
                "cat /bin/true; neither a disk nor an ISO"
            })
    void whatIsNoDiskReachesNoHost(String maker, String why) throws Exception {
        shell(maker + " >other.img");
        AGENTS.transfers.uploads.clear();
        refused("image upload @other.img", why);
        refused("volume upload other @other.img", why);
        assertThat(AGENTS.transfers.uploads).isEmpty();
    }

    @Test
    void programThatDoesNotAskFirstIsRefusedToo() {
        manager.post(
                "/volumes", "{\"datastore\": \"shared\", \"name\": \"unasked\", \"upload\": true, \"sizeBytes\": 4}");
        var answer =
                manager.send("PUT", "/volumes/unasked/content", "VMA\0", "Content-Type", "application/octet-stream");
        assertThat(answer.code()).isEqualTo("file-whole-vm");
    }

    @Test
    void uploadBringsAllOfADiskOrNothing() throws Exception {
        shell(
                "mkdir up; cd up; cp ../a.vmdk disk.raw; tar -cSJf cloud.tar.xz disk.raw;"
                        + " qemu-img convert -O qcow2 disk.raw base.qcow2; qemu-img create -f qcow2 -b base.qcow2 -F qcow2 top.qcow2");
        refused("image upload @up/base.qcow2", "top.qcow2 holds what was written since");
        refused("volume upload sealed @up/top.qcow2 --encrypted", "plain text");

        taken("volume upload merged @up/top.qcow2");
        assertThat(AGENTS.transfers.uploads.getLast().getReceiveWrappedVolume().getExtentBytesList())
                .containsExactly(
                        Files.size(folder.resolve("up/base.qcow2")), Files.size(folder.resolve("up/top.qcow2")));
        taken("image upload @up/cloud.tar.xz");
        assertThat(AGENTS.transfers.uploads.getLast().getReceiveWrappedVolume())
                .extracting(ReceiveVolume::getWrapping, ReceiveVolume::getPacking)
                .containsExactly(Wrapping.WRAPPING_TAR, Packing.PACKING_XZ);
    }

    @Test
    void diskWithoutABootRecordIsRefusedBeforeItIsSent() throws Exception {
        shell("qemu-img create -f qcow2 data.qcow2 1G");
        AGENTS.transfers.uploads.clear();
        refused("import @data.qcow2", "has a boot record");
        assertThat(AGENTS.transfers.uploads).isEmpty();
    }

    @Test
    void vmOfProxmoxKeepsItsHardwareAndTheSlotOfItsAdapter() throws Exception {
        shell("mkdir pve; cp a.vmdk pve/vm-101-disk-0.raw");
        Files.writeString(folder.resolve("pve/101.conf"), """
                #The shop
                name: pve-shop
                memory: 64
                net0: virtio=BC:24:11:00:00:01,bridge=vmbr0,tag=42,link_down=1
                net1: virtio=BC:24:11:00:00:02,bridge=vmbr1
                virtio0: local-lvm:vm-101-disk-0,size=32K
                tags: prod;web
                """);
        refused("import @pve --map vmbr0=business", "vmbr0.42");
        Said preview = type("import @pve --preview --language zh");
        assertThat(preview.out()).as("%s", preview).contains("pve-shop");
        assertThat(preview.err()).contains("没有这些网络：'vmbr0.42', 'vmbr1'");
        taken("import @pve --map vmbr0.42=business --map vmbr1=business");

        JsonNode vm = manager.get("/vms/pve-shop").body();
        assertThat(Stream.of(
                                "/hardware/machine",
                                "/hardware/diskBus",
                                "/nics/0/address",
                                "/nics/0/connected",
                                "/notes",
                                "/tags/1")
                        .map(field -> vm.at(field).asText()))
                .containsExactly("pc", "virtio-blk", "pci-0000:00:12.0", "false", "The shop", "web");
    }

    @ParameterizedTest
    @CsvSource({"old, --disk-bus virtio-blk --no-fast", "new, --firmware secure-boot --tpm --windows"})
    void ownOvaComesBackTheSame(String name, String hardware) throws Exception {
        taken("folder create /" + name);
        taken("vm create %s --cpu 2 --memory 128MiB --disk shared:1MiB --nic business --folder /%1$s %s"
                        .formatted(name, hardware)
                + " --priority high --max-restarts 7 --disk-iops 900 --cpu-shares 300 --boot-order network,disk");
        String path = "/vms/" + name;
        // An adapter that came later sits behind the controllers.
        manager.post(path + "/nics", "{\"network\": \"business\", \"connected\": false}");
        manager.send("PATCH", path, """
                {"displayName": "Shop <&>", "tags": ["prod"], "notes": "One\\ntwo", "contact": "desk",
                 "schedule": {"start": "07:00"}}""");
        if (hardware.contains("windows")) {
            manager.send("PATCH", path, "{\"hardware\": {\"timeZone\": \"Asia/Shanghai\"}}");
        }
        JsonNode before = settings(path);
        assertThat(before.path("nics")).hasSize(2);
        assertThat(type("vm export %s @%1$s-plain.ova".formatted(name))
                        .toString()
                        .contains("lacks the keys in the TPM"))
                .isEqualTo(hardware.contains("--tpm"));
        taken("vm export %s @%1$s.ova --with-tpm".formatted(name));
        taken("vm delete " + name + " --disks");
        // The played host exports a disk without a boot record.
        shell("mkdir %s; cd %1$s; tar -xf ../%1$s.ova; rm *.mf; cp ../a.vmdk %1$s-disk0.vmdk".formatted(name));

        Said said = type("import @" + name);

        assertThat(said.code()).as("%s", said).isZero();
        assertThat(said.out())
                .as("%s", said)
                .contains("lacks the original's power schedule")
                .doesNotContain("These settings");
        assertThat(settings(path)).isEqualTo(before);
    }

    private static JsonNode settings(String vm) {
        return ((ObjectNode) manager.get(vm).body())
                .retain(
                        "name",
                        "displayName",
                        "cpuCores",
                        "memoryBytes",
                        "hardware",
                        "nics",
                        "folder",
                        "tags",
                        "notes",
                        "contact",
                        "priority",
                        "maxRestarts",
                        "limits",
                        "cpuShares");
    }

    @Test
    void hostsReasonIsToldInBothLanguages() throws Exception {
        refused("volume upload cut-off @a.vmdk", "is cut off");
        refused("image upload @a.vmdk --name needs-parent --language zh", "快照");
    }

    private static String card(String mac, boolean connected) {
        return "<Item><ResourceType>10</ResourceType><Connection>DMZ</Connection><Address>00:50:56:00:00:" + mac
                + "</Address><AutomaticAllocation>" + connected + "</AutomaticAllocation></Item>";
    }

    private static List<String> macs(String vm) {
        return manager.get("/vms/" + vm).body().path("nics").findValuesAsText("mac");
    }

    @Test
    void vmGetsAsManyCardsAsWereTypedAndAWarning() throws Exception {
        ova(OVF.replace("<Item>", card("01", true) + card("02", true) + "<Item>"), "");

        Said fewer = type("import @a.ova --name fewer --nic business");
        Said more = type("import @a.ova --name more --nic business --nic business --nic business --new-macs");

        assertThat(macs("fewer")).as("%s", fewer).containsExactly("00:50:56:00:00:01");
        assertThat(fewer.err()).contains("Network adapters in the file: 2", "--new-macs");
        assertThat(macs("more")).as("%s", more).hasSize(3);
        assertThat(more.err()).contains("Network adapters in the file: 2").doesNotContain("--new-macs");
    }

    @Test
    void networkTypedForADisconnectedCardConnectsNothing() throws Exception {
        ova(OVF.replace("<Item>", card("03", false) + card("04", true) + "<Item>"), "");
        taken("import @a.ova --name both --nic nowhere --nic business");
        assertThat(macs("both")).containsExactly("00:50:56:00:00:04");

        ova(OVF.replace("<Item>", card("05", false) + "<Item>"), "");
        assertThat(type("import @a.ova --name parked --nic business").out()).contains("disconnected");
        assertThat(manager.get("/vms/parked").body().get("nics")).isEmpty();
    }

    @Test
    void cloneSaysWhatItLacksAlsoToAProgram() throws Exception {
        taken("vm create model --cpu 1 --memory 64MiB --disk shared:1MiB");
        taken("vm set model --tag nightly");
        assertThat(type("vm clone model twin").err()).contains("twin lacks the original's tags (nightly)");
        assertThat(type("vm clone model third --json").err()).startsWith("{").contains("behind-tags");
    }

    @Test
    void eventOfARemovalHasTheNameAndTheId() throws Exception {
        taken("volume create spare 1MiB --datastore shared");
        String id = manager.get("/volumes/spare").body().path("id").asText();
        taken("volume delete spare");

        assertThat(manager.get("/events").items()).anySatisfy(event -> {
            assertThat(event.path("removed").asText()).isEqualTo(id);
            assertThat(event.path("arguments")).hasSize(3).last().hasToString("\"spare\"");
        });
    }
}
