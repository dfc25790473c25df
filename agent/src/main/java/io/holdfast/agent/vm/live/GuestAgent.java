package io.holdfast.agent.vm.live;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.protocol.agent.GuestFilePart;
import io.holdfast.protocol.agent.GuestPassword;
import io.holdfast.protocol.agent.GuestProgram;
import io.holdfast.protocol.agent.RescueAnswer;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Programs, files and passwords in one guest, by the commands of QEMU's guest agent. A guest may answer anything. */
record GuestAgent(Hypervisor hypervisor, String uuid) {
    private static final String PART = ".holdfast-part";
    private static final Pattern KERNEL_FILE = Pattern.compile("/(proc|sys)/.*|/dev/(?!shm/).*");

    /** The part takes owner, mode and labels of the former file. BusyBox copies those only with the content. */
    private static final String BEGIN_PART = """
            if [ -d "$1" ]; then echo "$1 is a folder" >&2; exit 1; fi
            rm -f "$0"
            if [ -e "$1" ]; then cp -aL --attributes-only "$1" "$0" 2>/dev/null || cp -pL "$1" "$0"; fi
            : >>"$0"
            """;

    /** The file that a link names may lie on another file system, where only the last step is a rename. */
    private static final String END_PART = """
            file=$(readlink -f "$1")
            [ "$0" -ef "$file.holdfast-part" ] || mv -f "$0" "$file.holdfast-part"
            sync "$file.holdfast-part"
            mv -f "$file.holdfast-part" "$file"
            """;

    private static final Gson JSON = new Gson();
    private static final int MAX_PART_BYTES = 512 << 10;
    private static final int SECONDS = 10;
    /** Its first start in a guest is slow. */
    private static final int POWERSHELL_SECONDS = 25;

    private static final long POLL_MILLIS = 100;
    private static final int SIGNAL_BASE = 128;

    /**
     * Runs its arguments, and drops what they print past a limit. The exit code leaves the pipes by descriptor 4.
     * Libvirt passes on no answer above 4 MiB, and after one of 10 MiB it asks that guest agent nothing any more.
     */
    private static final String LIMIT_OUTPUT = """
            limit() { head -c %d; cat >/dev/null; }
            exec 5>&1
            exit $({ { { (exec "$@" 3>&- 4>&- 5>&-); echo $? >&4; } 2>&1 >&3 | limit >&2; } 3>&1 | limit >&5; } 4>&1)
            """.formatted(MAX_PART_BYTES + 1);

    /** Starts a user's program, whose output may have any length. */
    long startLimited(GuestProgram program) throws Hypervisor.Failure {
        List<String> words = program.getCommandList();
        List<String> inShell = Stream.concat(Stream.of("/bin/sh", "-c", LIMIT_OUTPUT, "sh"), words.stream())
                .toList();
        for (List<String> limited : List.of(inShell, WindowsScripts.limiting(words, MAX_PART_BYTES + 1))) {
            try {
                return start(program.toBuilder()
                        .clearCommand()
                        .addAllCommand(limited)
                        .build());
            } catch (Hypervisor.Failure failed) {
                if (!isRefusal(failed)) {
                    throw failed;
                }
            }
        }
        return start(program);
    }

    /** Only the guest agent's own refusal shows that nothing has started. */
    private static boolean isRefusal(Hypervisor.Failure failed) {
        return String.valueOf(failed.getMessage()).contains("unable to execute QEMU agent command");
    }

    private long start(GuestProgram program) throws Hypervisor.Failure {
        List<String> words = program.getCommandList();
        // Without any input, the program gets an empty standard input.
        Map<String, Object> arguments = new HashMap<>(
                Map.of("path", words.getFirst(), "arg", words.subList(1, words.size()), "capture-output", true));
        if (!program.getInput().isEmpty()) {
            arguments.put("input-data", encode(program.getInput()));
        }
        return call(
                "guest-exec",
                arguments,
                said -> said.getAsJsonObject().get("pid").getAsLong());
    }

    RescueAnswer status(long process) throws Hypervisor.Failure {
        return call("guest-exec-status", Map.of("pid", process), said -> {
            JsonObject status = said.getAsJsonObject();
            ByteString output = decode(status, "out-data");
            ByteString errors = decode(status, "err-data");
            return RescueAnswer.newBuilder()
                    .setProcess(process)
                    .setExited(status.get("exited").getAsBoolean())
                    .setExitCode(
                            status.has("signal")
                                    ? SIGNAL_BASE + status.get("signal").getAsLong()
                                    : status.has("exitcode")
                                            ? status.get("exitcode").getAsLong()
                                            : 0)
                    .setData(cut(output))
                    .setErrors(cut(errors))
                    .setTruncated(Math.max(output.size(), errors.size()) > MAX_PART_BYTES)
                    .build();
        });
    }

    /** Runs a short program, and waits for its end. */
    RescueAnswer run(String... command) throws Hypervisor.Failure, InterruptedException {
        return run(List.of(command), SECONDS);
    }

    private RescueAnswer run(List<String> command, int seconds) throws Hypervisor.Failure, InterruptedException {
        long process = start(GuestProgram.newBuilder().addAllCommand(command).build());
        long deadline = System.nanoTime() + seconds * 1_000_000_000L;
        do {
            Thread.sleep(POLL_MILLIS);
            RescueAnswer status = status(process);
            if (status.getExited()) {
                return status;
            }
        } while (System.nanoTime() - deadline < 0);
        throw new Hypervisor.Failure(command.getFirst() + " has not ended within " + seconds + " s", true, false);
    }

    ByteString read(GuestFilePart part) throws Hypervisor.Failure {
        long handle = open(part.getPath(), "rb");
        try {
            if (part.getOffset() > 0) {
                send("guest-file-seek", Map.of("handle", handle, "offset", part.getOffset(), "whence", "set"));
            }
            return call(
                    "guest-file-read",
                    Map.of("handle", handle, "count", MAX_PART_BYTES),
                    said -> cut(decode(said.getAsJsonObject(), "buf-b64")));
        } finally {
            send("guest-file-close", Map.of("handle", handle));
        }
    }

    /** The parts are collected beside the file, so a copy that fails leaves that file as it was. */
    void write(GuestFilePart part) throws Hypervisor.Failure, InterruptedException {
        String file = part.getPath();
        if (KERNEL_FILE.matcher(file).matches()) {
            append(file, part);
            return;
        }
        try {
            if (part.getOffset() == 0) {
                runOnFile(file, BEGIN_PART, WindowsScripts.BEGIN_PART);
            }
            append(file + PART, part);
            if (!part.getMore()) {
                runOnFile(file, END_PART, WindowsScripts.END_PART);
            }
        } catch (Hypervisor.Failure failed) {
            discardPart(file, failed);
            throw failed;
        }
    }

    /** A part that has filled the guest's disk must not stay. */
    private void discardPart(String file, Hypervisor.Failure cause) throws InterruptedException {
        try {
            runOnFile(file, "rm -f \"$0\"", WindowsScripts.DISCARD_PART);
        } catch (Hypervisor.Failure stays) {
            cause.addSuppressed(stays);
        }
    }

    private static boolean isOfWindows(String file) {
        return !file.startsWith("/");
    }

    private void runOnFile(String file, String ofLinux, String ofWindows)
            throws Hypervisor.Failure, InterruptedException {
        if (!isOfWindows(file)) {
            runPrivately(ofLinux, file);
            return;
        }
        RescueAnswer ended;
        try {
            ended = run(WindowsScripts.onFile(ofWindows, file, file + PART), POWERSHELL_SECONDS);
        } catch (Hypervisor.Failure failed) {
            throw isRefusal(failed)
                    ? new Hypervisor.Failure("it can't run PowerShell, which replaces a file safely", false, false)
                    : failed;
        }
        if (ended.getExitCode() != 0) {
            String said = WindowsScripts.reason(ended.getData().toStringUtf8());
            throw new Hypervisor.Failure(said + ended.getErrors().toStringUtf8(), false, false);
        }
    }

    /** The guest agent would make a new file writable for everybody, whatever its umask is. */
    private void runPrivately(String script, String file) throws Hypervisor.Failure, InterruptedException {
        RescueAnswer ended = run("/bin/sh", "-ec", "umask 077; " + script, file + PART, file);
        if (ended.getExitCode() != 0) {
            throw new Hypervisor.Failure(ended.getErrors().toStringUtf8(), false, false);
        }
    }

    private void append(String path, GuestFilePart part) throws Hypervisor.Failure {
        // The guest agent of Windows does not know "ab".
        long handle = open(path, part.getOffset() == 0 ? "wb" : "a");
        try {
            if (!part.getData().isEmpty()) {
                long written = call(
                        "guest-file-write",
                        Map.of("handle", handle, "buf-b64", encode(part.getData())),
                        said -> said.getAsJsonObject().get("count").getAsLong());
                if (written != part.getData().size()) {
                    throw new Hypervisor.Failure("the guest has written only a part; is its disk full?", false, false);
                }
            }
            if (isOfWindows(path) && !part.getMore()) {
                send("guest-file-flush", Map.of("handle", handle));
            }
        } finally {
            // A full disk may show only here.
            send("guest-file-close", Map.of("handle", handle));
        }
    }

    void setPassword(GuestPassword wanted) throws Hypervisor.Failure {
        send(
                "guest-set-user-password",
                Map.of("username", wanted.getUser(), "password", encode(wanted.getPasswordBytes()), "crypted", false));
    }

    private long open(String path, String mode) throws Hypervisor.Failure {
        return call("guest-file-open", Map.of("path", path, "mode", mode), JsonElement::getAsLong);
    }

    private void send(String command, Map<String, Object> arguments) throws Hypervisor.Failure {
        boolean _ = call(command, arguments, JsonElement::isJsonObject);
    }

    private <T> T call(String command, Map<String, Object> arguments, Function<JsonElement, T> reader)
            throws Hypervisor.Failure {
        String said =
                hypervisor.commandGuest(uuid, JSON.toJson(Map.of("execute", command, "arguments", arguments)), SECONDS);
        try {
            return reader.apply(JSON.fromJson(said, JsonObject.class).get("return"));
        } catch (RuntimeException nonsense) {
            throw new Hypervisor.Failure("the guest agent's answer to " + command + " makes no sense", true, false);
        }
    }

    private static String encode(ByteString bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private static ByteString decode(JsonObject answer, String field) {
        return answer.has(field)
                ? ByteString.copyFrom(
                        Base64.getDecoder().decode(answer.get(field).getAsString()))
                : ByteString.EMPTY;
    }

    private static ByteString cut(ByteString bytes) {
        return bytes.substring(0, Math.min(bytes.size(), MAX_PART_BYTES));
    }
}
