package io.holdfast.agent.backup;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.agent.BackupProgress;
import io.holdfast.protocol.agent.BackupWork;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

/**
 * The input and output of a job. They travel in the manager's polls and in the answers, one small piece at a time, so
 * they can't crowd out the host's reports. Pieces have offsets, so a poll may be lost or repeated.
 */
final class JobStreams {
    private static final int PIECE_BYTES = 128 << 10;
    private static final int WAITING_PIECES = 3;

    private final Deque<ByteString> output = new ArrayDeque<>();
    private final Deque<ByteString> input = new ArrayDeque<>();
    private long outputBytes;
    private long inputBytes;
    private boolean broken;

    /** Writes a job's output. */
    interface Producer {
        void write(OutputStream out) throws IOException, InterruptedException;
    }

    /** Never waits. True: data have moved. */
    synchronized boolean exchange(BackupWork poll, BackupProgress.Builder answer) {
        long before = outputBytes + inputBytes;
        if (!output.isEmpty() && poll.getOutputBytes() > outputBytes) {
            outputBytes += output.remove().size();
        }
        if (!output.isEmpty() && poll.getOutputBytes() == outputBytes) {
            answer.setOutput(output.element());
        }
        if (!poll.getInput().isEmpty() && poll.getInputOffset() == inputBytes && input.size() < WAITING_PIECES) {
            input.add(poll.getInput());
            inputBytes += poll.getInput().size();
        }
        answer.setInputBytes(inputBytes);
        notifyAll();
        return outputBytes + inputBytes != before;
    }

    /** Returns when the manager has all that the producer wrote. */
    void send(Producer producer) throws IOException, InterruptedException {
        OutputStream out = new BufferedOutputStream(
                new OutputStream() {
                    @Override
                    public void write(int one) throws IOException {
                        write(new byte[] {(byte) one});
                    }

                    @Override
                    public void write(byte[] bytes, int offset, int length) throws IOException {
                        offer(ByteString.copyFrom(bytes, offset, length));
                    }
                },
                PIECE_BYTES);
        producer.write(out);
        out.flush();
        await(output::isEmpty);
    }

    private synchronized void offer(ByteString piece) throws IOException {
        await(() -> output.size() < WAITING_PIECES);
        output.add(piece);
    }

    /** Waits for the next piece of the input. */
    synchronized ByteString receive() throws IOException {
        await(() -> !input.isEmpty());
        return input.remove();
    }

    synchronized void breakOff() {
        broken = true;
        output.clear();
        input.clear();
        notifyAll();
    }

    private synchronized void await(BooleanSupplier condition) throws IOException {
        try {
            while (!broken && !condition.getAsBoolean()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            broken = true;
        }
        if (broken) {
            throw new IOException("the job has ended");
        }
    }
}
