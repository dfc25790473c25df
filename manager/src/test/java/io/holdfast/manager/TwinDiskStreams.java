package io.holdfast.manager;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.stub.StreamObserver;
import io.holdfast.manager.frame.link.AgentListener;
import io.holdfast.protocol.agent.Carried;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskPiece;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ReceiveDiskStates;
import io.holdfast.protocol.agent.SendDiskState;
import io.holdfast.protocol.agent.SnapshotWork;
import io.holdfast.protocol.agent.StartVm;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * What the disks of twin hosts hold, and how they get to another cluster. A disk holds the number of its guest's last
 * write.
 */
final class TwinDiskStreams {
    /** Hosts dial for these commands, and then stand still until the manager ends the call. */
    volatile Predicate<Command> hangs = _ -> false;

    /** The host that does so now; empty: none. */
    volatile String hanging = "";

    /** The hosts that have received, in order. */
    final List<String> receivers = new CopyOnWriteArrayList<>();

    /** Each write that a guest has not found again. */
    final List<String> losses = new CopyOnWriteArrayList<>();

    /** By file, or by file@tag of a snapshot. */
    final Map<String, Long> contents = new ConcurrentHashMap<>();

    /** The snapshots that hold memory, as file@tag. */
    final Set<String> memories = ConcurrentHashMap.newKeySet();
    /** The starts that have loaded none. */
    final List<StartVm> boots = new CopyOnWriteArrayList<>();

    private final Map<String, List<Disk>> guests = new ConcurrentHashMap<>();
    private final Map<String, Long> written = new ConcurrentHashMap<>();
    private final Set<String> files;

    TwinDiskStreams(Set<String> files) {
        this.files = files;
    }

    void started(StartVm vm) {
        guests.put(vm.getVmId(), vm.getDisksList());
        if (!vm.hasMemory()) {
            boots.add(vm);
            return;
        }
        // To load memory takes the disks back to its snapshot.
        String tag = "@" + vm.getMemory().getTag();
        if (!memories.contains(vm.getDisks(0).getVolume() + tag)) {
            losses.add(vm.getDisks(0).getVolume() + " lacks the memory " + tag);
        }
        vm.getDisksList()
                .forEach(disk -> contents.put(disk.getVolume(), contents.getOrDefault(disk.getVolume() + tag, 0L)));
    }

    /** The guest first reads the number of its last write. */
    void write(String vm) {
        long last = written.getOrDefault(vm, 0L);
        for (Disk disk : guests.getOrDefault(vm, List.of())) {
            Long found = contents.put(disk.getVolume(), last + 1);
            if (Objects.requireNonNullElse(found, 0L) != last) {
                losses.add(disk.getVolume() + " holds " + found + " in place of " + last);
            }
        }
        written.put(vm, last + 1);
    }

    void takeSnapshot(SnapshotWork work) {
        work.getDisksList()
                .forEach(disk -> contents.putIfAbsent(
                        disk.getVolume() + "@" + work.getTag(), contents.getOrDefault(disk.getVolume(), 0L)));
    }

    boolean takes(String host, Command command, AgentListener manager) {
        CommandResult.Builder done = CommandResult.newBuilder()
                .setOperationId(command.getOperationId())
                .setOutcome(Outcome.DONE);
        Carried greeting =
                Carried.newBuilder().setSessionId(command.getOperationId()).build();
        if (command.hasDropDrafts()) {
            if (files.contains(command.getDropDrafts().getFile())) {
                done.getDiskContentBuilder().setSizeBytes(1 << 20);
            }
            manager.resulted(host, done.build());
        } else if (command.hasSendDiskState() && hangs.test(command)) {
            manager.dialled(host, new TwinCall()).onNext(greeting);
            hanging = host;
        } else if (command.hasSendDiskState()) {
            new Sending(command.getSendDiskState(), host, manager).call.onNext(greeting);
        } else if (command.hasReceiveDiskStates()) {
            receivers.add(host);
            new Receiving(command.getReceiveDiskStates(), host, manager, done).call.onNext(greeting);
        } else {
            return false;
        }
        return true;
    }

    private static Carried carried(DiskPiece.Builder piece) {
        return Carried.newBuilder().setData(piece.build().toByteString()).build();
    }

    private final class Sending extends TwinCall {
        private final StreamObserver<Carried> call;
        private final Queue<DiskPiece.Builder> left = new ConcurrentLinkedQueue<>();
        private boolean greeted;

        Sending(SendDiskState asked, String host, AgentListener manager) {
            long state = read(asked, asked.getTag());
            left.add(DiskPiece.newBuilder().setSizeBytes(1 << 20));
            if (state != (asked.getBaseTag().isEmpty() ? 0 : read(asked, asked.getBaseTag()))) {
                left.add(DiskPiece.newBuilder().setData(ByteString.copyFromUtf8(String.valueOf(state))));
            }
            if (asked.getWithMemory() && memories.contains(asked.getDisk().getVolume() + "@" + asked.getTag())) {
                left.add(DiskPiece.newBuilder().setMemory(DiskPiece.Memory.getDefaultInstance()));
            }
            left.add(DiskPiece.newBuilder().setEnd(DiskPiece.End.getDefaultInstance()));
            call = manager.dialled(host, this);
        }

        private long read(SendDiskState asked, String tag) {
            String file = asked.getDisk().getVolume();
            return tag.isEmpty()
                    ? contents.getOrDefault(file, 0L)
                    : Objects.requireNonNull(contents.get(file + "@" + tag), tag);
        }

        /** The first request is for the greeting. */
        @Override
        public void request(int count) {
            if (greeted && left.poll() instanceof DiskPiece.Builder piece) {
                call.onNext(carried(piece));
            }
            greeted = true;
        }
    }

    private final class Receiving extends TwinCall {
        private final ReceiveDiskStates asked;
        private final StreamObserver<Carried> call;
        private final Runnable finish;
        private long content;
        private boolean afterMemory;

        Receiving(ReceiveDiskStates asked, String host, AgentListener manager, CommandResult.Builder done) {
            this.asked = asked;
            done.getDiskContentBuilder().setFormat("qcow2").setSizeBytes(asked.getSizeBytes());
            finish = () -> manager.resulted(host, done.build());
            call = manager.dialled(host, this);
        }

        @Override
        public void onNext(Carried message) {
            DiskPiece piece;
            try {
                piece = DiskPiece.parseFrom(message.getData());
            } catch (InvalidProtocolBufferException damaged) {
                throw new IllegalStateException(damaged);
            }
            content = piece.hasData() ? Long.parseLong(piece.getData().toStringUtf8()) : content;
            if (!piece.getEnd().getTag().isEmpty()) {
                contents.put(asked.getFile() + "@" + piece.getEnd().getTag(), content);
                if (afterMemory) {
                    memories.add(asked.getFile() + "@" + piece.getEnd().getTag());
                }
            }
            afterMemory = piece.hasMemory();
            if (piece.hasEnd()) {
                call.onNext(carried(DiskPiece.newBuilder().setEnd(piece.getEnd())));
            }
            if (piece.getEnd().getLast()) {
                contents.put(asked.getFile(), content);
                files.add(asked.getFile());
                finish.run();
            }
        }
    }
}
