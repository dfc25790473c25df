package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.Change;
import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.VmId;
import io.holdfast.simulator.fault.FaultKind;
import io.holdfast.simulator.fault.Schedule;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Histories in which two VMs share a disk, with the product's rules and with broken ones. */
class SharedDiskHistoriesTest {
    private static final Options ALL_FAULTS = new Options(3, 5, Options.DEFAULT.faults(), null, true, false);

    @Test
    void keepEveryInvariant() {
        for (long seed = 1; seed <= 40; seed++) {
            assertThat(History.run(seed, ALL_FAULTS, ProductRules.REAL, null, false)
                            .violation())
                    .as("seed %d", seed)
                    .isNull();
        }
    }

    @Test
    void neighbourLeavesTheRoomForWhichAMemberIsEnded() {
        Schedule schedule = Schedule.parse("627078/operator-maintenance@77017+44203:0.0,bmc-lagging@114157+52991:2.1,"
                + "storage-unplugged@349869+33275:2.0");
        assertThat(History.run(302, ALL_FAULTS, ProductRules.REAL, schedule, false)
                        .violation())
                .isNull();
    }

    /** Both VMs are members, and the same history is clean without the sabotage. */
    private static void assertFound(
            String invariant, Supplier<ProductRules> broken, Supplier<ProductRules> sound, FaultKind... faults) {
        Options options = new Options(3, 2, List.of(faults), null, true, false);
        long seed = LongStream.rangeClosed(1, 200)
                .filter(each ->
                        History.run(each, options, broken.get(), null, false).violation() instanceof Violation found
                                && found.invariant().equals(invariant))
                .findFirst()
                .orElseThrow();
        assertThat(History.run(seed, options, sound.get(), null, false).violation())
                .isNull();
    }

    private static void assertFound(String invariant, Supplier<ProductRules> broken, FaultKind... faults) {
        assertFound(invariant, broken, () -> ProductRules.REAL, faults);
    }

    private static ProductRules parking(ProductRules core) {
        return new ProductRules() {
            @Override
            public boolean parksMembers() {
                return true;
            }

            @Override
            public Step step(State state, Event event) {
                return core.step(state, event);
            }
        };
    }

    @Test
    void memberThatCouldRunTwiceIsFound() {
        ProductRules broken = new ProductRules() {
            @Override
            public StoredState read(StoredState stored) {
                return stored.apply(stored.sharing().values().stream()
                        .map(vm -> new Change.PutVm(vm.withDisks(vm.disks().stream()
                                .filter(disk -> !disk.shared())
                                .toList())))
                        .toList());
            }
        };
        assertFound("NoPlacementWithoutProof", () -> broken, FaultKind.HOST_FROZEN, FaultKind.POWER_CUT);
    }

    @Test
    void memberThatIsParkedAndWokenIsFound() {
        CutCore core = new CutCore(Cut.cut("ParkedRuns", "sharesDisks", false));
        assertFound("MembersNeverWake", () -> parking(core.rules()), core::rules, FaultKind.BOTH_SWITCHES_DOWN);
    }

    @Test
    void memberThatMigratesLiveIsFound() {
        CutCore core = new CutCore(
                Cut.cut("VmConditions", "sharesDisks", false), Cut.cut("LiveTargets", "sharesDisks", false));
        assertFound("MembersNeverWake", core::rules, FaultKind.OPERATOR_MOVES);
    }

    @Test
    void takeOverOfEveryClientIsFound() {
        ProductRules broken = new ProductRules() {
            @Override
            public boolean takesOver(VmId starting, VmId client) {
                return true;
            }
        };
        assertFound("PartnersWriteOn", () -> broken, FaultKind.VM_KILLED);
    }

    @Test
    void lockOutOfEveryMemberIsFound() {
        ProductRules broken = new ProductRules() {
            @Override
            public Step step(State state, Event event) {
                Step step = super.step(state, event);
                List<Command> commands = new ArrayList<>(step.commands());
                for (Command command : step.commands()) {
                    if (command instanceof Command.LockOut out) {
                        state.placements()
                                .values()
                                .forEach(run -> commands.add(
                                        new Command.LockOut(out.operation(), run.host(), out.datastore())));
                    }
                }
                return new Step(step.state(), step.changes(), commands, step.rejected());
            }
        };
        assertFound("PartnersWriteOn", () -> broken, FaultKind.POWER_CUT);
    }
}
