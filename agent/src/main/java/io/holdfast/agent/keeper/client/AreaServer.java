package io.holdfast.agent.keeper.client;

import com.google.protobuf.ByteString;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.agent.system.StorageFullException;
import io.holdfast.protocol.agent.AreaAction;
import io.holdfast.protocol.agent.AreaAnswer;
import io.holdfast.protocol.agent.AreaOpening;
import io.holdfast.protocol.agent.AreaRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The inside of a storage client. It reads and writes lease areas when the keeper asks, and decides nothing: it has no
 * clock, renews nothing by itself, and answers a write only after the storage has.
 */
public final class AreaServer {
    static final long GREETING = -1;

    private record Connection(LeaseArea area, ExecutorService thread) {}

    private final OutputStream answers;
    private final Map<Long, Connection> connections = new HashMap<>();
    private final int pid = (int) ProcessHandle.current().pid();
    private final long startTicks = QemuProcesses.startTicks(pid).orElseThrow();

    public AreaServer(OutputStream answers) {
        this.answers = answers;
    }

    /** Returns when the requests end. */
    public void serve(InputStream requests) throws IOException {
        send(AreaAnswer.newBuilder().setNumber(GREETING).build());
        while (AreaRequest.parseDelimitedFrom(requests) instanceof AreaRequest request) {
            Connection connection =
                    connections.computeIfAbsent(request.getConnection(), _ -> open(request.getOpening()));
            connection.thread().execute(() -> send(answer(connection.area(), request)));
            if (request.getAction() == AreaAction.AREA_CLOSE) {
                connections.remove(request.getConnection());
                connection.thread().shutdown();
            }
        }
    }

    private static Connection open(AreaOpening opening) {
        return new Connection(
                Drivers.of(opening.getDatastore()).leaseArea(opening.getHostId(), Leases.times(opening.getProfile())),
                Executors.newSingleThreadExecutor(
                        Thread.ofPlatform().daemon().name("lease-area").factory()));
    }

    private AreaAnswer answer(LeaseArea area, AreaRequest request) {
        AreaAnswer.Builder answer = AreaAnswer.newBuilder().setNumber(request.getNumber());
        try {
            switch (request.getAction()) {
                case AREA_READ ->
                    answer.setData(ByteString.copyFrom(area.read(request.getOffset(), request.getLength())));
                case AREA_WRITE -> write(area, request, LeaseArea.Durability.ACKNOWLEDGED);
                case AREA_WRITE_FLUSHED -> write(area, request, LeaseArea.Durability.FLUSHED);
                case AREA_CLOSE -> area.close();
                case UNRECOGNIZED -> throw new IOException("the lease keeper is of another version; restart it");
            }
            answer.setDone(true);
        } catch (IOException e) {
            answer.setError(e.getMessage() == null ? e.toString() : e.getMessage())
                    .setFull(e instanceof StorageFullException);
        } catch (RuntimeException | LinkageError e) {
            // A library that is missing says so in the cause.
            answer.setError(
                    String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()));
        }
        return answer.build();
    }

    private void write(LeaseArea area, AreaRequest request, LeaseArea.Durability durability) throws IOException {
        // Else the kernel would go on sending this write after a crash, for minutes when the path is down.
        QemuProcesses.leaveNoOrphans(pid, startTicks);
        area.write(request.getOffset(), request.getData().toByteArray(), durability);
    }

    private synchronized void send(AreaAnswer answer) {
        try {
            answer.writeDelimitedTo(answers);
            answers.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("the lease keeper is gone", e);
        }
    }
}
