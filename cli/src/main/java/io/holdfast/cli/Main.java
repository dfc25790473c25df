package io.holdfast.cli;

import io.holdfast.cli.access.AccountCommands;
import io.holdfast.cli.access.ApprovalCommands;
import io.holdfast.cli.access.AuditCommands;
import io.holdfast.cli.access.CertificateCommands;
import io.holdfast.cli.access.DirectoryCommands;
import io.holdfast.cli.access.EncryptionCommands;
import io.holdfast.cli.access.LoginCommand;
import io.holdfast.cli.access.LogoutCommand;
import io.holdfast.cli.access.OpenIdCommands;
import io.holdfast.cli.access.TokenCommands;
import io.holdfast.cli.backup.BackupCommands;
import io.holdfast.cli.client.Environment;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.NoTls;
import io.holdfast.cli.clusters.BalanceCommand;
import io.holdfast.cli.clusters.ClusterCommands;
import io.holdfast.cli.clusters.PolicyCommands;
import io.holdfast.cli.clusters.RuleCommands;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.datastores.DatastoreCommands;
import io.holdfast.cli.drills.DrillCommands;
import io.holdfast.cli.drills.ForecastCommand;
import io.holdfast.cli.drills.WhatIfCommand;
import io.holdfast.cli.folders.FolderCommands;
import io.holdfast.cli.hosts.DeviceCommands;
import io.holdfast.cli.hosts.HostCommands;
import io.holdfast.cli.imports.ImportCommand;
import io.holdfast.cli.imports.WaveCommands;
import io.holdfast.cli.install.JoinCommand;
import io.holdfast.cli.install.SetupCommand;
import io.holdfast.cli.monitoring.AlarmCommands;
import io.holdfast.cli.monitoring.AvailabilityCommand;
import io.holdfast.cli.monitoring.CheckCommand;
import io.holdfast.cli.monitoring.EventCommands;
import io.holdfast.cli.monitoring.FailoverCommands;
import io.holdfast.cli.monitoring.NotifyCommands;
import io.holdfast.cli.monitoring.PerformanceCommands;
import io.holdfast.cli.monitoring.ReportCommand;
import io.holdfast.cli.monitoring.SearchCommand;
import io.holdfast.cli.monitoring.StatusCommand;
import io.holdfast.cli.monitoring.SupportCommands;
import io.holdfast.cli.monitoring.ThresholdCommands;
import io.holdfast.cli.monitoring.VerifyCommand;
import io.holdfast.cli.network.HostNetworkCommands;
import io.holdfast.cli.network.PortGroupCommands;
import io.holdfast.cli.network.SwitchCommands;
import io.holdfast.cli.output.Failure;
import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.output.Terminal;
import io.holdfast.cli.output.Words;
import io.holdfast.cli.pair.ArbiterCommands;
import io.holdfast.cli.pair.HaCommands;
import io.holdfast.cli.pair.SpareCommands;
import io.holdfast.cli.qualify.QualifyCommand;
import io.holdfast.cli.selftest.SelftestCommand;
import io.holdfast.cli.services.ServiceCommands;
import io.holdfast.cli.sites.PeerSiteCommands;
import io.holdfast.cli.sites.ReplicaCommands;
import io.holdfast.cli.tasks.TaskCommands;
import io.holdfast.cli.upgrade.UpgradeCommand;
import io.holdfast.cli.vmbackups.BackupPolicyCommands;
import io.holdfast.cli.vmbackups.RecoveryPlanCommands;
import io.holdfast.cli.vmbackups.RepositoryCommands;
import io.holdfast.cli.vmbackups.SiteBackupCommands;
import io.holdfast.cli.vmbackups.VmBackupCommands;
import io.holdfast.cli.vms.SnapshotCommands;
import io.holdfast.cli.vms.TemplateCommands;
import io.holdfast.cli.vms.VmCommands;
import io.holdfast.cli.volumes.ImageCommands;
import io.holdfast.cli.volumes.VolumeCommands;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.ColorScheme;
import picocli.CommandLine.Model.CommandSpec;

/**
 * {@code holdfast setup|join|check|host|vm|datastore|cluster|event|failover|alarm|ha|status …}: see {@code ExitCode}
 * for the results.
 */
public final class Main {

    private Main() {}

    /** Runs one command and ends the process with its exit code. */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException, InterruptedException {
        NoTls.makeDefault();
        if (List.of(arguments).equals(List.of("--train"))) {
            // Threads of a server would keep the process alive after a failure.
            Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> {
                failure.printStackTrace(System.err);
                System.exit(1);
            });
            System.exit(TrainingRun.run());
        }
        if (arguments.length == 2 && arguments[0].equals("--manual")) {
            ManualPages.write(Path.of(arguments[1]));
            return;
        }
        PrintStream err = new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        Environment environment = name -> Objects.requireNonNullElse(System.getenv(name), "");
        System.exit(run(Terminal.standard(), err, environment, arguments));
    }

    /** Runs one command; its exit code. Nothing is kept between calls. */
    public static int run(Terminal terminal, PrintStream err, Environment environment, String... typed) {
        if (typed.length > 1 && typed[0].equals(NameCompletion.OPTION)) {
            List<String> words = List.of(typed).subList(1, typed.length);
            Holdfast root = new Holdfast(terminal, environment);
            NameCompletion.complete(root, commandLine(root, words), words).forEach(terminal::line);
            return ExitCode.OK;
        }
        List<String> arguments;
        try {
            // The JVM puts this character for bytes that are no text in the locale's encoding.
            if (String.join("", typed).contains("\uFFFD")) {
                throw new Failure("input.terminalEncoding");
            }
            arguments = ArgumentFiles.expanded(
                    List.of(typed), named -> commandLine(new Holdfast(terminal, environment), named));
        } catch (IOException unreadable) {
            Words words = Failures.typedLanguage(List.of(typed), new Holdfast(terminal, environment));
            Terminal.plain(err).line("holdfast: " + Sentence.reason(unreadable).in(words));
            return ExitCode.USAGE;
        }
        Holdfast root = new Holdfast(terminal, environment);
        CommandLine commandLine = commandLine(root, arguments);
        Failures failures = new Failures(root, err);
        root.reportBy(failures::failed);
        return commandLine
                .setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(err, true, StandardCharsets.UTF_8))
                .setColorScheme(new ColorScheme.Builder(terminal.colour() ? Ansi.ON : Ansi.OFF).build())
                .setUsageHelpAutoWidth(false)
                .setExpandAtFiles(false)
                .setParameterExceptionHandler(failures::wrongUsage)
                .setExecutionExceptionHandler((failure, command, parsed) -> failures.failed(failure))
                .execute(arguments.toArray(String[]::new));
    }

    private static CommandLine commandLine(Holdfast root, List<String> arguments) {
        CommandLine commandLine = new CommandLine(root);
        addSubcommands(commandLine, root, arguments);
        return commandLine;
    }

    /** Every command by its first word, in the order of the help. */
    static Map<String, Supplier<Object>> commands(Holdfast root) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("setup", () -> new SetupCommand(root));
        commands.put("join", () -> new JoinCommand(root));
        commands.put("status", () -> new StatusCommand(root));
        commands.put("search", () -> new SearchCommand(root));
        commands.put("performance", () -> new PerformanceCommands(root));
        commands.put("report", () -> new ReportCommand(root));
        commands.put("check", () -> new CheckCommand(root));
        commands.put("availability", () -> new AvailabilityCommand(root));
        commands.put("forecast", () -> new ForecastCommand(root));
        commands.put("what-if", () -> new WhatIfCommand(root));
        commands.put("drill", () -> new DrillCommands(root));
        commands.put("qualify", () -> new QualifyCommand(root));
        commands.put("selftest", () -> new SelftestCommand(root));
        commands.put("balance", () -> new BalanceCommand(root));
        commands.put("host", () -> new HostCommands(root));
        commands.put("vm", () -> new VmCommands(root));
        commands.put("template", () -> new TemplateCommands(root));
        commands.put("folder", () -> new FolderCommands(root));
        commands.put("snapshot", () -> new SnapshotCommands(root));
        commands.put("vm-backup", () -> new VmBackupCommands(root));
        commands.put("vm-backup-policy", () -> new BackupPolicyCommands(root));
        commands.put("site-backup", () -> new SiteBackupCommands(root));
        commands.put("recovery-plan", () -> new RecoveryPlanCommands(root));
        commands.put("replica", () -> new ReplicaCommands(root));
        commands.put("peer-site", () -> new PeerSiteCommands(root));
        commands.put("repository", () -> new RepositoryCommands(root));
        commands.put("datastore", () -> new DatastoreCommands(root));
        commands.put("switch", () -> new SwitchCommands(root));
        commands.put("port-group", () -> new PortGroupCommands(root));
        commands.put("host-network", () -> new HostNetworkCommands(root));
        commands.put("volume", () -> new VolumeCommands(root));
        commands.put("image", () -> new ImageCommands(root));
        commands.put("import", () -> new ImportCommand(root));
        commands.put("wave", () -> new WaveCommands(root));
        commands.put("device", () -> new DeviceCommands(root));
        commands.put("cluster", () -> new ClusterCommands(root));
        commands.put("policy", () -> new PolicyCommands(root));
        commands.put("rule", () -> new RuleCommands(root));
        commands.put("service", () -> new ServiceCommands(root));
        commands.put("task", () -> new TaskCommands(root));
        commands.put("event", () -> new EventCommands(root));
        commands.put("failover", () -> new FailoverCommands(root));
        commands.put("verify", () -> new VerifyCommand(root));
        commands.put("alarm", () -> new AlarmCommands(root));
        commands.put("approval", () -> new ApprovalCommands(root));
        commands.put("threshold", () -> new ThresholdCommands(root));
        commands.put("notify", () -> new NotifyCommands(root));
        commands.put("ha", () -> new HaCommands(root));
        commands.put("backup", () -> new BackupCommands(root));
        commands.put("upgrade", () -> new UpgradeCommand(root));
        commands.put("arbiter", () -> new ArbiterCommands(root));
        commands.put("spare", () -> new SpareCommands(root));
        commands.put("login", () -> new LoginCommand(root));
        commands.put("logout", () -> new LogoutCommand(root));
        commands.put("account", () -> new AccountCommands(root));
        commands.put("directory", () -> new DirectoryCommands(root));
        commands.put("openid", () -> new OpenIdCommands(root));
        commands.put("audit", () -> new AuditCommands(root));
        commands.put("certificate", () -> new CertificateCommands(root));
        commands.put("encryption", () -> new EncryptionCommands(root));
        commands.put("token", () -> new TokenCommands(root));
        commands.put("support", () -> new SupportCommands(root));
        commands.put("help", () -> new HelpCommand(root));
        return commands;
    }

    /** The command line with all commands and options, as manual pages and completion need it. */
    static CommandLine whole(Holdfast root) {
        CommandLine commandLine = new CommandLine(root);
        commands(root).values().forEach(command -> commandLine.addSubcommand(command.get()));
        return commandLine;
    }

    /** The words of every command that does something, such as {@code vm list}; tests take their list from here. */
    public static List<String> everyCommand() {
        return below(whole(new Holdfast(Terminal.standard(), name -> "")))
                .map(command -> command.getCommandSpec().qualifiedName().replaceFirst("^holdfast ", ""))
                .toList();
    }

    /** A group counts as a command only if it takes arguments of its own, as {@code import} does. */
    private static Stream<CommandLine> below(CommandLine group) {
        return group.getSubcommands().values().stream().distinct().flatMap(command -> {
            boolean acts = command.getSubcommands().isEmpty()
                    || !command.getCommandSpec().positionalParameters().isEmpty();
            return Stream.concat(acts ? Stream.of(command) : Stream.empty(), below(command));
        });
    }

    /**
     * Adds what the arguments name. Reading the options of all commands by reflection would take most of the time of a
     * command; of those that are not named, name and description are enough.
     */
    private static void addSubcommands(CommandLine commandLine, Holdfast root, List<String> arguments) {
        Map<String, Supplier<Object>> commands = commands(root);
        Supplier<Object> first = arguments.isEmpty() ? null : commands.get(arguments.getFirst());
        if (first != null) {
            commandLine.addSubcommand(arguments.getFirst(), named(first.get(), arguments));
            return;
        }
        // An option may stand before the command.
        commands.forEach((name, command) -> commandLine.addSubcommand(
                name,
                arguments.contains(name)
                        ? named(command.get(), arguments)
                        : inBrief(command.get().getClass())));
    }

    /** A command; of a group of others, such as {@code vm}, those that are named. */
    private static Object named(Object command, List<String> arguments) {
        Map<String, AnnotatedElement> members = new TreeMap<>();
        for (Method method : command.getClass().getDeclaredMethods()) {
            Command described = method.getAnnotation(Command.class);
            if (described != null) {
                members.put(described.name(), method);
            }
        }
        // A command that takes arguments of its own is needed whole.
        if (members.isEmpty() || command instanceof ImportCommand) {
            return command;
        }
        for (Class<?> inner : described(command.getClass()).subcommands()) {
            members.put(described(inner).name(), inner);
        }
        CommandSpec group = CommandSpec.wrapWithoutInspection(command);
        describe(group, command.getClass());
        boolean any = members.values().stream().anyMatch(member -> isNamed(member, arguments));
        members.forEach((name, member) -> {
            if (isNamed(member, arguments)) {
                group.addSubcommand(name, new CommandLine(member));
            } else if (!any) {
                group.addSubcommand(name, inBrief(member));
            }
        });
        return group;
    }

    private static boolean isNamed(AnnotatedElement command, List<String> arguments) {
        Command described = described(command);
        return arguments.contains(described.name())
                || Stream.of(described.aliases()).anyMatch(arguments::contains);
    }

    private static CommandSpec inBrief(AnnotatedElement command) {
        CommandSpec brief = CommandSpec.create();
        describe(brief, command);
        return brief;
    }

    private static Command described(AnnotatedElement command) {
        return Objects.requireNonNull(command.getAnnotation(Command.class), "every command has one");
    }

    private static void describe(CommandSpec spec, AnnotatedElement command) {
        Command described = described(command);
        spec.name(described.name())
                .aliases(described.aliases())
                .usageMessage()
                .hidden(described.hidden())
                .description(described.description())
                .footer(described.footer());
    }
}
