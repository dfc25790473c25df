package io.holdfast.lab.walk;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.walk.Guest;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.walk.Model.Vm;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Another site replicates a VM into the confined cluster, and then loses power. */
final class SiteFailover {
    private static final String VM = "branch";
    private static final String PLAN = "/recovery-plans/" + VM;
    private static final int STAMP = 0x517e;

    /** The hypervisors' clocks may differ a little from the lab's. */
    private static final int CLOCK_MARGIN_SECONDS = 2;

    private SiteFailover() {}

    static void run(CheckedSteps steps) {
        Servers.OtherSite other = steps.site.servers().otherSite();
        try {
            pair(steps, other);
            replicate(steps, other);
        } finally {
            other.powerCut();
        }
        ManagerClient api = steps.site.client();
        steps.view.awaitTask(api.post(PLAN + "/actions/failover", Map.of("confirm", VM, "withoutProof", true))
                .path("id")
                .asText());
        Vm vm = steps.newVm(VM, CheckedSteps.BIOS);
        steps.expect(vm.running(true).changeDisk(vm.disks().getFirst().key(), disk -> disk.holding(Map.of(1, STAMP))));
        steps.view.awaitState(vm.key(), true);
        // The hourly points have become snapshots, which the model does not know.
        for (JsonNode point : steps.view.awaitSnapshots(vm.key())) {
            api.delete(
                    steps.view.path(vm.key()) + "/snapshots/" + point.path("id").asText());
            steps.view.awaitSnapshots(vm.key());
        }
        steps.site.type("recovery-plan remove " + VM + " --force");
        steps.check();
        steps.delete(vm.key());
    }

    private static void pair(CheckedSteps steps, Servers.OtherSite other) {
        String code = steps.site
                .client()
                .put(
                        "/peer-sites/west",
                        Map.of(
                                "address",
                                ConfinedSite.uri("https", other.address()).toString()))
                .path("code")
                .asText();
        other.type("holdfast peer-site add east "
                + ConfinedSite.uri("https", steps.site.servers().address()) + " --code " + code);
        steps.view.await(
                () -> other.client().get("/peer-sites").at("/items/0"),
                peer -> peer.path("state").asText().equals("connected"),
                "the sites do not reach each other");
    }

    /** Returns when the cluster has a point with the guest's write. */
    private static void replicate(CheckedSteps steps, Servers.OtherSite other) {
        other.type("holdfast image upload " + steps.site.folder().resolve("disk.qcow2") + " --name " + Acting.IMAGE);
        other.type("holdfast vm create " + VM + " --memory 16MiB --start" + VmFeatures.NEW_VM);
        // The shortest wait, because the guest has no guest agent.
        other.client()
                .put(PLAN, Map.of("site", "east", "groups", List.of(Map.of("vms", List.of(VM))), "waitSeconds", 10));
        try (Guest guest = Guests.of(
                other.client(), ConfinedSite.uri("wss", other.address()), steps.site.patienceMillis(), "/vms/" + VM)) {
            guest.write(Step.SYSTEM_MEBIBYTES, 1, STAMP);
        }
        Instant written = Instant.now().plusSeconds(CLOCK_MARGIN_SECONDS);
        steps.view.await(
                () -> steps.site.client().get("/recovery-plans").at("/items/0/replication"),
                plan -> plan.at("/vms/0/pointAt").isTextual()
                        && Instant.parse(plan.at("/vms/0/pointAt").asText()).isAfter(written),
                "the guest's write is not replicated");
    }
}
