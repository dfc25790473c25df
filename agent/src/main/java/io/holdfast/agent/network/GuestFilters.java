package io.holdfast.agent.network;

import io.holdfast.agent.vm.DomainXml;
import io.holdfast.protocol.agent.GuestFilter;
import io.holdfast.protocol.agent.PortGroupConfig;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.SwitchConfig;
import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The filters that have come with VMs. Each holds until this host's switch has its revision. They lie in files, because
 * a guest outlives its agent.
 */
final class GuestFilters {
    private static final Logger LOG = LoggerFactory.getLogger(GuestFilters.class);

    private final Path folder;
    /** By the name of the file. Null: not read yet. */
    private @Nullable Map<String, GuestFilter> known;

    GuestFilters(Path folder) {
        this.folder = folder;
    }

    /** Before the VM has a port. Never fails: a start may be a repeated one, and its failure would end the guest. */
    void take(StartVm start) {
        for (GuestFilter filter : start.getFiltersList()) {
            try {
                SwitchScript.requirePlain(SwitchConfig.newBuilder()
                        .addPortGroups(filter.getPortGroup())
                        .build());
                store(name(DomainXml.uuid(start.getVmId()), filter.getPortGroup()), filter);
            } catch (IOException failure) {
                LOG.error("the filter of VM {} is not stored: {}", start.getVmName(), failure.getMessage());
            }
        }
    }

    private synchronized void store(String name, GuestFilter filter) throws IOException {
        known().put(name, filter);
        Files.createDirectories(folder);
        DurableFile.replace(folder.resolve(name), filter.toByteArray());
    }

    /** What this VM has in a port group of the switch; null: what the switch says. */
    synchronized @Nullable PortGroupConfig newer(SwitchConfig config, PortGroupConfig group, String uuid)
            throws IOException {
        GuestFilter filter = known().get(name(uuid, group));
        return filter != null && filter.getRevision() > config.getRevision() ? filter.getPortGroup() : null;
    }

    /** Only after a confirmation: a change may be rolled back until then. */
    synchronized void dropOvertaken(SwitchConfig confirmed) throws IOException {
        List<String> bridges = confirmed.getPortGroupsList().stream()
                .map(PortGroupConfig::getBridge)
                .toList();
        for (Map.Entry<String, GuestFilter> entry : Map.copyOf(known()).entrySet()) {
            if (bridges.contains(entry.getValue().getPortGroup().getBridge())
                    && entry.getValue().getRevision() <= confirmed.getRevision()) {
                known().remove(entry.getKey());
                Files.deleteIfExists(folder.resolve(entry.getKey()));
            }
        }
    }

    private static String name(String uuid, PortGroupConfig group) {
        return uuid + "." + group.getBridge() + ".filter";
    }

    private Map<String, GuestFilter> known() throws IOException {
        if (known == null) {
            Map<String, GuestFilter> read = new HashMap<>();
            for (String name : Files.isDirectory(folder) ? Cards.names(folder) : List.<String>of()) {
                if (name.endsWith(".filter")) {
                    read.put(name, GuestFilter.parseFrom(Files.readAllBytes(folder.resolve(name))));
                }
            }
            known = read;
        }
        return known;
    }
}
