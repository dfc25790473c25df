package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.RemoteDisk;
import io.holdfast.protocol.agent.ServedDisk;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** One VM leaves vSphere: at once, or by a copy or an upload that breaks off. */
class VsphereCutOverTest extends VsphereRig {
    private static final String IMPORT = "/imports/web";

    private RestClient.Answer begin(String more) {
        return manager.post(
                "/imports", withLogin("'vm': 'web', 'datastore': 'shared', 'networks': ['business']" + more));
    }

    private RestClient.Answer atOnce() {
        return begin(", 'startAtOnce': true");
    }

    private void runsWhileItIsCopied() {
        agents.repository.slowCopy = true;
        accepted(begin(", 'startAtOnce': true, 'diskBus': 'virtio-scsi'"));
        until("/vms/web", "/state", "running");
        until(IMPORT, "/percent", "39");
    }

    private RemoteDisk toldToTheHost() {
        return agents.repository.renewed.values().stream()
                .map(ServedDisk::getRemote)
                .findFirst()
                .orElse(RemoteDisk.getDefaultInstance());
    }

    @Test
    void theVmRunsOnItsRemoteDiskAndTheNextLeaderSeesTheCopyThrough() {
        runsWhileItIsCopied();

        assertThat(vsphere.deeds()).containsExactly("ShutdownGuest:web");
        RemoteDisk disk = agents.repository.served.getFirst().getRemote();
        assertThat(disk.getUrl()).startsWith("https://" + vsphere.address + "/folder/web-flat.vmdk?");
        assertThat(disk.getPassword()).isEqualTo(VsphereSimulator.PASSWORD);
        assertThat(disk.getCertificate()).contains("BEGIN CERTIFICATE");
        assertThat(manager.get("/vms/web").body().toString()).contains("virtio-scsi", "e1000e");
        assertThat(manager.post("/vms/web/snapshots", "{\"name\": \"early\"}").code())
                .isEqualTo("reject-volume-copying");
        manager.post(IMPORT + "/actions/cancel", "");
        restart();
        assertThat(until(IMPORT, "/step", "copy-behind")).contains("running");
        agents.repository.slowCopy = false;

        until(IMPORT, "/state", "done");
        until("/volumes/web-disk0", "/stage", "ready");
        assertThat(vsphere.deeds()).isEmpty();
        await().atMost(SOON)
                .until(() ->
                        manager.post(IMPORT + "/actions/resume", "{}").code().equals("vsphere-not-watched"));
    }

    @Test
    void whatWouldFailLaterIsRefusedWhileTheOriginalRuns() {
        vsphere.ask("ranges", "no");
        assertThat(atOnce().code()).isEqualTo("vsphere-no-ranges");
        vsphere.ask("ranges", "yes");
        agents.repository.noRemote = "no route to the host";
        assertThat(atOnce().body().toString()).contains("vsphere-host-cannot-read", "no route to the host");
        agents.repository.noRemote = "";
        assertThat(begin(", 'startAtOnce': true, 'installDrivers': true").code())
                .isEqualTo("vsphere-at-once-drivers");
        List.of("host1", "host2")
                .forEach(host ->
                        accepted(manager.post("/hosts/" + host + "/actions/maintenance", "{\"enabled\": true}")));
        assertThat(atOnce().code()).isEqualTo("vsphere-no-host");
        vsphere.ask("tools", "web", "guestToolsNotRunning");
        assertThat(atOnce().code()).isEqualTo("vsphere-no-tools");

        assertThat(vsphere.deeds()).isEmpty();
        nothingIsHere();
    }

    @Test
    void anOriginalWhoseDiskCannotBeReadIsPoweredOnAgain() {
        vsphere.ask("fail", 500, 1000);
        accepted(atOnce());

        assertThat(until(IMPORT, "/state", "failed")).contains("vsphere-disk-unread", "runs in vSphere again");
        assertThat(vsphere.deeds()).containsExactly("ShutdownGuest:web", "PowerOnVM_Task:web");
        nothingIsHere();
    }

    @Test
    void anOriginalThatRunsAgainIsNotReadUntilAPersonVouchesForIt() {
        runsWhileItIsCopied();
        vsphere.ask("on", "web");

        await().atMost(SOON).until(() -> !toldToTheHost().getWithdrawn().isEmpty());
        assertThat(manager.get("/alarms").body().toString()).contains("alarm-import-source-ran");
        assertThat(manager.get("/vms/web").body().path("state").asText()).isEqualTo("running");
        assertThat(manager.post(
                                IMPORT + "/actions/resume",
                                vsphere.login().put("password", "wrong").toString())
                        .code())
                .isEqualTo("vsphere-refuses");
        accepted(manager.post(IMPORT + "/actions/resume", withLogin("'unchanged': true")));

        await().atMost(SOON).until(() -> toldToTheHost().getWithdrawn().isEmpty());
        agents.repository.slowCopy = false;
        until(IMPORT, "/state", "done");
        assertThat(manager.get("/alarms").body().toString()).doesNotContain("alarm-import-source-ran");
    }

    @Test
    void aStartBetweenTwoLooksKeepsTheVolumeFromBeingCalledWhole() {
        runsWhileItIsCopied();
        manager.close();
        vsphere.ask("on", "web");
        vsphere.ask("off", "web");
        agents.repository.slowCopy = false;
        restart();

        assertThat(until("/volumes/web-disk0", "/progress/failure/code", "vsphere-ran"))
                .contains("creating");
    }

    @Test
    void aFullCopyGoesOnAfterABrokenLinkAndUnderTheNextLeader() {
        vsphere.ask("off", "web");
        vsphere.ask("break", 600_000, 500);
        accepted(begin(""));
        // The link comes back in real time.
        TwinTransfers.Arrival first =
                Awaitility.await().atMost(SOON).until(agents.transfers.arrivals::poll, Objects::nonNull);
        assertThat(first.content().toStringUtf8()).startsWith("the pages").hasSize(1 << 20);
        assertThat(vsphere.deeds()).containsExactly("break:link");
        assertThat(Long.parseLong(vsphere.ask("served"))).isLessThan(3 << 19);

        restart();
        await().atMost(SOON)
                .until(agents.transfers.arrivals::poll, Objects::nonNull)
                .answer()
                .run();

        until(IMPORT, "/state", "done");
        assertThat(vsphere.ask("served")).isEqualTo("0");
        assertThat(manager.get("/vms/web").body().path("state").asText()).isEqualTo("stopped");
    }

    @Test
    void anUploadGoesOnUnderTheNextLeaderOnlyWhereItsHostIs() {
        String content = "/volumes/data/content?format=raw&offset=";
        String[] binary = {"Content-Type", "application/octet-stream"};
        accepted(manager.post(
                "/volumes",
                "{\"datastore\": \"shared\", \"name\": \"data\", \"sizeBytes\": 600000, \"upload\": true}"));
        String file = "a".repeat(300_000) + "b".repeat(300_000);
        manager.breakOff(
                content + 0,
                file,
                400_000,
                () -> Awaitility.await().atMost(SOON).until(agents.transfers::holdsBytes));
        restart();
        await().atMost(SOON)
                .until(() -> manager.post("/volumes/data/actions/resume-upload", "")
                                .body()
                                .path("offset")
                                .asInt()
                        > 0);

        int offset = accepted(manager.post("/volumes/data/actions/resume-upload", ""))
                .path("offset")
                .asInt();

        assertThat(manager.send("PUT", content + 0, "c", binary).code()).isEqualTo("upload-broke-off");
        assertThat(manager.send("PUT", content + 599_999, "c", binary).code()).isEqualTo("field-value");
        var sent = CompletableFuture.supplyAsync(
                () -> manager.send("PUT", content + offset, file.substring(offset), binary));
        TwinTransfers.Arrival whole =
                Awaitility.await().atMost(SOON).until(agents.transfers.arrivals::poll, Objects::nonNull);
        assertThat(whole.content().toStringUtf8()).isEqualTo(file);
        whole.answer().run();
        assertThat(accepted(sent.join()).path("stage").asText()).isEqualTo("ready");
    }
}
