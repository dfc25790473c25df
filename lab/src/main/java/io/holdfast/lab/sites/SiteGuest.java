package io.holdfast.lab.sites;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.sites.SitesOracle.Boot;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.LabPaths;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A VM with a {@link NumberedGuest}. It begins in the east. */
public final class SiteGuest {
    private final TwoSites sites;
    private final String name;
    private final NumberedGuest program;

    public SiteGuest(TwoSites sites, String name, NumberedGuest program) {
        this.sites = sites;
        this.name = name;
        this.program = program;
    }

    /** Makes the VM, and has it started on the first host. Its second disk has at least that size. */
    public void start(long secondDiskBytes) {
        ManagerClient api = sites.east().api();
        Path disk = program.disk(LabPaths.INSIDE.guest());
        JsonNode volume = api.post(
                "/volumes",
                Map.of(
                        "datastore",
                        LabSite.DATASTORE,
                        "name",
                        name,
                        "sizeBytes",
                        disk.toFile().length(),
                        "upload",
                        true));
        api.content("PUT", volume.path("id").asText(), disk);
        List<?> disks = List.of(
                Map.of(
                        "datastore",
                        LabSite.DATASTORE,
                        "volume",
                        volume.path("file").asText(),
                        "sizeBytes",
                        program.diskBytes()),
                Map.of("datastore", LabSite.DATASTORE, "sizeBytes", Math.max(secondDiskBytes, program.diskBytes())));
        Map<String, Object> vm =
                new HashMap<>(Map.of("name", name, "cpuCores", 1, "memoryBytes", 64L << 20, "disks", disks));
        vm.put("hardware", Map.of("machine", "pc", "diskBus", "virtio-blk", "drive", false));
        vm.put("nics", List.of(Map.of("network", SiteLinks.EAST)));
        api.post("/vms", vm);
        sites.oracle().guard(name);
        api.post(path() + "/actions/start", sites.slow() ? Map.of() : Map.of("host", "host1"));
    }

    String name() {
        return name;
    }

    String path() {
        return "/vms/" + name;
    }

    NumberedGuest program() {
        return program;
    }

    /** Its latest boot. Waits for the first one. */
    public Boot boot() {
        sites.until(() -> sites.oracle().latest(name).isPresent(), () -> name + " does not boot");
        return sites.oracle().latest(name).orElseThrow();
    }

    /** Waits until its latest boot writes. */
    public void awaitWriting() {
        int before = boot().last();
        sites.until(() -> boot().last() > before, () -> boot() + " writes no more");
    }

    /** Where its latest boot was. */
    LabSite site() {
        return boot().site.equals(SiteLinks.EAST) ? sites.east() : sites.west();
    }

    /** Where its QEMU lives. */
    LabHost host() {
        return ((BuiltSite) site())
                .hosts().stream()
                        .filter(host -> host.qemu(name).isPresent())
                        .findFirst()
                        .orElseThrow(() -> new LabException(name + " runs nowhere"));
    }

    /** Has it powered off wherever it runs. */
    void stop() {
        sites.oracle().mayEnd(name);
        for (LabSite site : sites.both()) {
            if (!sites.oracle().traits(name, site.name()).isEmpty()) {
                site.api().post(path() + "/actions/stop", Map.of("force", true));
            }
        }
    }
}
