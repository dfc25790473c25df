package io.holdfast.agent.link;

import com.google.protobuf.ByteString;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.holdfast.agent.vm.Results;
import io.holdfast.agent.vm.StorageLogin;
import io.holdfast.protocol.agent.Carried;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CopyVolume;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes a volume of another one, with qemu-img. The manager hears how far it is, and gives it up by ending the call.
 */
final class VolumeCopy implements ClientResponseObserver<Carried, Carried>, Runnable {
    private static final Pattern PERCENT = Pattern.compile("\\(([0-9]+)\\.[0-9]+/100%\\)");

    private final String id;
    private final CopyVolume asked;
    private final VolumeFiles volumes;
    private final Consumer<CommandResult> answer;
    private @Nullable ClientCallStreamObserver<Carried> manager;
    private @Nullable Process running;
    private boolean givenUp;

    VolumeCopy(Command command, VolumeFiles volumes, Consumer<CommandResult> answer) {
        id = command.getOperationId();
        asked = command.getCopyVolume();
        this.volumes = volumes;
        this.answer = answer;
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<Carried> stream) {
        manager = stream;
    }

    /** Tells the manager for which of its commands the call is. */
    void greet() {
        Objects.requireNonNull(manager, "the call hasn't been started")
                .onNext(Carried.newBuilder().setSessionId(id).build());
    }

    @Override
    public void run() {
        answer.accept(made());
    }

    private CommandResult made() {
        try {
            CommandResult earlier = volumes.present(asked.getDatastore(), asked.getFile(), id);
            return earlier != null ? earlier : copied();
        } catch (IOException | IllegalArgumentException e) {
            return Results.failed(id, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(id, "the agent is being stopped");
        }
    }

    private CommandResult copied() throws IOException, InterruptedException {
        String source = volumes.source(asked);
        try (VolumeFiles.Draft draft = volumes.draft(asked.getDatastore(), asked.getFile(), id)) {
            draft.copy(source, asked.getSizeBytes(), this::convert);
            if (!asked.getVariablesOf().isEmpty()) {
                volumes.copyVariables(asked);
            }
            return draft.finish(id).build();
        }
    }

    private void convert(List<String> arguments) throws IOException, InterruptedException {
        // Past the cache: a flood of dirty pages would hold up the leases on the same storage.
        List<String> command = new ArrayList<>(List.of("qemu-img", "convert", "-p", "-t", "none", "-T", "none"));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");
        Process process = begun(builder);
        String last = "";
        try (Reader output = process.inputReader()) {
            StringBuilder line = new StringBuilder();
            for (int read = output.read(); read >= 0; read = output.read()) {
                if (read != '\r' && read != '\n') {
                    line.append((char) read);
                    continue;
                }
                Matcher percent = PERCENT.matcher(line);
                if (percent.find()) {
                    tell(Integer.parseInt(percent.group(1)));
                } else if (!line.toString().isBlank()) {
                    last = line.toString().strip();
                }
                line.setLength(0);
            }
        } finally {
            process.destroyForcibly();
        }
        if (process.waitFor() != 0) {
            throw new IOException(last.isEmpty() ? "the copy was given up" : last);
        }
    }

    private synchronized Process begun(ProcessBuilder builder) throws IOException {
        if (givenUp) {
            throw new IOException("the copy was given up");
        }
        Process process = StorageLogin.start(builder, asked.getSourceDatastore(), asked.getDatastore());
        running = process;
        return process;
    }

    private synchronized void tell(int percent) {
        ClientCallStreamObserver<Carried> call = manager;
        if (!givenUp && call != null && call.isReady()) {
            call.onNext(Carried.newBuilder()
                    .setData(ByteString.copyFrom(new byte[] {(byte) percent}))
                    .build());
        }
    }

    @Override
    public void onNext(Carried nothing) {
        // The manager has nothing to say.
    }

    @Override
    public synchronized void onCompleted() {
        givenUp = true;
        if (running != null) {
            running.destroyForcibly();
        }
    }

    @Override
    public void onError(Throwable broken) {
        onCompleted();
    }
}
