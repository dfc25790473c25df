package io.holdfast.agent.transfer;

import com.google.protobuf.ByteString;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.holdfast.agent.link.ManagerLink;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.state.EpochMemory;
import io.holdfast.agent.volume.VolumeFiles;
import io.holdfast.protocol.agent.Carried;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Packing;
import io.holdfast.protocol.agent.ReceiveVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Volumes that take a while: received from a manager, sent to one, copied or converted. One that isn't made whole
 * leaves nothing.
 */
public final class Uploads {
    private final VolumeFiles volumes;
    private final EpochMemory epochs;
    private final ExecutorService workers;
    private final ExecutorService copiers;
    private final ExecutorService senders;
    private final VirtV2v converter;

    /**
     * @param workers write to the storage, which may hang
     * @param copiers wait for qemu-img; so many copies are made at a time
     * @param senders wait for people who download
     */
    public Uploads(
            VolumeFiles volumes,
            EpochMemory epochs,
            ExecutorService workers,
            ExecutorService copiers,
            ExecutorService senders,
            VirtV2v converter) {
        this.volumes = volumes;
        this.epochs = epochs;
        this.workers = workers;
        this.copiers = copiers;
        this.senders = senders;
        this.converter = converter;
        converter.worker().execute(converter::sweep);
    }

    /** The result goes to the manager when the volume is whole, or when it's clear that it won't be. */
    public void begin(Command command, ManagerLink from) {
        workers.execute(() -> make(command, from));
    }

    private void make(Command command, ManagerLink from) {
        ReceiveVolume asked =
                command.hasReceivePackedVolume() ? command.getReceivePackedVolume() : command.getReceiveVolume();
        String id = command.getOperationId();
        if (command.getEpoch() < epochs.highest()) {
            from.result(Results.refused(id, "epoch-old", "a manager of a higher epoch leads now"));
            return;
        }
        if (command.hasSendVolume()) {
            senders.execute(() -> new VolumeDownload(command, from, workers).send(volumes));
            return;
        }
        if (command.hasCopyVolume()) {
            follow(new VolumeCopy(command, volumes, from::result), from, copiers);
            return;
        }
        if (command.hasConvertGuest()) {
            GuestConversion conversion = new GuestConversion(command, volumes, converter, from::result);
            if (command.getConvertGuest().getDisksCount() == 0) {
                conversion.run(); // Only a question, which must not wait for another conversion.
            } else {
                follow(conversion, from, converter.worker());
            }
            return;
        }
        try {
            VolumeFiles.Draft draft = volumes.draft(asked.getDatastore(), asked.getFile(), id);
            Upload upload = new Upload(id, asked, draft, from);
            from.carry(workers, upload);
            upload.begin();
        } catch (IOException | IllegalArgumentException e) {
            from.result(Results.failed(id, String.valueOf(e.getMessage())));
        }
    }

    private void follow(FollowedWork work, ManagerLink from, Executor executor) {
        from.carry(workers, work);
        // At once: the manager waits for it only for seconds, and the work may have to wait for others.
        work.greet();
        executor.execute(work);
    }

    /** Its calls come one after another. */
    private static final class Upload implements ClientResponseObserver<Carried, Carried> {
        private final String id;
        private final long size;
        private final ReceiveVolume asked;
        private final ByteString expected;
        private final VolumeFiles.Draft draft;
        private final ManagerLink from;
        private final ThinFile file;
        private final MessageDigest digest;
        private long received;
        private boolean answered;
        private @Nullable ClientCallStreamObserver<Carried> manager;

        Upload(String id, ReceiveVolume asked, VolumeFiles.Draft draft, ManagerLink from) throws IOException {
            this.id = id;
            size = asked.getSizeBytes();
            this.asked = asked;
            expected = asked.getSha256();
            this.draft = draft;
            this.from = from;
            file = new ThinFile(draft.path(size));
            try {
                digest = MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException impossible) {
                throw new IllegalStateException("every Java has SHA-256", impossible);
            }
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<Carried> stream) {
            stream.disableAutoRequestWithInitial(0);
            manager = stream;
        }

        private ClientCallStreamObserver<Carried> manager() {
            ClientCallStreamObserver<Carried> its = manager;
            if (its == null) {
                throw new IllegalStateException("the call hasn't been started");
            }
            return its;
        }

        void begin() {
            manager().onNext(Carried.newBuilder().setSessionId(id).build());
            manager().request(1);
        }

        @Override
        public void onNext(Carried message) {
            try {
                write(message.getData());
                manager().request(1);
            } catch (IOException e) {
                answer(Results.failed(id, String.valueOf(e.getMessage())));
                manager().cancel("it can't be written", e);
            }
        }

        private void write(ByteString data) throws IOException {
            received += data.size();
            if (received > size) {
                throw new IOException("more came than the " + size + " bytes that were announced");
            }
            for (ByteBuffer part : data.asReadOnlyByteBufferList()) {
                digest.update(part.duplicate());
                file.append(part);
            }
        }

        @Override
        public void onCompleted() {
            if (received != size) {
                answer(Results.failed(id, received + " bytes came of " + size));
                return;
            }
            ByteString sha256 = ByteString.copyFrom(digest.digest());
            if (!expected.isEmpty() && !expected.equals(sha256)) {
                answer(Results.failed(id, "its SHA-256 is " + HexFormat.of().formatHex(sha256.toByteArray())));
                return;
            }
            try {
                file.finish();
                // NFS keeps a file that is replaced while it is open.
                file.close();
                makeUsable(draft.path());
                answer(draft.finish(id).setToken(sha256).build());
            } catch (IncompleteDisk e) {
                answer(Results.refused(id, e.code(), String.valueOf(e.getMessage())));
            } catch (IOException e) {
                answer(Results.failed(id, String.valueOf(e.getMessage())));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                answer(Results.failed(id, "the agent is being stopped"));
            }
        }

        private void makeUsable(Path arrived) throws IOException, InterruptedException {
            if (asked.getPacking() != Packing.PACKING_NONE) {
                PackedFile.unpack(arrived, asked.getPacking());
            }
            if (asked.getExtentBytesCount() > 0) {
                ForeignDisk.join(arrived, asked.getExtentBytesList());
            } else if (asked.getRawDisk()) {
                ForeignDisk.convert(arrived, "raw");
            } else {
                ForeignDisk.adopt(arrived);
            }
        }

        @Override
        public void onError(Throwable error) {
            answer(Results.failed(id, "it broke off after " + received + " bytes"));
        }

        private void answer(CommandResult result) {
            if (answered) {
                return;
            }
            answered = true;
            CommandResult told = result;
            try {
                file.close();
                draft.close();
            } catch (IOException e) {
                told = result; // What is left has no name that counts.
            }
            from.result(told);
        }
    }
}
