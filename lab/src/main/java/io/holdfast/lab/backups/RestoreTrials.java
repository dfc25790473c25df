package io.holdfast.lab.backups;

import io.holdfast.lab.Fault;
import io.holdfast.lab.Lab;
import io.holdfast.lab.Session;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.evidence.DiskJournal;
import io.holdfast.lab.evidence.JournalCheck;
import io.holdfast.lab.evidence.QemuWatch;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The trials of {@link BackupBench} with guests of their own. Each throws {@link LabException} at a broken promise. */
final class RestoreTrials {
    private static final String FILES = "files";
    private static final String URGENT = "urgent";
    private static final String DEVICE = "/machine/peripheral/virtio-disk0/virtio-backend";
    /** The journal of a trial ends before this. */
    private static final long DATA_AT = 16 << 20;

    /**
     * Makes the agent begin each copy slowly, so that every fault meets one that is under way. To slow it down
     * afterwards is a race: the whole copy takes seconds.
     */
    private static final String SLOW_COPIES = """
            mkdir /run/slow-copy && cd /run/slow-copy
            cp /usr/bin/virsh virsh
            cat >wrapper <<'END'
            #!/bin/sh
            [ "$3" = blockpull ] && set -- "$@" --bandwidth 65536 --bytes
            exec /run/slow-copy/virsh "$@"
            END
            chmod 755 wrapper
            mount --bind wrapper /usr/bin/virsh
            """;

    private final Session session;
    private final BackupTrials backups;
    private final Lab lab;
    private final ManagerClient api;

    RestoreTrials(Session session, BackupTrials backups) {
        this.session = session;
        this.backups = backups;
        lab = session.lab();
        api = lab.client();
    }

    /** Debian's guest agent freezes ext4 for a backup, and says in a restore test that the copy lives. */
    String frozenBackup() {
        create(FILES, "agent-initrd", 64L << 20);
        BackupTrials.until(() -> said(FILES, "WROTE") > 0 && guestAgentAnswers(), "no guest agent answers");
        long before = said(FILES, "WROTE");
        String backup = backups.done(backups.begin(FILES));
        if (!api.items(BackupTrials.REPOSITORY + "/backups")
                .getFirst()
                .path("frozen")
                .asBoolean()) {
            throw new LabException("the guest was not frozen");
        }
        long after = said(FILES, "WROTE");
        BackupTrials.until(() -> said(FILES, "WROTE") > after, "the guest stays frozen");
        String raw = backups.restoreAsRaw(backup, "files-copy").toString();
        // None of these replays the journal of ext4, and the guest itself has never flushed a file.
        Shell.run("e2fsck", "-fn", raw);
        if (Shell.run("dumpe2fs", "-h", raw).contains("needs_recovery")
                || !Shell.run("debugfs", "-R", "cat /" + before, raw)
                        .lines()
                        .toList()
                        .contains("" + before)) {
            throw new LabException("the file system is not clean, or lacks file " + before);
        }
        backups.done(api.post(BackupTrials.REPOSITORY + "/backups/" + backup + "/actions/test", Map.of())
                .path("id")
                .asText());
        stop(FILES);
        return "frozen by qemu-guest-agent: ext4 is clean and has the last file; the restore test has passed";
    }

    private boolean guestAgentAnswers() {
        return backups.host(FILES)
                .run(
                        "sh",
                        "-c",
                        "virsh qemu-agent-command " + QemuWatch.domainInShell("files")
                                + " '{\"execute\":\"guest-ping\"}' || true")
                .contains("return");
    }

    /** A deleted VM starts from its backup. Agent, manager, repository and host die while its data are copied back. */
    String startAtOnce() throws IOException {
        create(URGENT, "initrd", 10L << 30);
        BackupTrials.until(() -> said(URGENT, "ACK") > 0, URGENT + " does not write");
        write("-s /dev/urandom 16M 8M", "-s /dev/urandom 1G 24M", "-s /dev/urandom 9G 32M");
        backups.done(backups.begin(URGENT));
        write("-z 20M 1M", "-s /dev/urandom 9220M 100k");
        long saved = said(URGENT, "ACK");
        String backup = backups.done(backups.begin(URGENT));
        stop(URGENT);
        Path original = backups.disk(URGENT);
        api.delete("/vms/" + URGENT);
        for (Path log : consoles(URGENT)) {
            Files.delete(log);
        }

        lab.hosts().forEach(each -> each.run("sh", "-ec", SLOW_COPIES));
        long begun = System.nanoTime();
        String volume = "/volumes/"
                + api.post(
                                BackupTrials.REPOSITORY + "/backups/" + backup + "/actions/restore",
                                Map.of("startAtOnce", true))
                        .at("/volumes/0/id")
                        .asText();
        writesOn();
        long firstWrite = System.nanoTime() - begun;
        BackupTrials.until(() -> copiedBytes() >= 0, "the copy does not begin");
        BackupTrials.until(() -> api.vm(URGENT).toString().contains("reads-backup"), "it does not say what it needs");
        String host = backups.host(URGENT).name();
        lab.apply(new Fault.Call(Fault.AGENT_KILL, Optional.of(host), Optional.empty()));
        lab.apply(new Fault.Call(Fault.MANAGER_KILL, Optional.empty(), Optional.empty()));
        writesOn();
        backups.mend();
        loseRepository(volume);
        lab.apply(new Fault.Call(Fault.POWER_CUT, Optional.of(host), Optional.empty()));
        BackupTrials.until(
                () -> backups.runs(URGENT) && !backups.host(URGENT).name().equals(host), "no failover");
        writesOn();
        if (whole(volume)) {
            throw new LabException("the copy was over before the power cut");
        }
        BackupTrials.until(() -> copiedBytes() >= 0, "the next host does not go on with the copy");
        long released = System.nanoTime();
        backups.host(URGENT).run("umount", "--lazy", "/usr/bin/virsh");
        virsh("blockjob $domain vda --bandwidth 0");
        BackupTrials.until(() -> whole(volume), "the disk is not copied back");
        long copy = System.nanoTime() - released;
        String left = backups.host(URGENT).run("sh", "-c", "ls /run/holdfast/served; grep restic /proc/mounts; true");
        if (!left.isBlank()) {
            throw new LabException("left behind: " + left);
        }
        backups.mend();
        session.cluster().move(URGENT, host);
        stop(URGENT);
        return "started at once: first write after %d ms, 10 GiB copied back in %d s, %s"
                .formatted(firstWrite / 1_000_000, copy / 1_000_000_000, compare(original, saved));
    }

    /** The volume must say so, and the copy must go on by itself afterwards. */
    private void loseRepository(String volume) throws IOException {
        Path repository = backups.disk(URGENT).resolveSibling("repository");
        Path away = Files.move(repository, repository.resolveSibling("away"));
        backups.host(URGENT).run("sh", "-c", "kill -KILL $(cat /run/holdfast/served/*/mount.pid)");
        BackupTrials.until(() -> api.get(volume).toString().contains("restic"), "the volume does not say why it waits");
        virsh("blockjob $domain vda --bandwidth 0 || true");
        BackupTrials.until(() -> copiedBytes() < 0, "the copy goes on without its repository");
        Files.move(away, repository);
        // Only a QEMU that has connected again gets past the first data. A job that fails before is begun slowly again.
        BackupTrials.until(
                () -> {
                    virsh("blockjob $domain vda --bandwidth 8 || true");
                    return copiedBytes() > DATA_AT + (8 << 20);
                },
                "the copy does not go on");
    }

    private JournalCheck compare(Path original, long saved) {
        Path restored = backups.disk(URGENT);
        String part = "driver=raw,offset=" + DATA_AT + ",file.driver=qcow2,file.file.filename=";
        Shell.run("qemu-img", "compare", "--image-opts", part + original, part + restored);
        JournalCheck check = new DiskJournal(URGENT, backups.raw(restored))
                .check(lab.paths().root().resolve("hosts"));
        if (!check.clean() || check.boots() != 3 || check.records() <= saved) {
            throw new LabException("after a backup of " + saved + " records: " + check);
        }
        return check;
    }

    private boolean whole(String volume) {
        return api.get(volume).path("stage").asText().equals("ready");
    }

    /** -1: no copy is under way. */
    private long copiedBytes() {
        Matcher copied = Pattern.compile("cur=(\\d+)").matcher(virsh("blockjob $domain vda --raw"));
        return copied.find() ? Long.parseLong(copied.group(1)) : -1;
    }

    private String virsh(String line) {
        return backups.host(URGENT).run("sh", "-c", "domain=" + QemuWatch.domainInShell(URGENT) + "; virsh " + line);
    }

    private void write(String... writes) {
        for (String what : writes) {
            virsh("qemu-monitor-command $domain --hmp 'qemu-io -d " + DEVICE + " \"write -q -f " + what + "\"'");
        }
    }

    private void writesOn() {
        long before = said(URGENT, "ACK");
        BackupTrials.until(() -> said(URGENT, "ACK") > before + 1, URGENT + " does not write");
    }

    private void create(String name, String initrd, long diskBytes) {
        Path guest = lab.paths().guest();
        api.post(
                "/vms",
                Map.of(
                        "name",
                        name,
                        "cpuCores",
                        1,
                        "memoryBytes",
                        160L << 20,
                        "disks",
                        List.of(Map.of("datastore", "vault", "sizeBytes", diskBytes)),
                        "boot",
                        Map.of(
                                "kernel", guest.resolve("vmlinux").toString(),
                                "initrd", guest.resolve(initrd).toString(),
                                "commandLine", "console=ttyS0 quiet cryptomgr.notests no_timer_check")));
        api.post("/vms/" + name + "/actions/start", Map.of());
    }

    private void stop(String vm) {
        api.post("/vms/" + vm + "/actions/stop", Map.of("force", true));
        BackupTrials.until(() -> !api.vm(vm).host().exists(), vm + " does not stop");
    }

    private List<Path> consoles(String vm) {
        return DiskJournal.consoleLogs(vm, lab.paths().root().resolve("hosts"));
    }

    /** How many lines on the VM's consoles begin with this word. */
    private long said(String vm, String word) {
        long lines = 0;
        try {
            for (Path log : consoles(vm)) {
                lines += Files.readString(log, StandardCharsets.ISO_8859_1)
                        .lines()
                        .filter(line -> line.startsWith(word))
                        .count();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the console of " + vm + " can't be read", e);
        }
        return lines;
    }
}
