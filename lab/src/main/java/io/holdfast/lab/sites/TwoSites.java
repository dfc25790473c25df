package io.holdfast.lab.sites;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Lab;
import io.holdfast.lab.LabOptions;
import io.holdfast.lab.machines.Fabric;
import io.holdfast.lab.machines.Machine;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Parallel;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Two Holdfasts, east and west, with {@link SiteLinks} between them, and a witness at a third place. */
public final class TwoSites {
    private static final int WITNESS_ADDRESS = 4;

    private final Fabric fabric;
    private final SitesOracle oracle = new SitesOracle();
    private final List<LabSite> sites;
    private boolean witnessed;

    private TwoSites(Fabric fabric, Function<SiteWatch, LabSite> site) {
        this.fabric = fabric;
        SiteLinks.build();
        sites = Stream.of(SiteLinks.EAST, SiteLinks.WEST)
                .map(name -> site.apply(new SiteWatch(oracle, name)))
                .toList();
        try (Progress progress = new Progress(Terminal.standard())) {
            Cluster.step(progress, "two sites", _ -> {
                Parallel.run(sites.stream().<Runnable>map(one -> one::build).toList());
                return "all hosts hold their leases";
            });
        } catch (LabException e) {
            sites.forEach(LabSite::keepLogs);
            throw e;
        }
    }

    /** Builds both, with one or two hosts each. They are not paired yet. */
    public static TwoSites of(BuiltSite.Kind east, BuiltSite.Kind west, int hosts) {
        Lab lab = new Lab(new LabOptions(4, 1, false, "standard"));
        lab.buildWithoutHosts();
        lab.agents(lab.programs().agent(Lab.AGENT_PROPERTIES));
        return new TwoSites(
                lab.fabric(),
                watch -> new BuiltSite(lab, watch, watch.site().equals(SiteLinks.EAST) ? east : west, hosts));
    }

    /** The same of {@link InstalledSite}s. */
    static TwoSites installed() {
        Fabric fabric = new Fabric();
        fabric.build();
        InstalledSite.equip();
        return new TwoSites(fabric, watch -> new InstalledSite(fabric, watch));
    }

    public void pair() {
        String code = east().api()
                .put(peer(east()), Map.of("address", west().console()))
                .path("code")
                .asText();
        west().api().put(peer(west()), Map.of("address", east().console(), "code", code));
        awaitConnected();
    }

    private void awaitConnected() {
        for (LabSite site : sites) {
            until(
                    () -> site.api()
                            .get("/peer-sites")
                            .at("/items/0/state")
                            .asText()
                            .equals("connected"),
                    () -> site.name() + " does not reach its peer: "
                            + site.api().get("/peer-sites"));
        }
    }

    /** Starts the witness, and names it to both sites. Does nothing the second time. */
    public void addWitness() {
        if (witnessed) {
            return;
        }
        Path folder = LabPaths.INSIDE.management("witness");
        Path log = folder.resolve("witness.log");
        String address = Network.MANAGEMENT.address(WITNESS_ADDRESS);
        Machine machine = Machine.start(
                log,
                "bash",
                LabPaths.INSIDE.bin() + "/node-init.sh",
                "witness",
                Network.MANAGEMENT.interfaceName(),
                address);
        fabric.place("wit", Network.MANAGEMENT, SiteLinks.bridge(SiteLinks.THIRD));
        fabric.plug(machine.pid(), "wit", Network.MANAGEMENT, WITNESS_ADDRESS);
        List<String> command = new ArrayList<>(Programs.here().supervisor());
        command.addAll(List.of("witness", "--state", folder + "/state"));
        Shell.start(log, machine.inside(command));
        Path file = folder.resolve("state/code");
        until(() -> file.toFile().length() > 0, () -> "the witness does not start; see " + log);
        String code = Shell.run("cat", file.toString()).strip();
        sites.forEach(site -> site.api().put(peer(site) + "/witness", Map.of("address", address, "code", code)));
        witnessed = true;
    }

    /** Puts right what faults have broken, and waits until both sites are well and hear each other. */
    void mend() {
        SiteLinks.mend();
        fabric.switchUp(Network.STORAGE);
        sites.forEach(LabSite::powerOn);
        sites.forEach(LabSite::awaitWell);
        awaitConnected();
    }

    private String peer(LabSite of) {
        return "/peer-sites/" + other(of).name();
    }

    public LabSite east() {
        return sites.getFirst();
    }

    public LabSite west() {
        return sites.getLast();
    }

    public List<LabSite> both() {
        return sites;
    }

    LabSite other(LabSite site) {
        return site == east() ? west() : east();
    }

    Fabric fabric() {
        return fabric;
    }

    public SitesOracle oracle() {
        return oracle;
    }

    boolean slow() {
        return east().slow() || west().slow();
    }

    public void until(BooleanSupplier holds, Supplier<String> late) {
        Waiting.until(holds, slow() ? 1000 : 250, slow() ? LabSite.LIMIT_MILLIS : 120_000, late);
    }
}
