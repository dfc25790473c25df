package io.holdfast.agent.storage.directory;

import io.holdfast.agent.system.Mount;
import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.NfsExport;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;

/** Mounts and unmounts one export. docs/guides/nfs.md gives the reason for each option. */
record NfsClient(Machine machine) {
    private static final String MOUNT = "/sbin/mount.nfs";
    private static final String OPTIONS = "hard,timeo=50,retrans=1,lookupcache=none,nosuid,nodev,noexec,fg,retry=0";
    private static final int NFS_PORT = 2049;
    private static final int PORT_MAPPER = 111;
    private static final int DIAL_MILLIS = 2500;
    private static final long LIMIT_SECONDS = 10;

    /** What needs a kernel with NFS, or a server. */
    interface Machine {
        /** See {@link Mount#table}. */
        String table(String name) throws IOException;

        /** Gives the address that has answered. */
        InetAddress dial(String server, int port) throws IOException;

        /** @throws Program.TooLate it was killed */
        Program.Ended run(List<String> command) throws IOException, InterruptedException;

        boolean has(String program);
    }

    static final class ThisMachine implements Machine {
        @Override
        public String table(String name) throws IOException {
            return Mount.table(name);
        }

        @Override
        public InetAddress dial(String server, int port) throws IOException {
            IOException last = new UnknownHostException(server);
            for (InetAddress address : InetAddress.getAllByName(server)) {
                try (Socket socket = new Socket()) {
                    socket.connect(new InetSocketAddress(address, port), DIAL_MILLIS);
                    return address;
                } catch (IOException e) {
                    last = e;
                }
            }
            throw last;
        }

        @Override
        public Program.Ended run(List<String> command) throws IOException, InterruptedException {
            return Program.of(command).noInput().mergeErrors().untranslated().ask(LIMIT_SECONDS);
        }

        @Override
        public boolean has(String program) {
            return Files.isExecutable(Path.of(program));
        }
    }

    /** As mount writes it. */
    static String source(NfsExport export) {
        String server = export.getServer();
        return (server.contains(":") ? "[" + server + "]" : server) + ":" + export.getExport();
    }

    /** What is mounted right there. It touches no storage. */
    Optional<Mount> at(Path point) throws IOException {
        return Mount.at(machine.table("mountinfo"), point);
    }

    /** The directory is there only while something is mounted on it, so no file can be made on the host's own disk. */
    void mount(NfsExport export, Path point) throws IOException {
        if (!export.getServer().matches("[\\w:][\\w.:%-]*")
                || !export.getExport().startsWith("/")
                || !export.getVersion().matches("|3|4\\.[012]")) {
            throw new IOException(source(export) + " is no NFS export that this agent knows");
        }
        try {
            if (!machine.has(MOUNT)) {
                throw NfsTrouble.MISSING.of(source(export));
            }
            String protocol = dial(export) instanceof Inet6Address ? "tcp6" : "tcp";
            Files.createDirectories(point);
            Files.setPosixFilePermissions(point.getParent(), PosixFilePermissions.fromString("rwxr-xr-x"));
            if (export.getVersion().isEmpty()) {
                negotiate(export, point, protocol);
            } else {
                attempt(export, point, protocol, export.getVersion());
            }
        } finally {
            if (at(point).isEmpty()) {
                Files.deleteIfExists(point);
            }
        }
    }

    /** Tells a server that is away at once. Mount.nfs would wait for minutes, and could not tell why. */
    private InetAddress dial(NfsExport export) throws IOException {
        try {
            return machine.dial(export.getServer(), NFS_PORT);
        } catch (UnknownHostException e) {
            throw NfsTrouble.NAME.of(source(export));
        } catch (IOException e) {
            throw NfsTrouble.SILENT.of(source(export));
        }
    }

    /**
     * Version 3 comes first. Only there can locks stay on the host, so that a dead one holds no start up. Only a
     * refusal leads to version 4: a server that is silent may be booting.
     */
    private void negotiate(NfsExport export, Path point, String protocol) throws IOException {
        boolean denied = false;
        try {
            machine.dial(export.getServer(), PORT_MAPPER);
            attempt(export, point, protocol, "3");
            return;
        } catch (InterruptedIOException e) {
            throw Thread.currentThread().isInterrupted() ? e : NfsTrouble.SILENT_3.of(source(export));
        } catch (NfsTrouble.Failure e) {
            if (e.trouble() == NfsTrouble.SILENT) {
                throw NfsTrouble.SILENT_3.of(source(export));
            }
            denied = e.trouble() == NfsTrouble.DENIED;
        } catch (IOException refused) {
            // Such as a server without a port mapper.
        }
        try {
            attempt(export, point, protocol, "4");
        } catch (IOException e) {
            throw denied ? NfsTrouble.DENIED.of(source(export)) : e;
        }
    }

    private void attempt(NfsExport export, Path point, String protocol, String version) throws IOException {
        String source = source(export);
        String options = "vers=" + version + ",proto=" + protocol + (version.equals("3") ? ",nolock," : ",") + OPTIONS;
        String said;
        try {
            said = run(List.of(MOUNT, source, point.toString(), "-o", options))
                    .said()
                    .strip();
        } catch (Program.TooLate e) {
            said = "timed out";
        }
        if (at(point).isPresent()) {
            return;
        }
        if (said.contains("access denied") || said.contains("Operation not permitted")) {
            throw NfsTrouble.DENIED.of(source);
        } else if (said.contains("No such file or directory")) {
            throw NfsTrouble.NO_EXPORT.of(source);
        } else if (said.contains("not supported")) {
            throw NfsTrouble.VERSION.of(source);
        } else if (said.contains("timed out") || said.contains("Connection refused") || said.contains("No route")) {
            throw NfsTrouble.SILENT.of(source);
        }
        throw new IOException(source + " can't be mounted: " + said);
    }

    /**
     * Fails while a file there is open. It is never forced and never lazy: the first gives up writes that may land
     * later, and the second hides a guest's disks from the keeper.
     */
    void unmount(Path point) throws IOException {
        if (at(point).isPresent()) {
            Program.Ended ended = run(List.of("umount", "--no-canonicalize", "--internal-only", point.toString()));
            if (ended.failed()) {
                throw new IOException(ended.said().strip());
            }
        }
        Files.deleteIfExists(point);
    }

    private Program.Ended run(List<String> command) throws IOException {
        try {
            return machine.run(command);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the agent is being stopped");
        }
    }
}
