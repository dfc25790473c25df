package io.holdfast.lab.walk;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.walk.WalkFailure;
import io.holdfast.lab.system.LabException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Uses each {@link Feature} once on installed servers. After one has failed, the next begins without VMs. */
public final class FeatureWalk {
    private final Servers servers;
    private final CheckedSteps steps;
    private boolean failed;

    /** @param denials all of AppArmor's. Those that matter are violations too. */
    public record Outcome(String feature, long millis, List<String> violations, List<String> denials) {}

    public FeatureWalk(Servers servers) {
        this.servers = servers;
        steps = new CheckedSteps(new ConfinedSite(servers));
    }

    public List<Outcome> run(Progress progress) {
        prepare();
        List<Outcome> outcomes = new ArrayList<>();
        try (steps) {
            for (Feature feature : Feature.values()) {
                outcomes.add(use(feature, progress));
            }
        }
        return outcomes;
    }

    /** Microsoft has not signed the guest, so new VMs trust the test key that Debian's ovmf comes with. */
    private void prepare() {
        servers.type("""
                cp /usr/share/ovmf/PkKek-1-snakeoil.pem %1$s/signer.pem
                openssl pkey -in /usr/share/ovmf/PkKek-1-snakeoil.key -passin pass:snakeoil -out %1$s/signer.key
                """.formatted(servers.folder()));
        servers.hosts().forEach(host -> servers.typeOnHypervisor(host, """
                cp /usr/share/OVMF/OVMF_VARS_4M.{snakeoil,ms}.fd
                echo 0 >/proc/sys/kernel/printk_ratelimit
                """));
        servers.type("cp " + Walk.disk(servers.folder()) + " web1.qcow2");
        steps.site.type(
                "image upload web1.qcow2 --name " + Acting.IMAGE + " --datastore " + Servers.DATASTORES.getFirst());
        steps.site.type("encryption create-recovery-key --output recovery.key");
        steps.site.type("encryption confirm-recovery-key --file recovery.key");
    }

    private Outcome use(Feature feature, Progress progress) {
        Progress.Step shown = progress.begin(feature.toString());
        long begun = System.nanoTime();
        List<String> violations = new ArrayList<>();
        try {
            if (failed) {
                steps.clear();
            }
            feature.work.accept(steps);
        } catch (LabException | WalkFailure | Job.Refused | Job.BrokenOff e) {
            violations.add(String.valueOf(e.getMessage()));
        }
        failed = !violations.isEmpty();
        List<String> denials = new ArrayList<>();
        for (String host : servers.hosts()) {
            try {
                denials.addAll(Confinement.denials(servers.typeOnHypervisor(host, "dmesg --read-clear")));
            } catch (LabException e) {
                violations.add("the kernel log of " + host + " can't be read: " + e.getMessage());
            }
        }
        denials.stream().filter(Confinement::matters).forEach(violations::add);
        if (violations.isEmpty()) {
            shown.done();
        } else {
            shown.failed(String.join("; ", violations));
        }
        return new Outcome(
                feature.toString(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun), violations, denials);
    }
}
