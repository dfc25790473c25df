package io.holdfast.manager.interchange.vsphere;

import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the HA settings and DRS rules of a vSphere cluster, and says what each becomes here. */
public final class VsphereRules {
    private VsphereRules() {}

    /**
     * Each setting side by side, with the request that would apply it. Changes nothing.
     *
     * @param from the cluster in vSphere; empty: the only one
     * @param renamed the name here by the name there
     */
    public static List<Api.VsphereSetting> preview(
            VsphereLogin login, String from, Map<String, String> renamed, State state, Locale language) {
        VsphereClient.Cluster source = read(login, from);
        Set<String> vms = state.vms().values().stream().map(Vm::name).collect(Collectors.toSet());
        Set<String> hosts = state.hosts().values().stream().map(Host::name).collect(Collectors.toSet());
        renamed.forEach((there, here) -> {
            boolean vm = source.vms().containsValue(there) && vms.contains(here);
            boolean host = source.hosts().containsValue(there) && hosts.contains(here);
            if (!vm && !host) {
                throw VsphereText.MAPPING.refusal(there, here);
            }
        });
        VspherePlan plan = new VspherePlan(
                source.configuration(),
                new VsphereNames(source.vms(), vms, renamed),
                new VsphereNames(source.hosts(), hosts, renamed),
                state,
                language);
        return plan.lines().stream().map(VsphereRules::setting).toList();
    }

    private static Api.VsphereSetting setting(VspherePlan.Line line) {
        Api.VsphereSetting item = new Api.VsphereSetting()
                .name(line.subject())
                .vsphere(line.vsphere())
                .holdfast(line.holdfast());
        if (line.write() instanceof VspherePlan.Write write) {
            item.request(new Api.VsphereSetting.Request()
                    .method(write.method())
                    .path(write.path())
                    .onlyNew(write.onlyNew())
                    .body(write.body().json()));
        }
        return item;
    }

    private static VsphereClient.Cluster read(VsphereLogin login, String from) {
        try (VsphereClient client = new VsphereClient(login)) {
            Map<String, String> clusters = client.names("ClusterComputeResource");
            List<String> ids = clusters.keySet().stream()
                    .filter(id -> from.isEmpty() || from.equals(id) || from.equals(clusters.get(id)))
                    .toList();
            if (ids.size() != 1) {
                throw VsphereText.WHICH_CLUSTER.refusal(clusters);
            }
            return client.cluster(ids.getFirst());
        }
    }
}
