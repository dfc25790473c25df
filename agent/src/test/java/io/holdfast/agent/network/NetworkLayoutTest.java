package io.holdfast.agent.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.protocol.agent.HostNetworksConfig;
import io.holdfast.protocol.agent.PortGroupConfig;
import io.holdfast.protocol.agent.SwitchConfig;
import io.holdfast.protocol.disk.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files and commands for a host's networks. {@code lab run host-networks} gives them to systemd-networkd. */
class NetworkLayoutTest {
    private static final String INSTALLER = """
        import sys, answers, network
        values = {'management': '10.0.0.1/24', 'gateway': '10.0.0.254', 'storage': '10.0.2.1/24'}
        values.update(pair.split('=') for pair in sys.argv[2].split())
        adapters = {f'eno{n}': f'aa:00:00:00:00:0{n}' for n in range(1, 5)}
        for name, text in network.files(answers.Server('s', values=values), adapters).items():
            open(f'{sys.argv[1]}/{name}', 'w').write(text)
        """;

    private static final String ONE_BOND = "management-adapters=eno1,eno2 bond=lacp storage-vlan=20 storage-mtu=9000";
    private static final Adapters ADAPTERS = new Adapters(Map.of(
            "eno1",
            "aa:00:00:00:00:01",
            "eno2",
            "aa:00:00:00:00:02",
            "eno3",
            "aa:00:00:00:00:03",
            "eno4",
            "aa:00:00:00:00:04"));

    @TempDir
    Path folder;

    private HostNetworksConfig install(String answers) throws IOException {
        Programs.run(
                "env",
                "-C",
                "../packaging/iso/installer",
                "python3",
                "-B",
                "-c",
                INSTALLER,
                folder.toString(),
                answers);
        return NetworkFiles.read(folder, ADAPTERS::name).orElseThrow();
    }

    private static List<String> settings(String file) {
        return file.lines()
                .filter(line -> line.contains("=") && !line.startsWith("checksum"))
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ONE_BOND,
                "management-adapters=eno1 storage-adapters=eno2 guest-adapters=eno3,eno4",
                "management-adapters=eno1,eno2 management-vlan=10 storage-adapters=eno3,eno4 guest-adapters=none"
            })
    void theAgentMakesTheSameDevicesAsTheInstaller(String answers) throws IOException {
        Map<String, String> files = NetworkFiles.of(install(answers), ADAPTERS::identity);

        assertThat(files.keySet()).containsExactlyElementsOf(Cards.names(folder));
        for (var file : files.entrySet()) {
            assertThat(settings(file.getValue()))
                    .as(file.getKey())
                    .isEqualTo(settings(Files.readString(folder.resolve(file.getKey()))));
        }
    }

    @Test
    void filesThatSomebodyHasEditedAreLeftAlone() throws IOException {
        install(ONE_BOND);
        Path dropIn = Files.createDirectory(folder.resolve("50-holdfast-bond0.network.d"));
        assertThat(NetworkFiles.read(folder, ADAPTERS::name)).isEmpty();
        Files.delete(dropIn);
        Files.writeString(folder.resolve("60-iscsi.network"), "[Match]");
        assertThat(NetworkFiles.read(folder, ADAPTERS::name)).isPresent();
        Files.writeString(folder.resolve("50-holdfast-storage.netdev"), "[NetDev]");
        assertThat(NetworkFiles.read(folder, ADAPTERS::name)).isEmpty();
    }

    /** As release 0.4.0 has written them. */
    private HostNetworksConfig installEarlierRelease() throws IOException {
        HostNetworksConfig config = install(ONE_BOND);
        StringBuilder all = new StringBuilder();
        for (String name : Cards.names(folder)) {
            String text = Files.readString(folder.resolve(name)).replace("ConfigureWithoutCarrier=yes\n", "");
            Files.writeString(folder.resolve(name), text);
            all.append(name.equals(NetworkFiles.SOURCE) ? "" : name + "\n" + text);
        }
        Path source = folder.resolve(NetworkFiles.SOURCE);
        Files.writeString(
                source, Files.readString(source).replaceFirst("checksum=.*", "checksum=" + Sha256.of(all.toString())));
        return config;
    }

    @Test
    void anInstalledHostKeepsItsAddressesWithoutACarrierAndStillFollowsItsProfile() throws IOException {
        HostNetworksConfig config = installEarlierRelease();
        assertThatThrownBy(() -> NetworkFiles.renew(folder, () -> Programs.run("false")))
                .isInstanceOf(IOException.class);
        assertThat(NetworkFiles.read(folder, ADAPTERS::name)).contains(config);

        AtomicInteger reloads = new AtomicInteger();
        NetworkFiles.renew(folder, reloads::incrementAndGet);
        NetworkFiles.renew(folder, reloads::incrementAndGet);

        assertThat(reloads).hasValue(1);
        assertThat(NetworkFiles.read(folder, ADAPTERS::name)).contains(config);
        assertThat(folder.resolve("50-holdfast-storage.network")).content().contains("ConfigureWithoutCarrier=yes");
        for (var file : NetworkFiles.of(config, ADAPTERS::identity).entrySet()) {
            assertThat(settings(Files.readString(folder.resolve(file.getKey()))))
                    .isEqualTo(settings(file.getValue()));
        }
    }

    @Test
    void editedFilesOfAnEarlierReleaseAreNotRenewed() throws IOException {
        installEarlierRelease();
        Path edited = folder.resolve("50-holdfast-storage.network");
        Files.writeString(edited, Files.readString(edited) + "# mine\n");

        NetworkFiles.renew(folder, () -> Programs.run("false"));

        assertThat(edited).content().doesNotContain("Carrier");
    }

    @Test
    void onlyWhatChangesIsMadeAnewAndAnMtuComesBack() throws IOException {
        HostNetworksConfig before = install(ONE_BOND);
        HostNetworksConfig.Builder after = before.toBuilder();
        after.getNetworksBuilder(1).setVlan(21).setMtu(9200).setLinkMtu(9200);

        assertThat(new NetworkLayout(after.build()).commandsTo(new NetworkLayout(before)))
                .containsSubsequence(
                        "link delete dev storage", "link set dev bond0 mtu 9000", "link set dev storage mtu 9000")
                .noneMatch(command ->
                        command.matches(".*(bond0|vmbr0|eno.) (down|nomaster)|link delete dev (bond0|vmbr0)"));
    }

    @Test
    void anUntaggedAddressOnALargerLinkKeepsItsOwnMtu() throws IOException {
        HostNetworksConfig.Builder config = install(ONE_BOND).toBuilder();
        config.getNetworksBuilder(2).setMtu(9000).setLinkMtu(9000);

        assertThat(NetworkFiles.of(config.build(), ADAPTERS::identity).get("50-holdfast-vmbr0.network"))
                .contains(
                        "[Link]\nMTUBytes=9000",
                        "PreferredSource=10.0.0.1\nMTUBytes=1500",
                        "Gateway=10.0.0.254\nMTUBytes=1500");
    }

    @Test
    void aSwitchSharesItsUplinkOnlyWithoutHarmToTheHost() throws IOException {
        SwitchConfig one =
                SwitchConfig.newBuilder().addUplinks("bond0").setMtu(1500).build();
        SharedUplink.require(one, "bond0", Set.of(20), 9000);
        Map.of(
                        "only uplink", one.toBuilder().addUplinks("eno3"),
                        "needs the MTU 9200", one.toBuilder().setMtu(9200),
                        "both use VLAN 20",
                                one.toBuilder()
                                        .addPortGroups(
                                                PortGroupConfig.newBuilder().addTrunk(20)))
                .forEach((words, config) -> assertThatThrownBy(
                                () -> SharedUplink.require(config.build(), "bond0", Set.of(20), 9000))
                        .hasMessageContaining(words));
    }

    private static Adapters adapters(String... lastBytes) {
        Map<String, String> all = new TreeMap<>();
        for (String last : lastBytes) {
            all.put("eno" + (all.size() + 1), "aa:00:00:00:00:" + last);
        }
        return new Adapters(all);
    }

    @Test
    void aNewMainboardGetsTheNetworksOfTheFormerOneAlsoAfterAnInterruption(@TempDir Path state) throws IOException {
        HostNetworksConfig installed = install(ONE_BOND);
        ReplacedAdapters host = new ReplacedAdapters(state.resolve("adapters"));
        AtomicInteger reloads = new AtomicInteger();
        assertThat(host.follow(folder, ADAPTERS, reloads::incrementAndGet)).isEmpty();

        Adapters repaired = adapters("11", "12", "03", "04");
        assertThatThrownBy(() -> host.follow(folder, repaired, () -> {
                    throw new IOException("power cut");
                }))
                .hasMessage("power cut");
        assertThat(host.follow(folder, repaired, reloads::incrementAndGet)).hasSize(2);

        assertThat(NetworkFiles.read(folder, repaired::name)).contains(installed);
        assertThat(folder.resolve("50-holdfast-aa0000000002.network"))
                .content()
                .contains("PermanentMACAddress=aa:00:00:00:00:12", "Bond=bond0");
        assertThat(host.follow(folder, repaired, reloads::incrementAndGet)).isEmpty();
        assertThat(reloads).hasValue(1);
    }

    @Test
    void anAdapterThatOnlyMovesUpReplacesNoneAndAPersonCanNameTheNewOne(@TempDir Path state) throws IOException {
        install("management-adapters=eno1 storage-adapters=eno3");
        ReplacedAdapters host = new ReplacedAdapters(state.resolve("adapters"));
        assertThat(host.follow(folder, ADAPTERS, () -> {})).isEmpty();

        Adapters shifted = adapters("02", "03", "04", "04", "11");
        assertThat(host.follow(folder, shifted, () -> {})).isEmpty();
        assertThat(NetworkFiles.macAddresses(folder)).contains("aa:00:00:00:00:01");

        Files.writeString(host.record(), Files.readString(host.record()).replace("eno1=", "eno5="));
        assertThat(host.follow(folder, shifted, () -> {})).hasSize(1);
        assertThat(NetworkFiles.read(folder, shifted::name)
                        .orElseThrow()
                        .getNetworks(0)
                        .getAdaptersList())
                .containsExactly("eno5");
    }
}
