package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.RemoteDisk;
import io.holdfast.protocol.agent.ServedDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What a real vSphere does to an import: before the shutdown, and in the middle of a copy. */
class VsphereHabitsTest extends VsphereRig {
    private static final String WAVE = "/waves/first";
    private static final String IMPORT = "/imports/web";
    private static final String HELD_UP = "alarm-import-held-up";

    private RestClient.Answer begin(String more) {
        return manager.post(
                "/imports", withLogin("'vm': 'web', 'datastore': 'shared', 'networks': ['business']" + more));
    }

    private void plan(String more) {
        accepted(manager.send(
                "PUT",
                WAVE,
                withLogin("'vms': [{'vm': 'web'}, {'vm': 'ledger'}], 'datastore': 'shared', 'pauseSeconds': 0,"
                        + " 'networks': [{'there': 'DC0_DVPG0', 'here': 'business'}]" + more)));
    }

    private JsonNode check() {
        return accepted(manager.post(WAVE + "/preview", ""));
    }

    private RestClient.Answer act(String action) {
        return manager.post(WAVE + "/actions/" + action, "");
    }

    private String alarms() {
        return manager.get("/alarms").body().toString();
    }

    private void addDisk(int key, boolean boots) throws IOException {
        byte[] content = new byte[1 << 20];
        if (boots) {
            content[0] = (byte) 0xfa;
            content[510] = 0x55;
            content[511] = (byte) 0xaa;
        }
        Path raw = Files.write(directory.resolve(key + ".raw"), content);
        vsphere.ask("equip", "web", "disk", key, raw);
    }

    private void runsWhileItIsCopied() {
        agents.repository.slowCopy = true;
        accepted(begin(", 'startAtOnce': true"));
        until(IMPORT, "/percent", "39");
    }

    private RemoteDisk toldToTheHost() {
        return agents.repository.renewed.values().stream()
                .map(ServedDisk::getRemote)
                .findFirst()
                .orElse(RemoteDisk.getDefaultInstance());
    }

    @Test
    void noOriginalIsShutDownForAWaveThatCannotCome() {
        plan(", 'fullCopy': true");
        vsphere.ask("move", "web", "vsanDatastore");
        assertThat(check().at("/vms/0/refusal/code").asText()).isEqualTo("vsphere-disk-object");
        assertThat(act("cut-over").code()).isEqualTo("vsphere-disk-object");
        vsphere.ask("move", "web", "LocalDS_0");
        vsphere.ask("lack", "VirtualMachine.Interact.PowerOff");
        assertThat(act("cut-over").code()).isEqualTo("vsphere-privilege");
        vsphere.ask("lack", "VirtualMachine.Interact.PowerOn");
        assertThat(check().at("/vms/0/notes").toString()).contains("vsphere-no-power-on");
        vsphere.ask("lose", "web");
        assertThat(act("cut-over").body().toString()).contains("vsphere-disk-unread", "no such file");
        assertThat(begin(", 'startAtOnce': true").code()).isEqualTo("vsphere-disk-unread");

        assertThat(vsphere.deeds()).isEmpty();
    }

    @Test
    void aDiskOnASharedBusIsRefused() {
        vsphere.ask("equip", "web", "sharedBus");

        assertThat(begin(", 'startAtOnce': true").code()).isEqualTo("vsphere-disk-kind");
    }

    @Test
    void aTestThatALockWouldSpoilTakesNoSnapshot() {
        plan("");
        vsphere.ask("move", "web", "VMFS6");

        JsonNode check = check();

        assertThat(check.path("ready").asBoolean()).isTrue();
        assertThat(check.at("/vms/0/notes").toString()).contains("vsphere-test-locked");
        assertThat(check.at("/vms/1/notes").findValuesAsText("code")).containsExactly("vsphere-bios-uuid");
        assertThat(act("test").code()).isEqualTo("vsphere-test-locked");
        vsphere.ask("move", "web", "LocalDS_0");
        vsphere.ask("equip", "web", "mode", "independent_persistent");
        assertThat(act("test").code()).isEqualTo("vsphere-test-locked");
        assertThat(vsphere.deeds()).isEmpty();
        vsphere.ask("off", "web");
        accepted(act("test"));
    }

    @Test
    void theCheckTellsHowLongTheCopyTakes() {
        plan("");
        vsphere.ask("rate", 2 << 20);

        JsonNode check = check();

        // Two disks of a MiB. A busy machine only slows the link.
        assertThat(check.at("/estimate/measured").asBoolean()).isTrue();
        assertThat(check.at("/estimate/millis").asLong()).isBetween(500L, 10_000L);
    }

    @Test
    void theBootOrderComesAlongAndWhatStaysBehindIsNamed() throws IOException {
        addDisk(3000, true);
        vsphere.ask("equip", "web", "boot", 3000);
        for (String more : new String[] {
            "unplugged", "tpm", "serial", "nested", "bootDelay,5000", "smc", "option,future.switch,secret"
        }) {
            vsphere.ask("equip", "web", more);
        }
        vsphere.ask("move", "web", "pooled");
        String[] named = {
            "vsphere-card-left-out",
            "Network adapter 0",
            "vsphere-new-tpm",
            "Serial port 1",
            "nestedHVEnabled",
            "bootDelay",
            "virtualSMCPresent",
            "future.switch",
            "vsphere-storage-drs"
        };
        plan("");
        assertThat(check().at("/vms/0/notes").toString()).contains(named).doesNotContain("secret");

        // A script names a network for each card, the unplugged one too.
        JsonNode begun = accepted(manager.post(
                "/imports",
                withLogin(
                        "'vm': 'web', 'datastore': 'shared', 'networks': ['gone', 'business'], 'startAtOnce': true")));

        assertThat(begun.path("notes").toString()).contains(named);
        until(IMPORT, "/state", "done");
        JsonNode vm = manager.get("/vms/web").body();
        assertThat(vm.at("/hardware/bootDisks")).hasToString("[\"disk1\"]");
        assertThat(vm.at("/hardware/bootOrder")).hasToString("[\"cdrom\",\"disk\"]");
        assertThat(vm.at("/hardware/tpm").asBoolean()).isTrue();
        assertThat(vm.path("nics").findValuesAsText("network")).containsExactly("business");
    }

    @Test
    void withoutABootOrderADiskWithABootSectorComesFirst() throws IOException {
        addDisk(3000, false);
        addDisk(16000, true);

        assertThat(accepted(begin(", 'startAtOnce': true")).path("notes").toString())
                .contains("vsphere-no-boot-order");

        until(IMPORT, "/state", "done");
        assertThat(manager.get("/vms/web").body().at("/hardware/bootDisks"))
                .hasToString("[\"disk2\",\"disk1\",\"disk0\"]");
    }

    @Test
    void aFlatFileOfAnyNameComesFromADatastoreOfAnyName() {
        vsphere.ask("move", "web", "SSD+HDD", "-renamed.vmdk");
        vsphere.ask("off", "web");

        accepted(begin(""));

        assertThat(arrival().content().toStringUtf8()).startsWith("the pages");
    }

    @Test
    void aFullCopyOutlastsErrorsAMoveAndANewPasswordAndDeletesNothing() throws IOException {
        addDisk(3000, true);
        vsphere.ask("off", "web");
        accepted(begin(""));
        TwinTransfers.Arrival first = arrival();
        vsphere.ask("fail", 500, 1_000_000);
        first.answer().run();

        await().atMost(Duration.ofMinutes(3)).until(() -> alarms().contains(HELD_UP));
        assertThat(manager.get(IMPORT).body().toString()).contains("running", "HTTP 500");
        assertThat(manager.get("/volumes").items()).hasSize(2);
        vsphere.ask("move", "web", "pooled");
        vsphere.ask("fail", 500, 0);
        TwinTransfers.Arrival second = arrival();
        vsphere.ask("password", "new");
        vsphere.ask("expire");
        second.answer().run();

        await().atMost(SOON).until(() -> alarms().contains("refused the password"));
        await().during(Duration.ofSeconds(20)).atMost(SOON).until(() -> alarms().contains(HELD_UP));
        assertThat(vsphere.ask("refused")).isEqualTo("1");
        accepted(manager.post(
                IMPORT + "/actions/resume",
                vsphere.login().put("password", "new").toString()));
        until(IMPORT, "/state", "done");
        assertThat(agents.transfers.arrivals).isEmpty();
        assertThat(alarms()).doesNotContain(HELD_UP);
    }

    @Test
    void aFinishedCopyWaitsUntilItsVmCanBeAdded() {
        vsphere.ask("off", "web");
        accepted(begin(""));
        TwinTransfers.Arrival disk = arrival();
        accepted(manager.post("/vms", """
                {"name": "web", "cpuCores": 1, "memoryBytes": 134217728,
                 "disks": [{"datastore": "shared", "volume": "other.img", "sizeBytes": 1048576}]}"""));
        disk.answer().run();

        assertThat(until(IMPORT, "/note/code", "reject-name-taken")).contains("running");
        accepted(manager.send("DELETE", "/vms/web", null));

        until(IMPORT, "/state", "done");
    }

    @Test
    void aNewPasswordCostsAWaveOneRefusedSignInAndOneResume() {
        agents.repository.slowCopy = true;
        plan("");
        accepted(act("cut-over"));
        until(WAVE, "/stage", "done");
        vsphere.ask("password", "new");
        vsphere.ask("expire");

        await().during(Duration.ofSeconds(30)).atMost(SOON).until(() -> alarms().contains(HELD_UP));

        assertThat(vsphere.ask("refused")).isEqualTo("1");
        assertThat(toldToTheHost().getLoginRefused()).isTrue();
        accepted(manager.post(
                IMPORT + "/actions/resume",
                vsphere.login().put("password", "new").toString()));
        await().atMost(SOON).until(() -> toldToTheHost().getPassword().equals("new") && !alarms().contains(HELD_UP));
        agents.repository.slowCopy = false;
        until(IMPORT, "/state", "done");
        until("/imports/ledger", "/state", "done");
        assertThat(vsphere.ask("refused")).isEqualTo("0");
    }

    @Test
    void aHostFollowsItsDiskToAnotherDatastoreButNotToAnotherDisk() throws IOException {
        runsWhileItIsCopied();

        vsphere.ask("move", "web", "SSD+HDD");

        await().atMost(SOON).until(() -> toldToTheHost().getUrl().endsWith("dsName=SSD%2BHDD"));
        assertThat(toldToTheHost().getVcenterUrl()).endsWith("dsName=SSD%252BHDD");
        accepted(manager.post(IMPORT + "/actions/resume", vsphere.login().toString()));
        vsphere.ask("disk", "web", Files.write(directory.resolve("other.raw"), new byte[1 << 20]));
        await().during(Duration.ofSeconds(20))
                .atMost(SOON)
                .until(() -> toldToTheHost().getUrl().endsWith("HDD"));
        assertThat(manager.post(IMPORT + "/actions/resume", vsphere.login().toString())
                        .code())
                .isEqualTo("vsphere-other-disks");
        vsphere.ask("move", "web", "SSD+HDD");
        await().atMost(SOON).until(() -> !toldToTheHost().getWithdrawn().isEmpty());
    }
}
