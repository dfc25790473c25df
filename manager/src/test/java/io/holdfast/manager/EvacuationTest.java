package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.MirrorDisk;
import io.holdfast.protocol.disk.MovedFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A datastore is emptied by played hosts. {@link TaskSwitchOverTest} kills the leader at each step. */
class EvacuationTest {
    private static final String EVACUATE = "/datastores/old/actions/evacuate";
    private static final String TO_SHARED = "{'to': 'shared'}";

    @TempDir
    Path directory;

    private TaskWorld world;

    @BeforeEach
    void addDatastore() {
        world = new TaskWorld(directory);
        world.must("POST", "/datastores", "{'name': 'old', 'sharedPath': {'path': '/srv/old'}}");
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void createVm(String name, String more) {
        String disk = "{'datastore': 'old', 'sizeBytes': 1048576}";
        world.must(
                "POST",
                "/vms",
                "{'name': '%s', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [%s, %s]%s}"
                        .formatted(name, disk, disk, more));
    }

    private void uploadIso() {
        world.must("POST", "/volumes", "{'datastore': 'old', 'name': 'debian.iso', 'image': true, 'sizeBytes': 4}");
        assertThat(world.send("PUT", "/volumes/debian.iso/content", "data", "Content-Type", "application/octet-stream")
                        .status())
                .isEqualTo(200);
    }

    private void start(String vm) {
        world.finish("POST", "/vms/" + vm + "/actions/start", "");
        world.until(vm, () -> world.state(vm).equals("running"));
    }

    private void snapshot(String vm, String name, boolean memory) {
        world.finish("POST", "/vms/" + vm + "/snapshots", "{'name': '%s', 'memory': %s}".formatted(name, memory));
    }

    private List<String> volumesOn(String datastore) {
        return world.get("/volumes?datastore=" + datastore)
                .path("items")
                .valueStream()
                .map(volume -> volume.path("name").asText())
                .toList();
    }

    private List<String> files() {
        return world.get("/volumes").findValuesAsText("file");
    }

    private String begin(String body) {
        return world.must("POST", EVACUATE, body).path("taskId").asText();
    }

    private void assertEmptied(String task) {
        assertThat(world.ended(task).path("state").asText()).isEqualTo("done");
        assertThat(world.send("DELETE", "/datastores/old", "").status()).isEqualTo(204);
        world.until("no file without a volume", () -> world.agents.files.equals(Set.copyOf(files())));
    }

    @Test
    void everythingMovesUnderItsNameAndTheOldCopiesGo() {
        uploadIso();
        createVm("web", ", 'hardware': {'firmware': 'uefi', 'disc': {'datastore': 'old', 'volume': 'debian.iso'}}");
        createVm("base", ", 'hardware': {'firmware': 'uefi', 'disc': {'datastore': 'old', 'volume': 'debian.iso'}}");
        createVm("asleep", "");
        world.finish("POST", "/volumes", "{'datastore': 'old', 'name': 'gold', 'templateOf': 'base'}");
        snapshot("base", "small", false);
        world.must("POST", "/vms/base/disks", "{'datastore': 'old', 'sizeBytes': 1048576}");
        snapshot("base", "large", false);
        world.finish("POST", "/vms/base/snapshots/small/actions/revert", "");
        start("web");
        snapshot("web", "warm", true);
        start("asleep");
        world.finish("POST", "/vms/asleep/actions/suspend", "");
        world.must(
                "POST",
                "/volumes",
                "{'datastore': 'old', 'name': 'quorum', 'sizeBytes': 1048576, 'sharing': 'multi-writer'}");
        List<String> names = volumesOn("old");
        List<String> ids = world.get("/volumes").findValuesAsText("id").stream()
                .filter(id -> world.manager.get("/volumes/" + id).status() == 200)
                .toList();
        assertThat(world.send("DELETE", "/datastores/old", "")
                        .body()
                        .path("detail")
                        .asText())
                .contains("asleep, base, web", "debian.iso", "gold", "quorum");
        JsonNode preview = world.get("/datastores/old/evacuation?to=shared");
        assertThat(preview.path("items")).hasSameSizeAs(names).noneMatch(item -> item.has("blocker"));
        world.agents.copies.clear();

        assertEmptied(begin(TO_SHARED));

        assertThat(volumesOn("shared")).containsExactlyInAnyOrderElementsOf(names);
        assertThat(world.get("/volumes").findValuesAsText("id")).containsAll(ids);
        assertThat(world.agents.copies).allMatch(CopyVolume::getCompare);
        assertThat(world.agents.copies)
                .filteredOn(copy -> copy.getHistory().getSnapshotsOnly())
                .hasSize(3)
                .allMatch(copy -> copy.getHistory().getMemoryTagsCount() == 1);
        String web = world.get("/vms/web").path("id").asText();
        assertThat(world.agents.starts())
                .as("no guest was restarted")
                .filteredOn(start -> start.startsWith(web))
                .hasSize(1);
        world.finish("POST", "/vms/base/snapshots/large/actions/revert", "");
        assertThat(world.get("/vms/base").path("disks")).hasSize(3);
        assertThat(world.send("POST", "/vms/asleep/disks", "{'datastore': 'shared', 'sizeBytes': 1048576}")
                        .code())
                .isEqualTo("reject-vm-suspended");
        world.finish("POST", "/vms", "{'name': 'fresh', 'template': 'gold'}");
        assertThat(world.get("/vms/fresh").path("disks")).hasSize(2);
    }

    @Test
    void snapshotsOfADeletedVmMoveAlongAndTheirRoomComesBack() {
        createVm("old", "");
        snapshot("old", "before", false);
        // A played host takes only the first disk of this VM for a QCOW2.
        List<String> names = volumesOn("old").stream().sorted().toList();
        world.must("DELETE", "/vms/old", "");
        assertThat(world.get("/datastores/old/evacuation?to=shared").path("items"))
                .hasSize(2)
                .allMatch(item -> !item.has("blocker") && item.path("snapshots").asInt() == 1);
        world.agents.copies.clear();

        assertEmptied(begin(TO_SHARED));

        assertThat(world.agents.copies)
                .hasSize(2)
                .allMatch(copy -> copy.getHistory().getTagsCount() == 1);
        assertThat(world.get("/volumes/" + names.getFirst()).toString()).contains("before");

        world.finish(
                "POST",
                "/volumes",
                "{'datastore': 'shared', 'name': 'lean', 'copyOf': '%s'}".formatted(names.getLast()));
        assertThat(world.agents.copies.getLast().getHistory().getTagsList()).isEmpty();
        world.must("DELETE", "/volumes/" + names.getLast(), "");
        world.until("its deletion", () -> !volumesOn("shared").contains(names.getLast()));
        String disk = "{'datastore': 'shared', 'volume': '%s'}".formatted(names.getFirst());
        world.must(
                "POST",
                "/vms",
                "{'name': 'heir', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [%s]}".formatted(disk));
        assertThat(world.get("/vms/heir/snapshots").toString()).contains("before");
        // The answer names no task if the host has deleted the snapshot by then.
        world.must("DELETE", "/vms/heir/snapshots/before", "");
        world.until(
                "its deletion",
                () -> world.get("/vms/heir/snapshots").path("items").isEmpty());
        assertThat(world.get("/volumes").toString()).doesNotContain("before");
    }

    /** The guest's drive would never find the ISO that has taken the place of this one. */
    @Test
    void theOldCopyOfAnIsoDoesNotMoveAgain() {
        uploadIso();
        createVm("web", ", 'hardware': {'disc': {'datastore': 'old', 'volume': 'debian.iso'}}");
        start("web");
        world.agents.refuses = Command::hasChangeDisc;
        world.finish("POST", "/volumes/debian.iso/actions/move", "{'datastore': 'shared'}");

        assertThat(world.send("POST", "/volumes/debian.iso-old/actions/move", "{'datastore': 'shared'}")
                        .code())
                .isEqualTo("reject-volume-move-replaced");
    }

    @Test
    void aFolderThatForbidsTheTargetShowsInThePreviewAndHoldsNothingUpOnceItAllowsIt() {
        String folder = "/folders/"
                + world.must("POST", "/folders", "{'name': 'shop', 'allowed': {'datastores': ['old']}}")
                        .path("id")
                        .asText();
        createVm("web", ", 'folder': 'shop'");

        assertThat(world.get("/datastores/old/evacuation?to=shared").path("items"))
                .hasSize(2)
                .allMatch(item -> item.path("blocker").toString().contains("shop"));
        String task = begin(TO_SHARED);
        world.agents.advance(Duration.ofMinutes(6));
        world.must("PATCH", folder, "{'allowed': {'datastores': ['old', 'shared']}}");

        assertThat(world.ended(task).path("state").asText()).isEqualTo("done");
    }

    /** The hosts refuse, or they do the work and lose the answer. */
    @ParameterizedTest
    @CsvSource({
        "snapshots,false",
        "snapshots,true",
        "copy,false",
        "copy,true",
        "COPY,true",
        "SWITCH,false",
        "SWITCH,true",
        "RESUME,true",
        "delete,false"
    })
    void aStageThatFailsCostsNoDiskAndIsRepeated(String stage, boolean carriedOut) {
        createVm("web", "");
        snapshot("web", "kept", false);
        if (!stage.equals("copy")) {
            start("web");
        }
        List<String> originals = files();
        AtomicInteger failures = new AtomicInteger();
        Predicate<Command> fails = command -> isStage(command, stage) && failures.incrementAndGet() > 0;
        if (carriedOut) {
            world.agents.uncertain = fails;
        } else {
            world.agents.refuses = fails;
        }

        String task = begin(TO_SHARED);
        world.until("two failures", () -> failures.get() >= 2);

        assertThat(world.agents.files).containsAll(originals);
        assertThat(world.get("/tasks/" + task).hasNonNull("endedAt")).isFalse();
        world.agents.uncertain = _ -> false;
        world.agents.refuses = _ -> false;
        assertEmptied(task);
        assertSnapshotInEachDisk("web");
    }

    private static boolean isStage(Command command, String stage) {
        return switch (stage) {
            case "snapshots", "copy" -> command.hasCopyVolume();
            case "delete" -> command.hasDeleteVolume();
            default -> command.hasMirrorDisk() && command.getMirrorDisk().getStep() == MirrorDisk.Step.valueOf(stage);
        };
    }

    private void assertSnapshotInEachDisk(String vm) {
        assertThat(world.agents.copies.stream()
                        .filter(copy -> copy.getHistory().getTagsCount() == 1)
                        .map(CopyVolume::getFile))
                .containsAll(world.get("/vms/" + vm)
                        .path("disks")
                        .valueStream()
                        .map(disk -> disk.path("volume").asText())
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshots", "COPY", "SWITCH", "RESUME"})
    void aHostThatDiesAtAStageCostsOnlyARestart(String stage) {
        createVm("web", "");
        snapshot("web", "kept", false);
        start("web");
        String host = world.hostOf("web");
        world.agents.slow = command -> isStage(command, stage);
        String task = begin(TO_SHARED);
        world.until("the stage", () -> !world.agents.slowAnswers.isEmpty());

        world.agents.slow = _ -> false;
        world.cluster.host(host).powerOff();
        world.until(
                "the restart",
                () -> world.state("web").equals("running")
                        && !world.hostOf("web").equals(host));

        assertThat(world.ended(task).path("state").asText()).isEqualTo("done");
        assertThat(volumesOn("shared")).containsExactlyInAnyOrder("web-disk0", "web-disk1");
        assertSnapshotInEachDisk("web");
    }

    @Test
    void onlySoManyMoveAtOnceNothingNewComesAndACancellationLeavesTheRest() {
        for (String vm : List.of("a", "b", "c")) {
            createVm(vm, "");
            start(vm);
        }
        List<String> names = volumesOn("old");
        world.agents.mirrorsCatchUp = false;
        String task = begin(TO_SHARED);
        world.until(
                "progress", () -> world.get("/tasks/" + task).path("percent").asInt() == 2 * 40 / 6);

        assertThat(volumesOn("shared")).hasSize(2);
        String volume = "{'datastore': 'old', 'name': 'late', 'sizeBytes': 1048576}";
        assertThat(world.send("POST", "/volumes", volume).code()).isEqualTo("reject-datastore-evacuating");
        assertThat(world.send("POST", EVACUATE, TO_SHARED).code()).isEqualTo("reject-datastore-evacuating");
        world.must("POST", "/tasks/" + task + "/actions/cancel", "");

        assertThat(world.ended(task).path("state").asText()).isEqualTo("cancelled");
        world.until("the copies are gone", () -> volumesOn("shared").isEmpty());
        assertThat(volumesOn("old")).isEqualTo(names);
        assertThat(world.send("POST", "/volumes", volume).status()).isEqualTo(201);
    }

    @Test
    void allBlockersAreNamedAtOnceAndAnEarlierOldCopyIsKept() {
        createVm("web", ", 'hardware': {'disc': {'datastore': 'old', 'volume': 'foreign.iso'}}");
        world.finish("POST", "/volumes", "{'datastore': 'old', 'replaces': {'vm': 'web', 'disk': 'disk0'}}");
        String oldCopy = volumesOn("old").stream()
                .filter(name -> name.contains("-old"))
                .findFirst()
                .orElseThrow();
        world.must("POST", "/volumes", "{'datastore': 'old', 'name': 'half.iso', 'image': true, 'sizeBytes': 4}");

        assertThat(world.get("/datastores/old/evacuation?to=shared").path("items"))
                .filteredOn(item -> item.has("blocker"))
                .extracting(item -> item.path("name").asText())
                .containsExactly("foreign.iso", "half.iso");
        String task = begin(TO_SHARED);
        world.until(
                "the rest has moved",
                () -> volumesOn("old").equals(List.of("half.iso"))
                        && world.get("/tasks/" + task).path("state").asText().equals("waiting"));
        assertThat(world.get("/tasks/" + task).toString()).contains("foreign.iso", "half.iso");

        world.must("DELETE", "/volumes/half.iso", "");
        world.must("POST", "/vms/web/actions/disc", "{'disc': null}");
        assertEmptied(task);
        assertThat(volumesOn("shared")).containsExactlyInAnyOrder("web-disk0", "web-disk1", oldCopy);
    }

    @Test
    void aReplicaMovesWithAllItsPointsAndReceivesAgain() {
        TwoSites sites = world.sites();
        String name = sites.replicated(sites.b);
        List<String> before = files();
        world.agents.copies.clear();

        world.finish("POST", "/datastores/shared/actions/evacuate", "{'to': 'old'}");

        assertThat(volumesOn("shared")).isEmpty();
        assertThat(files().stream().map(MovedFiles::original)).containsExactlyInAnyOrderElementsOf(before);
        assertThat(world.agents.copies)
                .hasSameSizeAs(before)
                .allMatch(copy -> copy.getHistory().getAll());
        sites.awaitRpo(name);
        world.finish("POST", "/recovery-plans/" + name + "/actions/switch-over", "{'confirm': '" + name + "'}");
        sites.assertRunsOnlyAt(world, name);
    }
}
