package io.holdfast.lab.walk;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.system.LabException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Takes away the walk's VMs and their volumes, in whatever state a violation has left them. */
final class Clearing {
    private Clearing() {}

    /** @throws LabException when something does not go */
    static void clear(Site site, View view, Predicate<String> names) {
        ManagerClient api = site.client();
        for (String host : site.hosts()) {
            site.powerOn(host);
            api.post("/hosts/" + host + "/actions/maintenance", Map.of("enabled", false));
        }
        view.await(() -> attempt(api, view, names), List::isEmpty, "the VMs can't be cleared away");
    }

    /** Gives what was refused. */
    private static List<String> attempt(ManagerClient api, View view, Predicate<String> names) {
        try {
            for (JsonNode vm : api.items("/vms")) {
                String path = "/vms/" + vm.path("id").asText();
                if (names.test(vm.path("name").asText())) {
                    if (!vm.path("state").asText().equals("stopped")) {
                        api.post(path + "/actions/stop", Map.of("force", true));
                    }
                    api.delete(path + "?keepFirmware=false");
                }
            }
            view.volumes().stream()
                    .filter(volume -> !View.isOfImage(volume))
                    .forEach(
                            volume -> api.delete("/volumes/" + volume.path("id").asText()));
            return List.of();
        } catch (LabException refused) {
            return List.of(String.valueOf(refused.getMessage()));
        }
    }
}
