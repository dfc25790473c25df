package io.holdfast.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.agent.vm.LocalRuns;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which guests announce themselves, when sysfs shows that the bond below vmbr0 has taken another cable. */
class GuestAnnouncerTest {
    private final LocalRuns runs = new LocalRuns();
    private final Map<String, Set<String>> vmsByBridge = Map.of("vmbr0", new HashSet<>(), "vmbr1", new HashSet<>());
    private final Map<String, String> vmsByUuid = new HashMap<>();
    private final List<Runnable> waiting = new ArrayList<>();
    private final List<String> announced = new ArrayList<>();
    private String answer = "{\"return\": {}}";
    private Path sys;
    private GuestAnnouncer announcer;

    private final Hypervisor hypervisor = (Hypervisor) Proxy.newProxyInstance(
            Hypervisor.class.getClassLoader(), new Class<?>[] {Hypervisor.class}, (_, method, arguments) -> {
                assertThat(method.getName()).isEqualTo("monitor");
                JsonObject command =
                        JsonParser.parseString((String) arguments[1]).getAsJsonObject();
                assertThat(command.get("execute").getAsString()).isEqualTo("announce-self");
                assertThat(command.getAsJsonObject("arguments").keySet())
                        .as("what QEMU demands")
                        .contains("initial", "max", "rounds", "step");
                announced.add(vmsByUuid.getOrDefault((String) arguments[0], "unknown"));
                return answer;
            });

    @BeforeEach
    void aGuestRunsOnABond(@TempDir Path folder) throws IOException {
        sys = folder;
        set("vmbr0/lower_bond0", "");
        set("bond0/lower_eno1", "");
        set("bond0/lower_eno2", "");
        set("bond0/bonding/active_slave", "eno1");
        set("vmbr1/lower_eno3", "");
        set("eno3/carrier_up_count", "1");
        guest("web", "vmbr0", Phase.RUNNING);
        announcer = new GuestAnnouncer(
                runs,
                run -> run.name().equals("frozen"),
                hypervisor,
                new Bridges(sys, _ -> false),
                vmsByBridge::keySet,
                bridge -> vmsByBridge.getOrDefault(bridge, Set.of()),
                waiting::add);
        announcer.look();
    }

    private void set(String file, String text) throws IOException {
        Files.createDirectories(sys.resolve(file).getParent());
        Files.writeString(sys.resolve(file), text + "\n");
    }

    private void guest(String name, String bridge, Phase phase) {
        LocalRun run = LocalRun.starting(name, 1, name, Set.of()).process(42, 1).in(phase);
        runs.add(run);
        vmsByUuid.put(run.uuid(), name);
        vmsByBridge.getOrDefault(bridge, Set.of()).add(name);
    }

    private void failOverTo(String card) throws IOException {
        set("bond0/bonding/active_slave", card);
        announcer.look();
    }

    /** Lets the workers run, and gives the VMs that were asked. */
    private List<String> work() {
        announced.clear();
        waiting.forEach(Runnable::run);
        waiting.clear();
        return announced;
    }

    @Test
    void theGuestsOfABridgeAreAnnouncedOnceForEachFailover() throws IOException {
        guest("db", "vmbr0", Phase.RUNNING);
        guest("elsewhere", "vmbr1", Phase.RUNNING);
        announcer.look();
        assertThat(work()).isEmpty();

        failOverTo("eno2");
        assertThat(work()).containsExactlyInAnyOrder("web", "db");
        announcer.look();
        assertThat(work()).isEmpty();
        failOverTo("eno1");
        assertThat(work()).containsExactlyInAnyOrder("web", "db");
    }

    @Test
    void aCableThatReturnsHasItsGuestsAnnounced() throws IOException {
        guest("elsewhere", "vmbr1", Phase.RUNNING);
        set("eno3/carrier_up_count", "2");
        announcer.look();
        assertThat(work()).containsExactly("elsewhere");
    }

    @Test
    void aGuestThatDoesNotRunHereDrawsNoTrafficToThisHost() throws IOException {
        guest("frozen", "vmbr0", Phase.RUNNING);
        guest("paused", "vmbr0", Phase.PAUSED);
        guest("starting", "vmbr0", Phase.STARTING);
        failOverTo("eno2");
        assertThat(work()).containsExactly("web");
    }

    @Test
    void aQemuThatHangsTakesOneWorkerAndOneThatRefusesIsAskedAtTheNextFailover() throws IOException {
        answer = "{\"error\": {\"desc\": \"not now\"}}";
        failOverTo("eno2");
        failOverTo("eno1");
        assertThat(work()).containsExactly("web");

        failOverTo("eno2");
        assertThat(work()).containsExactly("web");
    }
}
