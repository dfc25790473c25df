package io.holdfast.cli.imports;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Names;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.volumes.EncryptionOption;
import io.holdfast.cli.volumes.VolumeWork;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The plan of a wave, as it is typed. */
final class WaveOptions {
    @Option(names = "--vm", paramLabel = "VM", required = true, description = "Name or id in vSphere; may be repeated")
    List<String> vms = new ArrayList<>();

    @Option(
            names = "--after",
            paramLabel = "VM=NEEDED",
            description = "VM starts after NEEDED, and is shut down before it; may be repeated")
    List<String> after = new ArrayList<>();

    @Option(names = "--name", paramLabel = "VM=HERE", description = "Another name for a VM here; may be repeated")
    Map<String, String> names = new LinkedHashMap<>();

    @Option(
            names = "--map",
            paramLabel = "THERE=HERE",
            description = "The network here for one of vSphere; may be repeated. Any other keeps its name")
    Map<String, String> networks = new LinkedHashMap<>();

    @Option(
            names = "--map-datastore",
            paramLabel = "THERE=HERE",
            description = "The datastore here for one of vSphere; may be repeated")
    Map<String, String> datastores = new LinkedHashMap<>();

    @Option(names = "--datastore", paramLabel = "NAME", description = "For disks whose datastore is not mapped")
    String datastore = "";

    @Option(names = "--folder", paramLabel = "FOLDER", description = Names.FOLDER)
    @Nullable
    String folder;

    @Option(
            names = "--test-network",
            paramLabel = "NETWORK",
            description = "One that leads nowhere; default: the copies of a test get no adapters")
    @Nullable
    String testNetwork;

    @Option(
            names = "--pause",
            paramLabel = "SECONDS",
            description = "Between the start of a group and that of the next; default: 30")
    @Nullable
    Integer pauseSeconds;

    @Option(names = "--full-copy", description = "No VM starts before its data are here")
    boolean fullCopy;

    @Mixin
    EncryptionOption encryption = new EncryptionOption();

    @Mixin
    ImportDevices devices = new ImportDevices();

    /** Without the login. */
    Api.NewWave body(Holdfast root, Session session) {
        List<Api.NewWaveVm> members = members(root);
        VolumeWork work = new VolumeWork(root);
        String others = datastore.isEmpty() ? usualDatastore(work, session) : datastore;
        Api.Datastore any = work.datastore(
                session, others.isEmpty() ? datastores.values().iterator().next() : others);
        return new Api.NewWave()
                .cluster(any.cluster().name())
                .vms(members)
                .networks(pairs(networks))
                .datastores(pairs(datastores))
                .datastore(Given.text(others))
                .folder(folder)
                .encrypted(encryption.given())
                .testNetwork(testNetwork)
                .pauseSeconds(pauseSeconds)
                .fullCopy(Given.flag(fullCopy));
    }

    /** Empty: there are several, and the map may cover all disks. The check names one that it does not. */
    private String usualDatastore(VolumeWork work, Session session) {
        try {
            return work.onlyDirectory(session);
        } catch (ParameterException several) {
            if (datastores.isEmpty()) {
                throw several;
            }
            return "";
        }
    }

    private List<Api.NewWaveVm> members(Holdfast root) {
        Map<String, List<String>> needs = new LinkedHashMap<>();
        for (String pair : after) {
            String[] sides = pair.split("=", 2);
            if (sides.length < 2) {
                throw root.wrong("wave.afterForm", pair);
            }
            List.of(sides).forEach(vm -> requireMember(root, "--after", vm));
            needs.computeIfAbsent(sides[0], _ -> new ArrayList<>()).add(sides[1]);
        }
        names.keySet().forEach(vm -> requireMember(root, "--name", vm));
        return vms.stream()
                .map(vm -> new Api.NewWaveVm()
                        .vm(vm)
                        .name(names.get(vm))
                        .after(needs.get(vm))
                        .diskBus(devices.diskBus)
                        .nicModel(devices.nicModel))
                .toList();
    }

    private void requireMember(Holdfast root, String option, String vm) {
        if (!vms.contains(vm)) {
            throw root.wrong("wave.vmNotNamed", option, vm);
        }
    }

    private static @Nullable List<Api.NamePair> pairs(Map<String, String> map) {
        return Given.list(map.entrySet().stream()
                .map(pair -> new Api.NamePair().there(pair.getKey()).here(pair.getValue()))
                .toList());
    }
}
