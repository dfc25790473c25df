package io.holdfast.lab.kernels;

import io.holdfast.lab.system.Accelerator;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A VM with Debian's kernel and this machine's programs ({@code guest/small-vm.sh}), for what the kernel here lacks.
 */
public final class SmallVm implements AutoCloseable {
    private static final String END = "small-vm-exit-code ";
    private static final int LIMIT_SECONDS = 300;
    private static final String USER_MODE = ".tools/lab/user-mode";

    private final Process process;
    private final Writer input;
    private final BufferedReader output;

    /** Boots it. The first script waits for the boot. */
    public SmallVm(Programs programs) {
        this(programs, List.of());
    }

    /** The same with more arguments for its script: memory, network cards and drives. */
    public SmallVm(Programs programs, List<String> arguments) {
        this(programs, programs.home().resolve(".tools/lab/guest"), arguments);
    }

    /** The same with another kernel. */
    public SmallVm(Programs programs, Path guest, List<String> arguments) {
        this(programs, guest, Accelerator.here(), arguments);
    }

    /** The same with an accelerator of the caller's choice. */
    SmallVm(Programs programs, Path guest, Accelerator accelerator, List<String> arguments) {
        this(programs.home().resolve(".tools/lab/guest-source/small-vm.sh"), guest, accelerator, arguments);
    }

    private SmallVm(Path script, Path guest, Accelerator accelerator, List<String> arguments) {
        this(command(script, guest, accelerator, arguments));
    }

    /** Any VM whose shell is the standard input and output of this command. */
    public SmallVm(List<String> command) {
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new LabException("the small VM can't be started: " + e.getMessage(), e);
        }
        input = process.outputWriter(StandardCharsets.UTF_8);
        output = process.inputReader(StandardCharsets.UTF_8);
    }

    private static List<String> command(Path script, Path guest, Accelerator accelerator, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env", "SMALL_VM_ACCELERATOR=" + accelerator.word(), "bash", script.toString(), guest.toString()));
        command.addAll(arguments);
        return command;
    }

    /** Downloads and unpacks User-Mode Linux, once. */
    static void fetchUserMode(Programs programs) {
        SanHost.unpack("user-mode-linux", programs.home().resolve(USER_MODE));
    }

    /**
     * Boots User-Mode Linux on that processor core. It runs guests many times faster, but has no chipset, and one disk
     * at most.
     */
    public static SmallVm inUserMode(Programs programs, int core, List<String> arguments) {
        List<String> all = new ArrayList<>(arguments);
        all.addFirst(String.valueOf(core));
        Path script = programs.home().resolve(".tools/lab/guest-source/user-mode-vm.sh");
        return new SmallVm(script, programs.home().resolve(USER_MODE), Accelerator.TCG, all);
    }

    /** Runs a script in the VM, and gives what it has printed. @throws LabException when it fails */
    public String run(String script) {
        return run(script, LIMIT_SECONDS);
    }

    public String run(String script, int limitSeconds) {
        StringBuilder printed = new StringBuilder();
        try {
            input.write(Programs.quoted(List.of("timeout", limitSeconds + "s", "sh", "-ec", script))
                    + " </dev/null; printf '\\n" + END + "%s\\n' $?\n");
            input.flush();
            String line = output.readLine();
            for (; line != null && !line.startsWith(END); line = output.readLine()) {
                printed.append(line).append('\n');
            }
            if (!(END + 0).equals(line)) {
                throw new LabException("the small VM has failed at '" + script + "': " + printed);
            }
            return printed.toString();
        } catch (IOException e) {
            throw new LabException("the small VM has ended: " + printed, e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
