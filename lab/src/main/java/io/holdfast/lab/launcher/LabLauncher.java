package io.holdfast.lab.launcher;

import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Fault;
import io.holdfast.lab.Instance;
import io.holdfast.lab.LabOptions;
import io.holdfast.lab.LabSize;
import io.holdfast.lab.Session;
import io.holdfast.lab.everyday.WalkCommand;
import io.holdfast.lab.machines.HostPrograms;
import io.holdfast.lab.setups.ReferenceCluster;
import io.holdfast.lab.setups.Setup;
import io.holdfast.lab.setups.SetupControl;
import io.holdfast.lab.soak.Soak;
import io.holdfast.lab.system.LabException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code ./holdfast demo} and {@code ./holdfast lab …}. Started in the machine's own namespaces it makes the lab's
 * ({@link Instance}) and starts itself again inside; there it does the work.
 *
 * <p>Exit codes: 0 done and all well; 1 done, but something that must hold does not, or the lab can't be made; 2 wrong
 * arguments; 130 ended by Ctrl-C.
 */
@Command(
        name = "lab",
        description = "Real hypervisor hosts on this machine, and faults.",
        subcommands = {
            LabLauncher.Up.class,
            DemoCommand.class,
            BenchCommand.class,
            RunCommand.class,
            InstallationCommand.class,
            PrepareCommand.class,
            Soak.class,
            WalkCommand.class,
            LabLauncher.FaultCommand.class,
            LabLauncher.StatusCommand.class,
            LabLauncher.Down.class,
            CommandLine.HelpCommand.class
        })
public final class LabLauncher {

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help. Each command has its own.")
    boolean help;

    private LabLauncher() {}

    /** Started by the launcher. */
    public static void main(String[] arguments) {
        CommandLine commands = commands();
        if (arguments.length == 0) {
            commands.usage(System.out);
            System.exit(2);
        }
        Instance.arguments(arguments);
        System.exit(commands.execute(arguments));
    }

    public static CommandLine commands() {
        CommandLine commands = new CommandLine(new LabLauncher())
                .setCommandName("holdfast lab")
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    if (!(failure instanceof LabException)) {
                        failure.printStackTrace();
                    }
                    System.err.println("holdfast: " + failure.getMessage());
                    return 1;
                });
        commands.getHelpSectionMap()
                .put(
                        CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                        help -> help.createTextTable(leaves("", commands)).toString());
        return commands;
    }

    /** Each command that does something, by its whole name, with its description. */
    private static Map<String, String> leaves(String prefix, CommandLine parent) {
        Map<String, String> leaves = new LinkedHashMap<>();
        parent.getSubcommands().forEach((name, command) -> {
            if (command.getSubcommands().isEmpty()) {
                CommandLine.Model.UsageMessageSpec usage =
                        command.getCommandSpec().usageMessage();
                leaves.put(prefix + name, usage.header().length > 0 ? usage.header()[0] : usage.description()[0]);
            } else {
                leaves.putAll(leaves(prefix + name + " ", command));
            }
        });
        return leaves;
    }

    @Command(
            name = "up",
            mixinStandardHelpOptions = true,
            description = "Builds a cluster and keeps it until Ctrl-C, for faults from another terminal.")
    public static final class Up implements Callable<Integer> {
        @Mixin
        LabSize size = new LabSize();

        @Option(names = "--no-bmc", description = "no BMCs in the inventory: the lease is the only proof")
        boolean noBmc;

        @Option(names = "--bare", description = "hosts, storage and networks only: no manager, no agents")
        boolean bare;

        @Option(
                names = "--setup",
                paramLabel = "NAME",
                description = "nfs, ceph, san or two: installed Debian 13 servers, as the manual sets them up")
        @Nullable
        String setup;

        private int reference(Setup chosen) {
            if (bare || !size.options(!noBmc).equals(new LabSize().options(true))) {
                throw new LabException("--setup builds a fixed cluster; leave out all other options but --keep");
            }
            if (Instance.inside()) {
                return SetupControl.up(chosen, Terminal.standard());
            }
            ReferenceCluster.prepare(chosen);
            return Instance.launch(size.keep, false, HostPrograms.OF_MACHINE);
        }

        @Override
        public Integer call() {
            if (setup != null) {
                return reference(Setup.named(setup));
            }
            LabOptions options = size.options(!noBmc);
            return Instance.inside()
                    ? Session.up(options, bare, Terminal.standard())
                    : Instance.launch(size.keep, options.pair());
        }
    }

    @Command(
            name = "fault",
            mixinStandardHelpOptions = true,
            description = "Does a fault to the running lab.",
            footer = {"", "Faults: see ./holdfast lab fault help"})
    static final class FaultCommand implements Callable<Integer> {
        @Parameters(arity = "1..3", paramLabel = "NAME [NETWORK] [HOST]", description = "for example: power-cut host1")
        List<String> words = List.of();

        @Override
        public Integer call() {
            if (words.equals(List.of("help"))) {
                for (Fault fault : Fault.values()) {
                    System.out.printf("  %-26s %s%n", fault.usage(), fault.meaning());
                }
                return 0;
            }
            Fault.Call call = Fault.Call.parse(words, Optional.empty());
            System.out.println(Instance.askRunning("fault " + call));
            return 0;
        }
    }

    @Command(name = "status", mixinStandardHelpOptions = true, description = "What runs in the lab.")
    static final class StatusCommand implements Callable<Integer> {
        @Override
        public Integer call() {
            System.out.println(Instance.askRunning("status"));
            return 0;
        }
    }

    @Command(name = "down", mixinStandardHelpOptions = true, description = "Ends the running lab.")
    static final class Down implements Callable<Integer> {
        @Override
        public Integer call() {
            System.out.println(Instance.askRunning("down"));
            return 0;
        }
    }
}
