package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaveTest extends VsphereRig {
    private static final String WAVE = "/waves/first";
    private static final String VMS = "{'vm': 'web', 'after': ['ledger']}, {'vm': 'ledger', 'name': 'books'}";

    private RestClient.Answer plan(String vms, String more) {
        return manager.send(
                "PUT",
                WAVE,
                withLogin("'vms': [" + vms
                        + "], 'pauseSeconds': 1, 'networks': [{'there': 'DC0_DVPG0', 'here': 'business'}],"
                        + " 'datastores': [{'there': 'LocalDS_0', 'here': 'shared'}]" + more));
    }

    private RestClient.Answer act(String action) {
        return manager.post(WAVE + "/actions/" + action, "");
    }

    @Test
    void aCutOverShutsDownInReverseStartsInOrderAndOutlastsItsLeader() {
        accepted(plan(VMS, ""));
        assertThat(manager.putNew(WAVE, "{}").code()).isEqualTo("name-taken");
        assertThat(manager.post(WAVE + "/preview", "").body().path("ready").asBoolean())
                .isTrue();
        agents.repository.slowCopy = true;

        accepted(act("cut-over"));
        assertThat(act("cut-over").code()).isEqualTo("vsphere-wave-busy");
        until("/vms/books", "/state", "running");
        restart();

        assertThat(until(WAVE, "/stage", "done")).doesNotContain("failure", VsphereSimulator.PASSWORD);
        assertThat(vsphere.deeds()).containsExactly("ShutdownGuest:web", "ShutdownGuest:ledger");
        List<JsonNode> down = manager.get(WAVE).body().findValues("downtimeMillis");
        assertThat(down.getFirst().asLong()).isGreaterThan(down.getLast().asLong() + 1000);
        until(WAVE, "/vms/0/state", "copying-behind");
        assertThat(act("cancel").code()).isEqualTo("vsphere-wave-not-cancellable");
        agents.repository.slowCopy = false;
        until(WAVE, "/vms/0/state", "started");
        accepted(manager.send("DELETE", WAVE, null));
        assertThat(manager.get("/vms").items()).hasSize(2);
    }

    @Test
    void theCheckNamesAllThatIsWrongAndNothingIsShutDown() {
        assertThat(plan("{'vm': 'web', 'after': ['ledger']}, {'vm': 'ledger', 'after': ['web']}", "")
                        .code())
                .isEqualTo("vsphere-wave-order");
        assertThat(plan("{'vm': 'web', 'after': ['typo']}", "").body().toString())
                .contains("web is to start after typo");
        assertThat(plan("", "").code()).isEqualTo("vsphere-wave-size");
        accepted(plan(VMS + ", {'vm': 'typo'}, {'vm': 'old shop', 'name': 'books'}", ""));
        vsphere.ask("tools", "web", "guestToolsNotRunning");

        JsonNode check = manager.post(WAVE + "/preview", "").body();

        assertThat(check.path("vms"))
                .extracting(vm -> vm.at("/refusal/code").asText())
                .containsExactly("vsphere-no-tools", "", "vsphere-which-vm", "reject-name-taken");
        assertThat(act("cut-over").code()).isEqualTo("vsphere-no-tools");
        accepted(plan("{'vm': 'ledger'}", ", 'testNetwork': 'business'"));
        assertThat(act("test").code()).isEqualTo("vsphere-wave-test-network");
        assertThat(vsphere.deeds()).isEmpty();
    }

    @Test
    void whenOneVmFailsToComeNoneStartsAndAllOriginalsRunAgain() {
        accepted(plan(VMS, ""));
        vsphere.ask("fail", 500, 1000);
        accepted(act("cut-over"));

        assertThat(until(WAVE, "/stage", "planned")).contains("could not be imported");
        assertThat(vsphere.deeds())
                .containsExactly(
                        "ShutdownGuest:web", "ShutdownGuest:ledger", "PowerOnVM_Task:ledger", "PowerOnVM_Task:web");
        assertThat(agents.repository.served).isEmpty();
        nothingIsHere();
    }

    @Test
    void aCancelledFullCopyPowersOnOnlyWhatTheWaveHasShutDown() {
        accepted(plan(VMS, ", 'fullCopy': true"));
        vsphere.ask("off", "web");
        accepted(act("cut-over"));
        await().atMost(SOON).until(() -> agents.transfers.arrivals.size() == 2);
        assertThat(manager.post(
                                "/imports",
                                withLogin(
                                        "'vm': 'web', 'name': 'twin', 'datastore': 'shared', 'networks': ['business']"))
                        .code())
                .isEqualTo("vsphere-taken");
        agents.transfers.arrivals.remove().answer().run();
        await().atMost(SOON).until(() -> manager.get("/vms").items().size() == 1);

        accepted(act("cancel"));

        assertThat(until(WAVE, "/stage", "planned")).contains("Cancelled by");
        assertThat(vsphere.deeds()).containsExactly("ShutdownGuest:ledger", "PowerOnVM_Task:ledger");
        nothingIsHere();
    }

    @Test
    void aTestBootsCopiesWithoutANetworkBesideTheOriginalsAndLeavesNothing() {
        accepted(plan(VMS, ""));
        agents.repository.slowCopy = true;
        accepted(act("test"));

        assertThat(until(WAVE, "/stage", "testing")).contains("testedMillis", "web-test", "books-test");
        assertThat(manager.get("/vms/web-test").body().path("nics")).isEmpty();
        assertThat(vsphere.ask("state", "web")).isEqualTo("poweredOn,1");
        assertThat(act("cut-over").code()).isEqualTo("vsphere-wave-busy");
        accepted(act("end-test"));

        assertThat(until(WAVE, "/stage", "planned")).contains("testedMillis").doesNotContain("failure");
        assertThat(vsphere.ask("state", "web")).isEqualTo("poweredOn,0");
        assertThat(vsphere.deeds()).containsExactlyInAnyOrder("CreateSnapshot_Task:web", "CreateSnapshot_Task:ledger");
        nothingIsHere();
    }
}
