package io.holdfast.agent.storage.nfs;

import io.holdfast.agent.system.FrozenProcess;
import io.holdfast.agent.system.LibC;
import io.holdfast.agent.system.Mount;
import io.holdfast.protocol.agent.Datastore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Asks the kernel whether it still holds a request of a frozen process to a file on NFS. Before the NFS client changes
 * a file's attributes, it waits for all direct I/O and dirty pages of the file. So the return of that call is the
 * answer, even if the change itself was cancelled.
 */
public final class FileWrites {
    private static final int EIO = 5;
    private static final int ESTALE = 116;

    /** Any other error may be a refusal that came before the wait. */
    private static final Set<Integer> AFTER_THE_WAIT = Set.of(LibC.ERESTARTSYS, EIO, ESTALE, LibC.ENOSPC, LibC.EDQUOT);

    private static final Pattern NO_DISK = Pattern.compile("/(dev/|proc/|sys/|memfd:)");

    /** Each question to a silent server lasts until the next cancellation. */
    private static final int THREADS = 64;

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("nfs-writes").factory());
    private final Map<FrozenProcess, List<Future<Boolean>>> questions = new HashMap<>();

    public FileWrites() {
        threads.allowCoreThreadTimeOut(true);
    }

    /** Never waits. Ask again while it says yes. Every thread of the process must have left its last system call. */
    public boolean remain(FrozenProcess process, List<Datastore> datastores) throws IOException {
        List<Future<Boolean>> asked = questions.get(process);
        if (asked == null) {
            asked = files(process.writtenFiles(), datastores, Mount.table("mountinfo")).stream()
                    .map(file -> threads.submit(() -> await(process, file)))
                    .toList();
            questions.put(process, asked);
        }
        if (!asked.stream().allMatch(Future::isDone)) {
            return true;
        }
        for (Future<Boolean> answer : asked) {
            if (answer.state() == Future.State.FAILED) {
                forget(process);
                throw new IOException(answer.exceptionNow());
            }
        }
        return false;
    }

    /** The descriptors to ask about. */
    static List<Integer> files(Map<Integer, String> written, List<Datastore> datastores, String mountinfo)
            throws IOException {
        List<Export> exports = Export.of(datastores, mountinfo);
        if (exports.size() < datastores.size()) {
            throw new IOException("a datastore has been unmounted under the guest");
        }
        List<Integer> files = new ArrayList<>();
        for (Map.Entry<Integer, String> open : written.entrySet()) {
            String path = open.getValue();
            if (exports.stream().anyMatch(export -> path.startsWith(export.point() + "/"))) {
                files.add(open.getKey());
            } else if (!NO_DISK.matcher(path).lookingAt()
                    && Mount.in(mountinfo, path)
                            .filter(mount ->
                                    mount.unboundedWrites() && !mount.type().equals("hugetlbfs"))
                            .isPresent()) {
                // A disk may be a symbolic link that leads there.
                throw new IOException("it writes " + path + ", outside its datastores");
            }
        }
        return files;
    }

    private static boolean await(FrozenProcess process, int descriptor) throws IOException {
        int file = process.borrow(descriptor);
        try {
            LibC.touch(file);
        } catch (LibC.NativeException e) {
            if (!AFTER_THE_WAIT.contains(e.errno())) {
                throw e;
            }
        } finally {
            LibC.close(file);
        }
        return true;
    }

    /** The process may have run since it was asked about, or is of no interest any more. */
    public void forget(FrozenProcess process) {
        questions.remove(process);
    }
}
