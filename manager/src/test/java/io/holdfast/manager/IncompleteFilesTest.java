package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.manager.BuiltCommandLine.Said;
import io.holdfast.protocol.agent.Packing;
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
import org.junit.jupiter.params.provider.ValueSource;

/** A file becomes a volume or a VM whole, or not at all. Typed at a whole manager. */
class IncompleteFilesTest {
    private static final String OVF = """
            <Envelope><File id="f" href="a.vmdk"/><Disk diskId="d" fileRef="f"/><VirtualSystem id="vm">
            <Item><ResourceType>17</ResourceType><HostResource>ovf:/disk/d</HostResource></Item></VirtualSystem></Envelope>""";
    private static final String DISK = "the disk".repeat(4000);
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
        Files.writeString(folder.resolve("a.vmdk"), DISK);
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
                .formatHex(MessageDigest.getInstance(algorithm).digest(text.getBytes(StandardCharsets.UTF_8)));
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
    void folderWithSeveralVmsIsTakenWhole() throws Exception {
        Path export = Files.createDirectory(folder.resolve("export"));
        Files.writeString(export.resolve("a.vmdk"), DISK);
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

        taken("image upload @a.ova --name setup.iso.gz");
        assertThat(manager.get("/volumes/setup.iso.gz").body().path("file").asText())
                .endsWith(".iso");
        assertThat(AGENTS.transfers.uploads.getLast().getReceivePackedVolume().getPacking())
                .isEqualTo(Packing.PACKING_GZIP);

        Files.writeString(folder.resolve("a.zip"), "PK\3\4 and more");
        refused("import @a.zip", "Unpack it");
        Said zip = type("image upload @a.zip");
        assertThat(zip.code()).isZero();
        assertThat(zip.err()).containsOnlyOnce("is an archive");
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
