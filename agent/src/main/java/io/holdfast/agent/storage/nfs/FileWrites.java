package io.holdfast.agent.storage.nfs;

import io.holdfast.agent.system.FrozenProcess;
import io.holdfast.agent.system.LibC;
import io.holdfast.agent.system.Mount;
import io.holdfast.protocol.agent.Datastore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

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

    /** The host's mounts, read once for all processes that are asked about together. */
    public static final class Mounts {
        private final Map<List<Datastore>, List<Export>> exports = new HashMap<>();
        private @Nullable String table;
        private @Nullable List<Mount> all;

        /** Reads the kernel's table when it is first needed. */
        public Mounts() {}

        /** @param table in the form of /proc/self/mountinfo */
        public Mounts(String table) {
            this.table = table;
        }

        private String table() throws IOException {
            if (table == null) {
                table = Mount.table("mountinfo");
            }
            return table;
        }

        private List<Export> exports(List<Datastore> datastores) throws IOException {
            List<Export> found = exports.get(datastores);
            if (found == null) {
                found = Export.of(datastores, table());
                exports.put(datastores, found);
            }
            return found;
        }

        /** Whether this path, which has no links, lies on NFS. */
        public boolean onNfs(String path) throws IOException {
            return holding(path).filter(Mount::nfs).isPresent();
        }

        /** Whether a write to this path may wait in the kernel for a server. */
        public boolean waitsForServer(String path) throws IOException {
            return !NO_DISK.matcher(path).lookingAt()
                    && holding(path)
                            .filter(mount ->
                                    mount.unboundedWrites() && !mount.type().equals("hugetlbfs"))
                            .isPresent();
        }

        private Optional<Mount> holding(String path) throws IOException {
            if (all == null) {
                all = Mount.parse(table());
            }
            return Mount.in(all, path);
        }
    }

    public FileWrites() {
        threads.allowCoreThreadTimeOut(true);
    }

    /** Those of these descriptors that lie on NFS. It asks no server. */
    public static Set<Integer> onNfs(Map<Integer, String> written, Mounts mounts) throws IOException {
        Set<Integer> found = new HashSet<>();
        for (Map.Entry<Integer, String> open : written.entrySet()) {
            if (mounts.onNfs(open.getValue())) {
                found.add(open.getKey());
            }
        }
        return found;
    }

    /**
     * Never waits. Ask again while it says yes. Every thread of the process must have left its last system call.
     *
     * @param retained the ids of those datastores whose writes may remain
     */
    public boolean remain(
            FrozenProcess.Descriptors open, List<Datastore> datastores, List<String> retained, Mounts mounts)
            throws IOException {
        FrozenProcess process = open.owner();
        List<Future<Boolean>> asked = questions.get(process);
        if (asked == null) {
            List<Datastore> cancelled = datastores.stream()
                    .filter(each -> !retained.contains(each.getDatastoreId()))
                    .toList();
            Map<Integer, String> written = open.writtenFiles();
            if (!retained.isEmpty()) {
                Set<Integer> mayRemain = onNfs(written, mounts);
                List<Export> exports = mounts.exports(cancelled);
                written.entrySet()
                        .removeIf(file -> mayRemain.contains(file.getKey()) && !holds(exports, file.getValue()));
            }
            asked = files(written, cancelled, mounts).stream()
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
    static List<Integer> files(Map<Integer, String> written, List<Datastore> datastores, Mounts mounts)
            throws IOException {
        List<Export> exports = mounts.exports(datastores);
        if (exports.size() < datastores.size()) {
            throw new IOException("a datastore has been unmounted under the guest");
        }
        List<Integer> files = new ArrayList<>();
        for (Map.Entry<Integer, String> open : written.entrySet()) {
            String path = open.getValue();
            if (holds(exports, path)) {
                files.add(open.getKey());
            } else if (mounts.waitsForServer(path)) {
                // A disk may be a symbolic link that leads there.
                throw new IOException("it writes " + path + ", outside its datastores");
            }
        }
        return files;
    }

    private static boolean holds(List<Export> exports, String path) {
        return exports.stream().anyMatch(export -> path.startsWith(export.point() + "/"));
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
