package io.holdfast.agent.vm.live;

import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.agent.vm.tuning.Weights;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CpuAllocation;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.TuneVm;
import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link Weights} of this host's guests right while they come and go. A weight is set only under a guest that
 * runs, so a host without the CPU controller keeps no VM down.
 */
public final class CpuWeights implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(CpuWeights.class);
    private static final long LOOK_MILLIS = 1000;

    /** Libvirt may be busy with a guest, or restart. A failure is told when it lasts, and then tried more rarely. */
    private static final int LOOKS_TO_TELL = 5;

    interface Scale {
        void weigh(String uuid, int weight) throws Hypervisor.Failure;
    }

    private record Run(String vmId, long number) {
        static Run of(LocalRun run) {
            return new Run(run.vmId(), run.run());
        }
    }

    private final LocalRuns runs;
    private final Predicate<LocalRun> parked;
    private final Scale scale;
    private final int hostCores;

    /** Holds the wishes for the next agent process of this boot. */
    private final Path folder;

    /** By VM. One that has never had an allocation here has none. */
    private final Map<String, TuneVm> wishes = new ConcurrentHashMap<>();

    private final Map<Run, Integer> given = new HashMap<>();
    private int failedLooks;
    private volatile Set<String> unserved = Set.of();

    CpuWeights(LocalRuns runs, Predicate<LocalRun> parked, Scale scale, int hostCores, Path folder) throws IOException {
        this.runs = runs;
        this.parked = parked;
        this.scale = scale;
        this.hostCores = hostCores;
        this.folder = Files.createDirectories(folder);
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".wish")).toList()) {
                TuneVm wish = TuneVm.parseFrom(Files.readAllBytes(file));
                wishes.put(wish.getVmId(), wish);
            }
        }
    }

    /** A start may be repeated after a change, and a change may overtake the start of its run. */
    public void take(Command command) {
        StartVm start =
                command.hasPrepareIncoming() ? command.getPrepareIncoming().getVm() : command.getStartVm();
        if (command.hasTuneVm()) {
            keep(command.getTuneVm(), true);
        } else if (start.hasCpu()) {
            TuneVm.Builder wish = TuneVm.newBuilder().setVmId(start.getVmId()).setRun(start.getRun());
            keep(wish.setCpu(start.getCpu()).build(), false);
        }
    }

    private synchronized void keep(TuneVm wish, boolean change) {
        TuneVm known = wishes.get(wish.getVmId());
        if (known == null
                ? wish.hasCpu()
                : wish.getRun() > known.getRun() || (change && wish.getRun() == known.getRun())) {
            wishes.put(wish.getVmId(), wish);
            try {
                DurableFile.replaceInMemory(
                        folder.resolve(DurableFile.name("", wish.getVmId()) + ".wish"), wish.toByteArray());
            } catch (IOException e) {
                LOG.error("the CPU shares of VM {} last only while this agent runs: {}", wish.getVmId(), e.toString());
            }
        }
    }

    /** Never waits. */
    public void addTo(Report.Builder report) {
        Set<String> now = unserved;
        report.getVmsBuilderList().forEach(vm -> vm.setWithoutCpuAllocation(now.contains(vm.getVmId())));
    }

    @Override
    public void run() {
        try {
            while (true) {
                try {
                    look();
                } catch (RuntimeException e) {
                    LOG.error("the CPU weights could not be set; the next look follows", e);
                }
                Thread.sleep(failedLooks < LOOKS_TO_TELL ? LOOK_MILLIS : LOOKS_TO_TELL * LOOK_MILLIS);
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    void look() {
        List<LocalRun> guests = runs.all().stream().filter(LocalRun::parkable).toList();
        given.keySet().retainAll(guests.stream().map(Run::of).collect(Collectors.toSet()));
        Map<String, CpuAllocation> wanted = new HashMap<>();
        boolean asked = !given.isEmpty();
        for (LocalRun guest : guests) {
            wanted.put(guest.vmId(), Weights.USUAL);
            if (wishes.get(guest.vmId()) instanceof TuneVm wish && wish.getRun() == guest.run()) {
                asked = true;
                wanted.put(guest.vmId(), wish.hasCpu() ? wish.getCpu() : Weights.USUAL);
            }
        }
        Weights weights = Weights.of(wanted, hostCores);
        boolean all = true;
        for (LocalRun guest : asked ? guests : List.<LocalRun>of()) {
            all &= give(guest, weights.byVm().getOrDefault(guest.vmId(), Weights.USUAL.getShares()));
        }
        failedLooks = all ? 0 : Math.min(failedLooks + 1, LOOKS_TO_TELL);
        if (weights.overbooked() && unserved.isEmpty()) {
            LOG.warn("the reservations of the VMs are more than the {} cores of this host can give", hostCores);
        }
        unserved = wanted.entrySet().stream()
                .filter(guest -> failedLooks == LOOKS_TO_TELL
                        ? !guest.getValue().equals(Weights.USUAL)
                        : weights.overbooked() && guest.getValue().getReservationMillicores() > 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** False: it has failed. A call would wait for a parked guest, which takes no CPU, and for one that migrates. */
    private boolean give(LocalRun guest, int weight) {
        if (given.getOrDefault(Run.of(guest), 0) == weight
                || guest.transfer() != LocalRun.Transfer.NONE
                || parked.test(guest)) {
            return true;
        }
        try {
            scale.weigh(guest.uuid(), weight);
            given.put(Run.of(guest), weight);
            return true;
        } catch (Hypervisor.Failure e) {
            if (failedLooks == LOOKS_TO_TELL - 1) {
                LOG.warn("VM {} can't get the CPU weight {}: {}", guest.name(), weight, e.getMessage());
            }
            return false;
        }
    }
}
