package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.access.LoginCommand;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code holdfast vm exec}, {@code copy}, {@code password} and {@code lend}. */
final class VmRescue {
    private VmRescue() {}

    abstract static class Step implements Callable<Integer> {
        @ParentCommand
        @SuppressWarnings("NullAway.Init")
        VmCommands parent;
    }

    @Command(
            name = "exec",
            description = "Runs a program in the guest as root or SYSTEM, through its guest agent",
            footer = {"", "Example: vm exec web1 -- systemctl restart ssh"})
    static final class Exec extends Step {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name or id")
        String name = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "PROGRAM",
                description = "With its arguments, after --")
        List<String> command = List.of();

        @Option(
                names = "--input",
                paramLabel = "FILE",
                description = "A text for its standard input; the audit omits it")
        @Nullable
        Path input;

        @Override
        public Integer call() {
            Holdfast root = parent.root;
            var body = new Api.StartGuestProcessRequest()
                    .command(command)
                    .standardInput(input == null ? null : root.text(input));
            Session session = root.session();
            String processes = ApiClient.path("vms", name, "guest", "processes");
            long id = Json.parse(session.api().post(processes, body.json()), Api.GuestProcess::new)
                    .id();
            Api.GuestProcess ended = Waiting.endless()
                    .every(Duration.ofMillis(300))
                    .until(
                            () -> session.api().read(processes + "/" + id, Api.GuestProcess::new),
                            Api.GuestProcess::exited);
            long code = ended.exitCode().orElse(0);
            int _ = session.show(ended.toString(), Api.GuestProcess::new, process -> {
                process.output().lines().forEach(session.terminal()::line);
                process.errors().lines().forEach(line -> root.warn(line.replaceAll("[\\p{Cc}&&[^\\t]]", "?")));
                if (process.truncated()) {
                    root.warn(session.words().of("vm.outputCut"));
                }
                if (code != 0) {
                    root.warn(session.words().of("vm.exitCode", String.valueOf(code)));
                }
            });
            return code == 0 ? ExitCode.OK : ExitCode.NOT_WELL;
        }
    }

    @Command(
            name = "copy",
            description = "Copies a file of up to 16 MiB into a guest or out of it, through its guest agent",
            footer = {"", "Example: vm copy web1:/etc/fstab fstab; vm copy fstab web1:/etc/fstab"})
    static final class Copy extends Step {
        private static final Pattern IN_GUEST = Pattern.compile("([^/:]+):(.+)");

        @Parameters(index = "0", paramLabel = "FROM", description = "A file here, or VM:PATH")
        String from = "";

        @Parameters(index = "1", paramLabel = "TO", description = "VM:PATH, or a file or folder here")
        String to = "";

        @Option(names = "--replace", description = "If the file here exists, replace it")
        boolean replace;

        @Override
        public Integer call() {
            Holdfast root = parent.root;
            Matcher source = IN_GUEST.matcher(from);
            Matcher target = IN_GUEST.matcher(to);
            if (source.matches() == target.matches()) {
                throw root.wrong("vm.copyForm");
            }
            Session session = root.session();
            try {
                if (target.matches()) {
                    upload(session, target.group(1), target.group(2));
                } else {
                    download(session, source.group(1), source.group(2));
                }
            } catch (IOException e) {
                throw root.wrong("vm.copyFailed", from, to, e);
            }
            return session.removed("vm.fileCopied", from, to);
        }

        private void upload(Session session, String vm, String path) throws IOException {
            Path file = Path.of(from);
            if (!Files.isRegularFile(file)) {
                throw parent.root.wrong("file.isNone", from);
            }
            try (InputStream content = Files.newInputStream(file)) {
                String whole = path.matches(".*[/\\\\]") ? path + file.getFileName() : path;
                String _ = session.api().upload(address(vm, whole), content, Files.size(file));
            }
        }

        /** The file here is written only when all has arrived. A new one is private, as the guest's may be. */
        private void download(Session session, String vm, String path) throws IOException {
            Path named = Path.of(to).toAbsolutePath();
            Path file = Files.isDirectory(named) ? named.resolve(path.replaceFirst(".*[/\\\\]", "")) : named;
            boolean replaces = Files.exists(file);
            if (replaces && !replace) {
                throw parent.root.wrong("file.existsUnlessReplaced", file);
            }
            try (InputStream content = session.api().download(address(vm, path)).body()) {
                byte[] bytes = content.readAllBytes();
                if (!replaces) {
                    Files.createFile(
                            file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
                }
                Files.write(file, bytes);
            }
        }

        private static String address(String vm, String path) {
            return ApiClient.query(ApiClient.path("vms", vm, "guest", "content"), Map.of("path", path));
        }
    }

    @Command(
            name = "password",
            description =
                    "Sets a password in the guest, through its guest agent. It is asked for, or read from the input",
            footer = {"", "Example: vm password web1 root"})
    static final class Password extends Step {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name or id")
        String name = "";

        @Parameters(index = "1", paramLabel = "USER", description = "An account of the guest")
        String user = "";

        @Override
        public Integer call() throws IOException {
            Session session = parent.root.session();
            String password = LoginCommand.ask(parent.root, session.words().of("login.password", user), true);
            var body = new Api.SetGuestPasswordRequest().user(user).password(password);
            String _ = session.api().put(ApiClient.path("vms", name, "guest", "password"), body.json());
            return session.removed("vm.passwordSet", name, user);
        }
    }

    @Command(
            name = "lend",
            description = "Lends a stopped VM's disk to another VM for a repair, with its snapshots, or takes it back",
            footer = {"", "Example: vm lend web1 disk0 --to rescue; vm lend web1 disk0 --back"})
    static final class Lend extends Step {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name or id of its owner")
        String name = "";

        @Parameters(index = "1", paramLabel = "DISK", description = "Such as disk0")
        String disk = "";

        @Option(names = "--to", paramLabel = "VM", description = "The borrower, which may run")
        @Nullable
        String borrower;

        @Option(names = "--back", description = "Take it back. Unmount it in the borrower first")
        boolean back;

        @Override
        public Integer call() {
            Holdfast root = parent.root;
            if (back == (borrower != null)) {
                throw root.wrong("vm.lendOrBack");
            }
            Session session = root.session();
            if (borrower != null) {
                String answer = session.api()
                        .post(
                                ApiClient.path("vms", name, "disks", disk, "actions", "lend"),
                                new Api.LendDiskRequest().to(borrower).json());
                return session.done(
                        answer,
                        "vm.lent",
                        name,
                        disk,
                        borrower,
                        loan(Json.parse(answer, Api.Vm::new)).borrowedAs());
            }
            Api.LentDisk loan = loan(session.api().read(ApiClient.path("vms", name), Api.Vm::new));
            session.api().delete(ApiClient.path("vms", loan.borrowerId(), "disks", loan.borrowedAs()));
            return session.done(session.api().get(ApiClient.path("vms", name)), "vm.takenBack", name, disk);
        }

        private Api.LentDisk loan(Api.Vm owner) {
            return owner.lentDisks().stream()
                    .filter(lent -> lent.id().equals(disk))
                    .findFirst()
                    .orElseThrow(() -> parent.root.wrong("vm.notLent", name, disk));
        }
    }
}
