package io.holdfast.agent.transfer;

import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.holdfast.agent.link.ManagerLink;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.volume.VolumeFiles;
import io.holdfast.protocol.agent.Carried;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.SendVmdk;
import io.holdfast.protocol.agent.SendVolume;
import io.holdfast.protocol.disk.CarriedPieces;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sends a volume to a manager. It takes no lock that could keep a VM down: the manager gives up when the VM starts. */
final class VolumeDownload implements ClientResponseObserver<Carried, Carried> {

    private final Command command;
    private final ManagerLink link;
    private final CarriedPieces sent;
    private @Nullable ClientCallStreamObserver<Carried> manager;
    private boolean over;

    VolumeDownload(Command command, ManagerLink link) {
        this.command = command;
        this.link = link;
        sent = new CarriedPieces(this::pass, command.getSendVolume().getSparse());
    }

    /** Blocks until everything is sent, or the manager has left. */
    void send(VolumeFiles volumes) {
        SendVolume asked = command.getSendVolume();
        try {
            if (command.hasSendVmdk()) {
                pourVmdk(volumes, command.getSendVmdk());
            } else {
                volumes.read(asked.getDatastore(), asked.getFile(), this::pour);
            }
        } catch (IOException | RuntimeException e) {
            link.result(Results.failed(command.getOperationId(), e.toString()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (manager != null) {
                manager.onCompleted();
            }
        }
    }

    private void pourVmdk(VolumeFiles volumes, SendVmdk asked) throws IOException, InterruptedException {
        VmdkSource.read(volumes, asked, writer -> {
                    greet();
                    announce(asked.getLengthBytes());
                    OutputStream out = new BufferedOutputStream(new Pieces(), VolumeStore.PIECE);
                    writer.writeTo(out, asked.getLengthBytes());
                    return out;
                })
                .flush();
    }

    private final class Pieces extends OutputStream {
        @Override
        public void write(byte[] bytes, int at, int length) throws IOException {
            try {
                sent.write(bytes, at, length);
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the agent is being stopped");
            }
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }
    }

    private void greet() {
        link.carry(Runnable::run, this);
        call().onNext(Carried.newBuilder()
                .setSessionId(command.getOperationId())
                .build());
    }

    private void announce(long length) throws IOException, InterruptedException {
        sent.write(ByteBuffer.allocate(Long.BYTES).putLong(length).array(), 0, Long.BYTES);
        sent.flush();
    }

    private void pour(long sizeBytes, VolumeStore.Pieces pieces) throws IOException, InterruptedException {
        greet();
        announce(sizeBytes);
        byte[] bytes = new byte[VolumeStore.PIECE];
        for (long at = 0; at < sizeBytes; ) {
            ByteBuffer piece = pieces.at(at);
            if (!piece.hasRemaining()) {
                throw new IOException("the volume ends at byte " + at);
            }
            int length = piece.remaining();
            if (piece.hasArray()) {
                sent.write(piece.array(), piece.arrayOffset() + piece.position(), length);
            } else {
                piece.get(bytes, 0, length);
                sent.write(bytes, 0, length);
            }
            at += length;
        }
        sent.flush();
    }

    private void pass(Carried piece) throws IOException, InterruptedException {
        synchronized (this) {
            while (!over && !call().isReady()) {
                wait(1000);
            }
            if (over) {
                throw new IOException("the download was given up");
            }
        }
        call().onNext(piece);
    }

    private ClientCallStreamObserver<Carried> call() {
        return Objects.requireNonNull(manager, "the call hasn't been started");
    }

    private synchronized void wake() {
        notifyAll();
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<Carried> stream) {
        manager = stream;

        stream.setOnReadyHandler(this::wake);
    }

    @Override
    public void onNext(Carried nothing) {
        // The manager has nothing to say.
    }

    @Override
    public synchronized void onCompleted() {
        over = true;
        notifyAll();
    }

    @Override
    public void onError(Throwable broken) {
        onCompleted();
    }
}
