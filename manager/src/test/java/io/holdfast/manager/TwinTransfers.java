package io.holdfast.manager;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.holdfast.manager.frame.link.AgentListener;
import io.holdfast.protocol.agent.Carried;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.ConvertGuest;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.PauseUpload;
import io.holdfast.protocol.agent.ReceiveVolume;
import io.holdfast.protocol.disk.RunningSum;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Raw disks that twin hosts receive, volumes that they send, and their screens, which stay dark. */
final class TwinTransfers {
    /** Downloads of volumes named web-download…, for the test to feed. */
    final BlockingQueue<StreamObserver<Carried>> downloads = new LinkedBlockingQueue<>();

    /** The disks of an OVA come to {@link #downloads} too. */
    volatile boolean holdsExports;

    /** Disks that have arrived. The host answers when the test says so. */
    final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();

    record Arrival(ByteString content, Runnable answer) {}

    /** Guests that a host converts. It answers when the test says so. */
    final BlockingQueue<Conversion> conversions = new LinkedBlockingQueue<>();

    /** The one host that has virt-v2v, but not what Windows needs. */
    volatile String converter = "";

    /** @param ended the manager has ended the call */
    record Conversion(ConvertGuest asked, Consumer<Outcome> answer, AtomicBoolean ended) {}

    /** Hosts take every upload and send every volume at once, without the test's help. */
    volatile boolean unattended;

    /** Those that were taken so. */
    final List<Command> uploads = new CopyOnWriteArrayList<>();

    private final Set<String> files;
    private final Executor aside;
    /** What has come of raw disks, by host and file. */
    private final Map<String, ByteString> received = new ConcurrentHashMap<>();

    TwinTransfers(Set<String> files, Executor aside) {
        this.aside = aside;
        this.files = files;
    }

    boolean holdsBytes() {
        return received.values().stream().anyMatch(content -> !content.isEmpty());
    }

    boolean takes(String host, Command command, AgentListener manager) {
        Carried greeting =
                Carried.newBuilder().setSessionId(command.getOperationId()).build();
        CommandResult.Builder result = CommandResult.newBuilder().setOperationId(command.getOperationId());
        if (unattended
                && command.getReceiveVolume().getOffset() == 0
                && (command.hasReceiveVolume()
                        || command.hasReceivePackedVolume()
                        || command.hasReceiveWrappedVolume())) {
            uploads.add(command);
            var asked = switch (command.getKindCase()) {
                case RECEIVE_PACKED_VOLUME -> command.getReceivePackedVolume();
                case RECEIVE_WRAPPED_VOLUME -> command.getReceiveWrappedVolume();
                default -> command.getReceiveVolume();
            };
            receive(host, asked, manager, result).onNext(greeting);
        } else if (command.hasPauseUpload()) {
            manager.resulted(host, pause(host, command.getPauseUpload(), result));
        } else if (command.getSendVolume().getFile().startsWith("web-download")
                || command.hasSendVmdk()
                || (unattended && command.hasSendVolume())) {
            // "disk"; that of an OVA fills a sector, as every disk does.
            String content = "6469736b" + (command.hasSendVmdk() ? "00".repeat(508) : "");
            new Sending(host, manager, unattended || (command.hasSendVmdk() && !holdsExports), content)
                    .call.onNext(greeting);
        } else if (command.hasMeasureVmdk()) {
            manager.dialled(host, new TwinCall()).onNext(greeting);
            manager.resulted(
                    host, result.setOutcome(Outcome.DONE).setVmdkBytes(512).build());
        } else if (command.hasOpenScreen()) {
            manager.dialled(host, new TwinCall()).onNext(greeting);
        } else if (command.hasSendVolume()) {
            manager.resulted(host, result.setOutcome(Outcome.FAILED).build());
        } else if (command.hasConvertGuest()) {
            convert(host, command, manager, greeting, result);
        } else if (command.getReceiveVolume().getFile().startsWith("sent-")) {
            files.add(command.getReceiveVolume().getFile());
            result.setOutcome(Outcome.DONE).setToken(ByteString.copyFromUtf8("sum"));
            result.getDiskContentBuilder().setFormat("qcow2").setSizeBytes(1 << 20);
            manager.dialled(host, new TwinCall()).onNext(greeting);
            manager.resulted(host, result.build());
        } else if (command.getReceiveVolume().getRawDisk()
                || command.getReceiveVolume().getOffset() > 0) {
            ReceiveVolume asked = command.getReceiveVolume();
            files.add(asked.getFile());
            result.setOutcome(Outcome.DONE)
                    .getDiskContentBuilder()
                    .setFormat("qcow2")
                    .setSizeBytes(asked.getSizeBytes());
            TwinHost.share(asked.getShared(), asked.getFile(), result);
            Receiving call = new Receiving(host, asked, () -> manager.resulted(host, result.build()));
            manager.dialled(host, call).onNext(greeting);
        } else {
            return false;
        }
        return true;
    }

    private StreamObserver<Carried> receive(
            String host, ReceiveVolume asked, AgentListener manager, CommandResult.Builder result) {
        String file = asked.getFile();
        files.add(file);
        result.setOutcome(Outcome.DONE)
                .getDiskContentBuilder()
                .setFormat(file.contains("debian") ? "raw" : "qcow2")
                .setSizeBytes(file.contains("-firmware") ? 8 << 20 : 1 << 20)
                .setBootRecord(true);
        TwinHost.share(asked.getShared(), file, result);
        // A volume that is named after a reason is refused for it.
        Stream.of("cut-off", "needs-parent")
                .filter(file::startsWith)
                .forEach(reason -> result.setOutcome(Outcome.REFUSED).setReasonCode(reason));
        return manager.dialled(host, new TwinCall() {
            private final MessageDigest sum = sha256();
            private final RunningSum ofAll = runningSum(asked.getChecksum(), List.of());
            private final RunningSum ofPieces = runningSum(asked.getPiecesChecksum(), asked.getPieceBytesList());

            @Override
            public void onNext(Carried piece) {
                byte[] data = piece.getData().toByteArray();
                sum.update(data);
                ofAll.update(data, 0, data.length);
                ofPieces.update(data, 0, data.length);
            }

            @Override
            public void onCompleted() {
                result.setToken(ByteString.copyFrom(sum.digest()));
                String found = ofAll.finish();
                if (!found.startsWith(asked.getChecksum())) {
                    result.setOutcome(Outcome.REFUSED).setReasonCode("checksum").setMessage(found);
                } else if (!ofPieces.finish().startsWith(asked.getPiecesChecksum())) {
                    result.setOutcome(Outcome.REFUSED).setReasonCode("piece-checksum");
                }
                aside.execute(() -> manager.resulted(host, result.build()));
            }
        });
    }

    private static RunningSum runningSum(String wanted, List<Long> pieces) {
        return new RunningSum(wanted.isEmpty() ? 64 : wanted.length(), pieces);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private void convert(
            String host, Command command, AgentListener manager, Carried greeting, CommandResult.Builder result) {
        ConvertGuest asked = command.getConvertGuest();
        if (!host.equals(converter) || asked.hasVirtioWin()) {
            manager.resulted(host, result.setOutcome(Outcome.FAILED).build());
        } else if (asked.getDisksCount() == 0) {
            manager.resulted(host, result.setOutcome(Outcome.DONE).build());
        } else {
            asked.getDisksList().forEach(disk -> files.add(disk.getFile()));
            result.setMessage("unknown system")
                    .getConvertedBuilder()
                    .setVirtioDisks(true)
                    .setVirtioCards(true);
            AtomicBoolean ended = new AtomicBoolean();
            TwinCall call = new TwinCall() {
                @Override
                public void onCompleted() {
                    ended.set(true);
                }
            };
            manager.dialled(host, call).onNext(greeting);
            conversions.add(new Conversion(
                    asked, how -> manager.resulted(host, result.setOutcome(how).build()), ended));
        }
    }

    private final class Sending extends TwinCall {
        private final StreamObserver<Carried> call;
        private final AtomicInteger requests = new AtomicInteger();

        private final boolean atOnce;
        private final String content;

        /** @param content in hexadecimal digits */
        Sending(String host, AgentListener manager, boolean atOnce, String content) {
            this.content = content;
            this.atOnce = atOnce;
            call = manager.dialled(host, this);
        }

        /** The first request is for the greeting. */
        @Override
        public void request(int count) {
            if (requests.incrementAndGet() != 2) {
                return;
            }
            if (atOnce) {
                // Its length, then its content.
                aside.execute(() -> Stream.of("%016x".formatted(content.length() / 2), content)
                        .forEach(piece -> call.onNext(Carried.newBuilder()
                                .setData(ByteString.fromHex(piece))
                                .build())));
            } else {
                downloads.add(call);
            }
        }
    }

    private CommandResult pause(String host, PauseUpload asked, CommandResult.Builder result) {
        String key = host + "/" + asked.getFile();
        ByteString held = asked.getDrop() ? received.remove(key) : received.get(key);
        return result.setOutcome(held == null ? Outcome.FAILED : Outcome.DONE)
                .setUploadOffset(held == null ? 0 : held.size())
                .build();
    }

    private final class Receiving extends TwinCall {
        private final String key;
        private final long size;
        private final Runnable answer;

        Receiving(String host, ReceiveVolume asked, Runnable answer) {
            key = host + "/" + asked.getFile();
            size = asked.getSizeBytes();
            this.answer = answer;
            if (asked.getOffset() == 0) {
                received.put(key, ByteString.EMPTY);
            }
        }

        @Override
        public void onNext(Carried piece) {
            // As a real link does: the sender uses its array again.
            received.merge(key, ByteString.copyFrom(piece.getData().asReadOnlyByteBuffer()), ByteString::concat);
        }

        @Override
        public void onCompleted() {
            if (received.get(key) instanceof ByteString content && content.size() == size) {
                arrivals.add(new Arrival(content, answer));
            }
        }
    }
}
