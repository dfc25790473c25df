package io.holdfast.agent.vm.tuning;

import io.holdfast.agent.system.HostFacts;
import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes huge pages before a QEMU needs them. The kernel's pool is raised for that, and is put back as soon as QEMU has
 * the pages. They count as surplus then, so the kernel frees them at QEMU's end, also without an agent.
 */
public final class HugePages {
    static final long PAGE_BYTES = 2L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(HugePages.class);
    private static final long STEP_PAGES = 512;
    private static final long HOST_KEEPS_BYTES = 512L << 20;

    /** The kernel may have to move much memory aside. A guest on small pages is better than one that waits. */
    private static final long PATIENCE_NANOS = 5_000_000_000L;

    private static final long PATIENCE_NANOS_PER_PAGE = 200_000;

    /** The kernel's pool of 2 MiB pages. */
    interface Pool {
        /** A file of /sys/kernel/mm/hugepages. */
        long read(String name) throws IOException;

        /** The kernel does what it can, and does not complain. */
        void resize(long pages) throws IOException;

        /** How many pages the host can spare. Throws where libvirt could give QEMU none. */
        long spare() throws IOException;
    }

    /** @param open QEMU may still come for the pages */
    private record Claim(long pages, BooleanSupplier open) {}

    private final Pool pool;

    /** Holds the size that people gave the pool, while it is raised. */
    private final Path note;

    private final Map<String, Claim> claims = new ConcurrentHashMap<>();
    private final AtomicBoolean settling = new AtomicBoolean();

    /** No fewer than the pages that are in use or claimed. */
    private long promised;

    /** An earlier agent process has raised the pool, for claims that this one does not know. */
    private boolean inherited;

    public HugePages(Path runDirectory) {
        this(runDirectory, new KernelPool());
    }

    HugePages(Path runDirectory, Pool pool) {
        this.pool = pool;
        note = runDirectory.resolve("huge-page-pool");
        inherited = raised();
    }

    /** The pool is larger than people made it. */
    public boolean raised() {
        return Files.exists(note);
    }

    /** Pages wait for the QEMU of this VM. */
    public boolean heldFor(String vmId) {
        Claim claim = claims.get(vmId);
        return claim != null && claim.open().getAsBoolean();
    }

    /**
     * All or nothing. False: the host can't get them.
     *
     * @param open whether QEMU may still come for them
     */
    public synchronized boolean take(String vmId, long bytes, BooleanSupplier open) {
        long pages = Math.ceilDiv(bytes, PAGE_BYTES);
        claims.remove(vmId);
        try {
            recount();
            long spare = pool.spare();
            long missing = promised + pages - pool.read("nr_hugepages");
            if (missing <= spare && (missing <= 0 || raise(promised + pages, missing))) {
                promised += pages;
                claims.put(vmId, new Claim(pages, open));
                return true;
            }
            LOG.warn("VM {}: the host can't get {} huge pages", vmId, pages);
            lower();
        } catch (IOException e) {
            LOG.warn("VM {} gets no huge pages: {}", vmId, e.toString());
        }
        return false;
    }

    private boolean raise(long wanted, long missing) throws IOException {
        long has = pool.read("nr_hugepages");
        if (!raised()) {
            DurableFile.replaceInMemory(note, String.valueOf(fixedPages()).getBytes(StandardCharsets.US_ASCII));
        }
        long deadline = System.nanoTime() + PATIENCE_NANOS + missing * PATIENCE_NANOS_PER_PAGE;
        while (has < wanted) {
            long next = Math.min(wanted, has + STEP_PAGES);
            pool.resize(next);
            has = pool.read("nr_hugepages");
            if (has < next || (has < wanted && System.nanoTime() - deadline > 0)) {
                return false;
            }
        }
        return true;
    }

    /** A guest that ends meanwhile changes both numbers. */
    private long fixedPages() throws IOException {
        while (true) {
            long surplus = pool.read("surplus_hugepages");
            long all = pool.read("nr_hugepages");
            if (surplus == pool.read("surplus_hugepages")) {
                return all - surplus;
            }
        }
    }

    /** A QEMU may have its pages while its claim is open. The former sum does not count those twice. */
    private void recount() throws IOException {
        claims.values().removeIf(claim -> !claim.open().getAsBoolean());
        long all = pool.read("nr_hugepages");
        long used = inherited ? all : all - pool.read("free_hugepages") + pool.read("resv_hugepages");
        long claimed = claims.values().stream().mapToLong(Claim::pages).sum();
        promised = claims.isEmpty() ? used : Math.clamp(promised, used, used + claimed);
    }

    private void lower() throws IOException {
        if (raised() && !inherited) {
            long fixed = Long.parseLong(Files.readString(note));
            pool.resize(claims.isEmpty() ? fixed : Math.max(fixed, promised));
            if (claims.isEmpty()) {
                Files.delete(note);
            }
        }
    }

    /**
     * Puts the pool back as far as the claims allow. Never waits.
     *
     * @param awaited whether a QEMU is still to come to this host
     */
    public void settleSoon(BooleanSupplier awaited) {
        if (raised() && settling.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("huge-pages").start(() -> {
                try {
                    settle(awaited.getAsBoolean());
                } finally {
                    settling.set(false);
                }
            });
        }
    }

    synchronized void settle(boolean awaited) {
        inherited &= awaited;
        try {
            recount();
            lower();
        } catch (IOException e) {
            LOG.warn("the pool of huge pages can't be put back; it's tried again: {}", e.toString());
        }
    }

    private static final class KernelPool implements Pool {
        private static final Path FOLDER = Path.of("/sys/kernel/mm/hugepages/hugepages-2048kB");

        @Override
        public long read(String name) throws IOException {
            return Long.parseLong(Files.readString(FOLDER.resolve(name)).strip());
        }

        @Override
        public void resize(long pages) throws IOException {
            Files.writeString(FOLDER.resolve("nr_hugepages"), String.valueOf(pages));
        }

        @Override
        public long spare() throws IOException {
            boolean mounted = Files.readString(Path.of("/proc/mounts"), StandardCharsets.ISO_8859_1)
                    .lines()
                    .anyMatch(line -> line.contains(" hugetlbfs ") && line.contains("pagesize=2M"));
            if (!mounted) {
                throw new IOException("no hugetlbfs is mounted; start dev-hugepages.mount, and then libvirtd anew");
            }
            HostFacts.Memory memory = HostFacts.memory();
            return Math.max(0, memory.totalBytes() - memory.usedBytes() - HOST_KEEPS_BYTES) / PAGE_BYTES;
        }
    }
}
