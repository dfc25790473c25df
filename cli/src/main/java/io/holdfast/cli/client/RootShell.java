package io.holdfast.cli.client;

import io.holdfast.cli.output.Failure;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Commands as root on a host: over ssh, or directly when the host is this machine. */
public final class RootShell {

    private final String ssh;
    private final String scp;
    private final String address;
    private final boolean here;

    private RootShell(Environment environment, String address, boolean here) {
        this.ssh = orElse(environment.get("HOLDFAST_SSH"), "ssh");
        this.scp = orElse(environment.get("HOLDFAST_SCP"), "scp");
        this.address = address;
        this.here = here;
    }

    /** @param address the host's management address, perhaps with a port behind it, which isn't that of ssh */
    public static RootShell at(Environment environment, String address) throws IOException {
        String plain = withoutPort(address);
        return new RootShell(
                environment, plain, NetworkInterface.getByInetAddress(InetAddress.getByName(plain)) != null);
    }

    public static String withoutPort(String address) {
        return address.matches("[^:]+:\\d+") ? address.substring(0, address.indexOf(':')) : address;
    }

    /** This machine. */
    public static RootShell here(Environment environment) {
        return new RootShell(environment, "", true);
    }

    private static String orElse(String set, String usual) {
        return set.isEmpty() ? usual : set;
    }

    public boolean isHere() {
        return here;
    }

    /** What a script of sh printed. @throws IOException it failed; the message is what it printed */
    public String run(String script) throws IOException {
        List<String> command = here
                ? List.of("sh", "-s")
                : List.of(ssh, "-o", "ConnectTimeout=10", "-o", "ServerAliveInterval=10", "root@" + address, "sh -s");
        return run(command, script);
    }

    /** The script ends with exit code 0. */
    public boolean holds(String script) {
        try {
            run(script);
            return true;
        } catch (IOException no) {
            return false;
        }
    }

    /** Copies files into a folder that is there. */
    public void bring(List<Path> files, String folder) throws IOException {
        List<String> command = new ArrayList<>(here ? List.of("cp") : List.of(scp, "-q"));
        files.forEach(file -> command.add(file.toString()));
        command.add(here ? folder : "root@" + (address.contains(":") ? "[" + address + "]" : address) + ":" + folder);
        run(command, "");
    }

    private static String run(List<String> command, String input) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream to = process.getOutputStream()) {
            to.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException ended) {
            // It has ended without reading everything; what it says comes below.
        }
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        try {
            int code = process.waitFor();
            if (code != 0) {
                throw said.isEmpty() ? new Failure("shell.exitCode", command.getFirst(), code) : new IOException(said);
            }
            return said;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", stop);
        }
    }
}
