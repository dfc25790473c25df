package io.holdfast.cli.upgrade;

import io.holdfast.cli.ceph.CephUpgrade;
import io.holdfast.cli.client.RootShell;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Updates the witness of two hosts. It has no agent, and is rebooted only while both hosts serve. */
record WitnessUpgrade(Session session, UpgradePackages packages, Optional<DebianPackages> debian) {
    private static final Duration BOOT_LIMIT = Duration.ofMinutes(15);
    private static final String BOOT_ID = "/proc/sys/kernel/random/boot_id";

    /** Does nothing for a Ceph without a witness. */
    void run(CephUpgrade ceph, Progress progress) throws IOException {
        if (ceph.witness().orElse(null) instanceof RootShell shell) {
            UpgradeCommand.step(progress, session.words().of("upgrade.witness"), step -> update(ceph, shell, step));
        }
    }

    private void update(CephUpgrade ceph, RootShell shell, Progress.Step step) throws IOException {
        boolean offline = debian.isPresent() && debian.orElseThrow().fit(shell);
        if (offline) {
            debian.orElseThrow().bringTo(shell);
        }
        // A machine that was set up by hand may have only Ceph.
        if (shell.holds("v=$(dpkg-query -W -f '${Version}' holdfast-cli) && [ -n \"$v\" ] && [ \"$v\" != '"
                + packages.version() + "' ]")) {
            packages.installOn(shell);
        }
        if (offline && debian.orElseThrow().haveUpdatesFor(shell)) {
            awaitSpare(ceph, step);
            DebianPackages.install(shell);
        }
        if (!shell.isHere() && shell.holds("test -e /run/reboot-required")) {
            awaitSpare(ceph, step);
            String boot = shell.run("cat " + BOOT_ID).lines().toList().getLast();
            step.detail(session.words().of("upgrade.booting", "0"));
            shell.holds("systemctl reboot"); // The connection may break before it answers.
            if (!Waiting.atMost(BOOT_LIMIT).reaches(() -> shell.holds("! grep -q " + boot + " " + BOOT_ID))) {
                throw new IOException(session.words().of("upgrade.witnessLate", BOOT_LIMIT.toMinutes()));
            }
            awaitSpare(ceph, step);
        }
    }

    private void awaitSpare(CephUpgrade ceph, Progress.Step step) throws IOException {
        new PairGuard(session).awaitVotes(step);
        ceph.awaitSpareWitness(step);
    }
}
