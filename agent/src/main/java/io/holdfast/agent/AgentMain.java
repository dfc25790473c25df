package io.holdfast.agent;

import io.holdfast.agent.network.HostNetworks;
import io.holdfast.agent.state.StateFormat;
import io.holdfast.agent.system.LibC;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Starts the agent of a host: {@code AgentMain /etc/holdfast/agent.properties}. SIGTERM stops it in order. Its VMs go
 * on, unless the machine itself is being shut down: then they are shut down first.
 */
public final class AgentMain {
    private static final String TRAIN = "--train";
    private static final String CHECK = "--check";
    private static final int SETTING_WRONG = 2;

    /**
     * A full collection (some 30 ms) soon after the heap has grown, and each hour, gives memory back, the C library's
     * too: the serial collector by itself keeps garbage resident for as long as the heap's limit allows.
     */
    private static final long SETTLED_MILLIS = 8_000;

    private static final long HOURLY_MILLIS = 3_600_000;
    private static final long GROWTH_BYTES = 512 << 10;

    private AgentMain() {}

    /** {@code --check FILE [ACCEPTED]}: see {@link ConfigurationCheck}. Starts and changes nothing but ACCEPTED. */
    private static int check(String[] arguments) {
        Path file = Path.of(arguments[1]);
        try {
            List<String> problems = arguments.length > 2
                    ? ConfigurationCheck.accept(file, Path.of(arguments[2]))
                    : ConfigurationCheck.problems(file);
            problems.forEach(System.err::println);
            return problems.isEmpty() ? 0 : SETTING_WRONG;
        } catch (IOException | IllegalArgumentException e) {
            System.err.println("can't read " + file + ": " + e.getMessage());
            return SETTING_WRONG;
        }
    }

    public static void main(String[] arguments) throws InterruptedException {
        if (arguments.length > 1 && arguments[0].equals(CHECK)) {
            System.exit(check(arguments));
        }
        if (arguments.length != 1) {
            System.err.println(
                    "usage: holdfast-agent FILE (the path of agent.properties), or holdfast-agent --check FILE");
            System.exit(SETTING_WRONG);
        }
        try {
            if (arguments[0].equals(TRAIN)) {
                // Threads of a server would keep the process alive after a failure.
                Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> {
                    failure.printStackTrace(System.err);
                    System.exit(1);
                });
                TrainingRun.run();
                System.exit(0);
            }
            AgentConfiguration configuration = AgentConfiguration.read(Path.of(arguments[0]));
            StateFormat.claim(configuration.stateDirectory());
            HostNetworks.followReplacedAdapters(configuration.stateDirectory());
            Agent agent = new Agent(configuration);
            agent.start();
            Runtime.getRuntime()
                    .addShutdownHook(Thread.ofPlatform().name("stop").unstarted(agent::stop));
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            System.err.println("holdfast-agent can't start: " + e.getMessage());
            System.exit(1);
        }
        giveMemoryBack();
    }

    private static void giveMemoryBack() throws InterruptedException {
        long trimmedBytes = 0;
        long quietMillis = 0;
        while (true) {
            Thread.sleep(SETTLED_MILLIS);
            quietMillis += SETTLED_MILLIS;
            if (Runtime.getRuntime().totalMemory() > trimmedBytes + GROWTH_BYTES || quietMillis >= HOURLY_MILLIS) {
                System.gc();
                LibC.trimMemory();
                trimmedBytes = Runtime.getRuntime().totalMemory();
                quietMillis = 0;
            }
        }
    }
}
