package io.holdfast.agent.vm;

import io.holdfast.agent.system.HostProcesses;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.agent.vm.Hypervisor.Domain;
import io.holdfast.agent.vm.Hypervisor.GuestState;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.protocol.agent.EndCause;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the list of runs on this host right. It looks for processes that nobody told of, takes over what libvirt says
 * of guests, and decides starts whose outcome is unknown because the agent or libvirtd died in the middle: no process
 * and no such domain for {@link #PATIENCE_NANOS} while libvirt answers means that nothing was started.
 */
public final class Inventory implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Inventory.class);
    private static final String STOPPED = "its QEMU was stopped by a signal";
    private static final long PERIOD_MILLIS = 2000;
    private static final long PATIENCE_NANOS = 6_000_000_000L;

    private final HostProcesses processes;
    private final LocalRuns localRuns;
    private final Adoption adoption;
    private final RunEnds ends;
    private final Hypervisor hypervisor;
    private final IoErrors ioErrors;
    private final Runnable changed;
    /** By VM id and run: since when neither process nor domain has been seen. */
    private final Map<String, Long> missingSince = new HashMap<>();

    public Inventory(
            HostProcesses processes,
            LocalRuns localRuns,
            Adoption adoption,
            RunEnds ends,
            Hypervisor hypervisor,
            IoErrors ioErrors,
            Runnable changed) {
        this.processes = processes;
        this.localRuns = localRuns;
        this.adoption = adoption;
        this.ends = ends;
        this.hypervisor = hypervisor;
        this.ioErrors = ioErrors;
        this.changed = changed;
    }

    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(PERIOD_MILLIS);
                try {
                    adoption.scan();
                    decideUnknown();
                    localRuns.all().forEach(this::noticeStop);
                    ConsoleLogs.bound(localRuns.all());
                } catch (RuntimeException e) {
                    LOG.error("the inventory failed; it's tried again", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Libvirt does not notice a QEMU that a signal has stopped. */
    private void noticeStop(LocalRun found) {
        boolean stopped = found.pid() != 0 && QemuProcesses.stopped(found.pid());
        localRuns
                .change(found.vmId(), found.run(), r -> {
                    if (stopped && r.phase() == Phase.RUNNING && r.lasting()) {
                        return r.in(Phase.PAUSED).saying(STOPPED);
                    }
                    return !stopped && r.phase() == Phase.PAUSED && r.detail().equals(STOPPED)
                            ? r.in(Phase.RUNNING).saying("")
                            : r;
                })
                .filter(r -> r.phase() != found.phase())
                .ifPresent(r -> changed.run());
    }

    private void decideUnknown() {
        List<LocalRun> unknown = localRuns.all().stream()
                .filter(r -> r.unknownOutcome() && r.pid() == 0)
                .toList();
        missingSince.keySet().retainAll(unknown.stream().map(Inventory::key).toList());
        if (unknown.isEmpty()) {
            return;
        }
        List<Domain> domains;
        try {
            domains = hypervisor.domains();
        } catch (Hypervisor.Failure e) {
            missingSince.clear();
            return;
        }
        for (LocalRun localRun : unknown) {
            boolean seen = domains.stream().anyMatch(d -> d.uuid().equals(localRun.uuid()))
                    || processes.scan().stream().anyMatch(p -> p.uuid().equals(localRun.uuid()));
            if (seen) {
                missingSince.remove(key(localRun));
                continue;
            }
            long since = missingSince.computeIfAbsent(key(localRun), k -> System.nanoTime());
            if (System.nanoTime() - since >= PATIENCE_NANOS) {
                localRuns.change(
                        localRun.vmId(),
                        localRun.run(),
                        r -> r.ending(EndCause.END_CAUSE_START_FAILED, "the start broke off and left nothing"));
                ends.gone(localRun);
            }
        }
    }

    private static String key(LocalRun localRun) {
        return localRun.vmId() + "/" + localRun.run();
    }

    /** Libvirt's word on one guest. */
    public void guest(String uuid, GuestState state, String detail) {
        localRuns.findByUuid(uuid).ifPresent(found -> {
            if (found.phase() == Phase.STARTING && (state == GuestState.RUNNING || state == GuestState.IO_ERROR)) {
                adoption.guestRuns(found);
            }
            if (state == GuestState.IO_ERROR) {
                ioErrors.happened(found);
            } else if (state == GuestState.RUNNING && ioErrors.concern(found.vmId(), found.run())) {
                return; // It may fail again at once.
            }
            localRuns
                    .change(found.vmId(), found.run(), r -> moved(r, state, detail))
                    .filter(r -> !r.equals(found))
                    .ifPresent(r -> changed.run());
        });
    }

    static LocalRun moved(LocalRun r, GuestState state, String detail) {
        if (state == GuestState.IO_ERROR && (r.phase() == Phase.RUNNING || r.phase() == Phase.PAUSED)) {
            return r.in(Phase.PAUSED).saying("paused on an I/O error");
        }
        if (state == GuestState.PAUSED && r.phase() == Phase.RUNNING) {
            return r.in(Phase.PAUSED).saying(detail);
        }
        if (state == GuestState.RUNNING
                && r.phase() == Phase.PAUSED
                && !r.detail().equals(STOPPED)) {
            return r.in(Phase.RUNNING).saying("");
        }
        return r;
    }
}
