package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** "web" and "ledger" are the nodes of a guest cluster. The second has a disk of its own behind the shared one. */
class VsphereSharedDisksTest extends VsphereRig {
    private static final String WAVE = "/waves/rac";
    private static final String BOTH = "{'vm': 'web'}, {'vm': 'ledger'}";

    private Path votes;

    @BeforeEach
    void share() throws IOException {
        votes = disk("votes");
        vsphere.ask("equip", "web", "multiWriter", 2001, votes, "flag");
        vsphere.ask("equip", "ledger", "multiWriter", 2002, votes, "option");
        vsphere.ask("equip", "ledger", "disk", 2003, disk("logs"));
        plan(BOTH);
    }

    private Path disk(String text) throws IOException {
        return Files.write(directory.resolve(text), Arrays.copyOf(text.getBytes(StandardCharsets.UTF_8), 1 << 20));
    }

    private void plan(String vms) {
        plan(vms, false);
    }

    private void plan(String vms, boolean encrypted) {
        accepted(manager.send(
                "PUT",
                WAVE,
                withLogin("'vms': [" + vms + "], 'encrypted': " + encrypted
                        + ", 'datastore': 'shared', 'pauseSeconds': 0,"
                        + " 'networks': [{'there': 'DC0_DVPG0', 'here': 'business'}]")));
    }

    private RestClient.Answer act(String action) {
        return manager.post(WAVE + "/actions/" + action, "");
    }

    /** Gives the host's answer, for which the import waits. */
    private Runnable arrives(String text) {
        TwinTransfers.Arrival disk = arrival();
        assertThat(disk.content().substring(0, text.length()).toStringUtf8()).isEqualTo(text);
        return disk.answer();
    }

    private void allArrive() {
        List.of("the pages", "votes", "the ledger", "logs")
                .forEach(text -> arrives(text).run());
    }

    @Test
    void aMultiWriterDiskIsCopiedOnceAndGivenToAllMembers() {
        vsphere.ask("off", "web");
        assertThat(act("test").code()).isEqualTo("vsphere-shared-test");
        vsphere.ask("off", "ledger");
        accepted(act("test"));
        allArrive();
        until(WAVE, "/stage", "testing");
        accepted(act("end-test"));
        until(WAVE, "/stage", "planned");
        nothingIsHere();

        // Its lock on the shared file is no obstacle for the member that is off.
        vsphere.ask("on", "ledger");
        accepted(act("cut-over"));
        allArrive();
        until(WAVE, "/stage", "done");

        JsonNode web = manager.get("/vms/web").body();
        JsonNode ledger = manager.get("/vms/ledger").body();
        assertThat(ledger.at("/disks/1/volume")).isEqualTo(web.at("/disks/1/volume"));
        assertThat(ledger.at("/disks/1/sharing").asText()).isEqualTo("multi-writer");
        assertThat(ledger.at("/host/name").asText())
                .isNotEmpty()
                .isNotEqualTo(web.at("/host/name").asText());
        assertThat(manager.get("/volumes").items()).hasSize(4);
    }

    @Test
    void anEncryptedWaveNeedsARecoveryKeyAndItsCheckMakesNoKey() throws IOException {
        plan(BOTH, true);
        assertThat(act("cut-over").code()).isEqualTo("no-recovery-key");
        JsonNode key = accepted(manager.post("/encryption/recovery-key", "")).path("recoveryKey");
        accepted(manager.send("PUT", "/encryption/recovery-key", "{\"recoveryKey\": " + key + "}"));
        assertThat(accepted(manager.post(WAVE + "/preview", "")).path("ready").asBoolean())
                .isTrue();
        String withDrivers = withLogin(
                "'vm': 'old shop', 'datastore': 'shared', 'networks': ['business'], 'encrypted': true, 'installDrivers': true");
        vsphere.source("poweredOff");
        assertThat(manager.post("/imports", withDrivers).code()).isEqualTo("vsphere-encrypted-drivers");
        until("/encryption", "/keys", "0");

        accepted(act("cut-over"));
        allArrive();
        until(WAVE, "/stage", "done");
        until("/vms/web", "/encryption", "full");
        until("/vms/ledger", "/encryption", "full");
        until("/encryption", "/keys", "2");
    }

    @Test
    void aCopyThatAnotherMemberMayHaveChangedIsGivenUp() {
        accepted(act("cut-over"));
        arrives("the pages").run();
        Runnable shared = arrives("votes");
        vsphere.ask("on", "ledger");
        vsphere.ask("off", "ledger");
        shared.run();
        goesBack();

        accepted(act("cut-over"));
        arrives("the pages").run();
        arrives("votes").run();
        Runnable own = arrives("the ledger");
        vsphere.ask("equip", "old shop", "multiWriter", 2001, votes, "flag");
        own.run();
        goesBack();
    }

    private void goesBack() {
        assertThat(until(WAVE, "/stage", "planned")).contains("a VM that shares a disk with it");
        nothingIsHere();
        assertThat(List.of(vsphere.ask("state", "web"), vsphere.ask("state", "ledger")))
                .containsOnly("poweredOn,0");
    }

    @Test
    void aWaveThatGoesBackAfterAllMembersHaveComeLeavesNoSharedVolume() {
        accepted(manager.send(
                "PUT",
                WAVE,
                withLogin("'vms': [" + BOTH + ", {'vm': 'old shop'}], 'datastore': 'shared',"
                        + " 'fullCopy': true, 'networks': [{'there': 'DC0_DVPG0', 'here': 'business'}]")));
        accepted(act("cut-over"));
        List<Runnable> ofShop = new ArrayList<>();
        for (int disks = 0; disks < 4 || ofShop.isEmpty(); ) {
            TwinTransfers.Arrival next = arrival();
            if (next.content().toStringUtf8().startsWith("the shop")) {
                ofShop.add(next.answer());
            } else {
                next.answer().run();
                disks++;
            }
        }
        until("/imports/ledger", "/state", "done");
        vsphere.ask("on", "old shop");
        ofShop.forEach(Runnable::run);
        until(WAVE, "/stage", "planned");
        nothingIsHere();
    }

    @Test
    void noMemberIsShutDownUnlessAllAreKnownAndComeAlong() {
        String alone = withLogin("'vm': 'web', 'datastore': 'shared', 'networks': ['business'], 'startAtOnce': true");
        assertThat(manager.post("/imports", alone).body().toString()).contains("one wave", "ledger, web");
        plan("{'vm': 'web'}");
        assertThat(act("cut-over").code()).isEqualTo("vsphere-shared-member-missing");
        plan(BOTH);
        vsphere.ask("equip", "old shop", "multiWriter", 2001, votes, "nowhere");
        assertThat(act("cut-over").code()).isEqualTo("vsphere-shared-undeclared");
        vsphere.ask("esxi");
        assertThat(act("cut-over").code()).isEqualTo("vsphere-shared-no-vcenter");
        vsphere.ask("equip", "web", "sharedBus");
        assertThat(act("cut-over").body().toString()).contains("vsphere-disk-kind", "SCSI bus sharing");
        vsphere.ask("equip", "web", "rdm");
        assertThat(act("cut-over").body().toString()).contains("vsphere-disk-kind", "raw device mapping");
        assertThat(vsphere.deeds()).isEmpty();
    }
}
