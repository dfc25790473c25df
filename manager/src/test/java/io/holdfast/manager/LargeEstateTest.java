package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.BuiltCommandLine.Said;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each chore of an estate takes one command, also for 300 VMs. The hosts are played. */
class LargeEstateTest {
    private static final int VMS = 300;
    private static final String VM = "{'name': 'web%d', 'cpuCores': 1, 'memoryBytes': 16777216, 'tags': ['patch'],"
            + " 'folder': '/shop', 'disks': [{'datastore': 'old', 'sizeBytes': 1048576}]}";

    @TempDir
    Path directory;

    private TaskWorld world;
    private BuiltCommandLine commandLine;
    private String token;

    @BeforeEach
    void open() throws Exception {
        world = new TaskWorld(directory);
        commandLine = new BuiltCommandLine();
        token = RolesTest.sessionOf(world.manager, "li.na");
    }

    @AfterEach
    void close() throws Exception {
        commandLine.close();
        world.close();
    }

    @Test
    void patchNightAndTheEndOfTheHardwareTakeOneCommandEach() throws Exception {
        world.must("PATCH", "/clusters/default", "{'cpuOvercommit': 64}");
        world.must("POST", "/datastores", "{'name': 'old', 'sharedPath': {'path': '/srv/old'}}");
        world.must("POST", "/folders", "{'name': 'shop'}");
        IntStream.range(0, VMS).forEach(number -> world.must("POST", "/vms", VM.formatted(number)));
        world.addSecondCluster();
        type("vm start --in-folder /shop --wait");

        type("snapshot create --with-tag patch before");
        assertThat(list("/snapshots")).hasSize(VMS);

        type("snapshot delete --with-tag patch before");
        assertThat(list("/snapshots")).isEmpty();

        type("datastore evacuate old --to shared");
        type("datastore remove old");
        assertThat(list("/vms").map(vm -> vm.path("state").asText()))
                .hasSize(VMS)
                .containsOnly("running");

        type("vm stop --in-folder /shop --wait");
        assertThat(list("/vms").map(vm -> vm.path("state").asText())).containsOnly("stopped");

        type("cluster retire default --to gen2");
        assertThat(list("/vms").map(vm -> vm.at("/cluster/name").asText()))
                .hasSize(VMS)
                .containsOnly("gen2");
        assertThat(world.get("/clusters").path("items")).hasSize(1);
        for (String line :
                List.of("rule list", "service list", "switch list", "policy show", "cluster show", "balance")) {
            type(line);
        }
    }

    private Stream<JsonNode> list(String path) {
        return world.get(path + "?limit=1000").path("items").valueStream();
    }

    private void type(String line) throws Exception {
        Map<String, String> variables = Map.of(
                "HOME",
                directory.toString(),
                "HOLDFAST_TOKEN",
                token,
                "HOLDFAST_SERVER",
                "http://127.0.0.1:" + world.manager.manager.restPort());
        Said said = commandLine.run(world.agents.clock, variables, List.of(line.split(" ")));
        assertThat(said.code()).as("%s: %s", line, said.err()).isZero();
    }
}
