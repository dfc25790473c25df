package io.holdfast.simulator.invariant;

import io.holdfast.core.Command;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.placement.Placement;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimManager;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.World;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Section 1: a placement is committed before any agent hears of it; a guest goes on at another host only when the end
 * of its source is committed.
 */
public final class JournalFirst implements Invariant {
    private record Run(VmId vm, long run) {}

    /** Runs that a manager has rightly ordered to go on. */
    private final Set<Run> resumed = new HashSet<>();
    /** Those of them that a backup may have made the journal forget. Their order can still arrive. */
    private final Set<Run> forgotten = new HashSet<>();

    /** The same for parked runs. */
    private final Set<Run> wakes = new HashSet<>();

    private final Set<Run> forgottenWakes = new HashSet<>();

    @Override
    public void restored(World world) {
        forgotten.addAll(resumed);
        forgottenWakes.addAll(wakes);
    }

    /**
     * An expiry of the generation that the journal names would be no proof against a run that writes in a later one.
     */
    @Override
    public void woken(World world, SimProcess process, SimHost host) {
        Run run = new Run(process.vm.id(), process.run);
        if (!forgottenWakes.contains(run)) {
            generationsStored(world, run, host.keeper().generations(), "woken on " + host.id);
        }
    }

    @Override
    public void commanded(World world, SimManager manager, Command command) {
        switch (command) {
            case Command.StartVm start -> committed(world, start.vm().id(), start.run(), command);
            case Command.PrepareIncoming prepare ->
                committed(world, prepare.vm().id(), prepare.run(), command);
            case Command.MigrateVm migrate -> committed(world, migrate.vm(), migrate.targetRun(), command);
            case Command.ResumeVm resume -> {
                sourceEnded(world, resume.vm(), resume.run(), command);
                resumed.add(new Run(resume.vm(), resume.run()));
            }
            case Command.WakeVm wake -> {
                Run run = new Run(wake.vm(), wake.run());
                generationsStored(world, run, wake.generations(), "told to wake");
                wakes.add(run);
            }
            case Command.WriteMailbox write
            when write.mail() instanceof Command.Mail.WakeVms letter -> {
                for (Command.Mail.WakeVms.Run wake : letter.runs()) {
                    Run run = new Run(wake.vm(), wake.run());
                    generationsStored(world, run, wake.generations(), "told by mail to wake");
                    wakes.add(run);
                }
            }
            default -> {}
        }
    }

    private void committed(World world, VmId vm, long run, Object command) {
        Placement placement = world.database.stored().placements().get(vm);
        if (placement == null || placement.highestRun() < run) {
            throw violated(vm + " run " + run + " is commanded by " + command + ", the journal knows " + placement);
        }
    }

    /** A leader that stood still may send it when the journal has gone on, but never before. */
    private void generationsStored(World world, Run run, List<LeaseGeneration> generations, String what) {
        committed(world, run.vm, run.run, what);
        Placement placement = world.database.stored().placements().get(run.vm);
        for (LeaseGeneration lease : generations) {
            long stored =
                    placement == null || placement.run() != run.run ? 0 : placement.generationOn(lease.datastore());
            if (stored != 0 && stored < lease.generation()) {
                throw violated(run.vm + " run " + run.run + " is " + what + " under " + lease + ", the journal knows "
                        + placement);
            }
        }
    }

    private void sourceEnded(World world, VmId vm, long run, Object what) {
        Placement placement = world.database.stored().placements().get(vm);
        if (placement == null || placement.run() < run || (placement.run() == run && placement.migrating())) {
            throw violated(vm + " run " + run + " is let run by " + what + ", the journal knows " + placement);
        }
    }

    @Override
    public void continued(World world, SimProcess process, SimHost host) {
        if (!forgotten.contains(new Run(process.vm.id(), process.run))) {
            sourceEnded(world, process.vm.id(), process.run, host.id);
        }
    }
}
