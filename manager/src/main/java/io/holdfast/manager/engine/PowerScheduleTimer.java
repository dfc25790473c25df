package io.holdfast.manager.engine;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.inventory.ReservePolicy;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the core to follow each schedule whose time has come, while this manager leads. */
public final class PowerScheduleTimer {
    private static final Logger LOG = LoggerFactory.getLogger(PowerScheduleTimer.class);
    private static final long LOOK_SECONDS = 5;
    /** Thousands of VMs may share one time, and a failover must not queue behind them. */
    private static final int VMS_PER_LOOK = 100;

    private PowerScheduleTimer() {}

    /**
     * Holds a request against the reserve. {@code store} hears whether the request is admitted, and returns when that
     * is stored.
     */
    public interface Admission {
        void judge(ClusterLoop loop, Request request, Consumer<Boolean> store);
    }

    /** Looks until the timers are shut down. What fails stays due, and is asked again. */
    public static void start(
            Clusters clusters, Admission admission, LongSupplier wallMillis, ScheduledExecutorService timers) {
        Semaphore looking = new Semaphore(1);
        Runnable look = () -> {
            try {
                clusters.all().forEach(loop -> look(loop, admission, wallMillis.getAsLong()));
            } finally {
                looking.release();
            }
        };
        // Not on the timers' thread: a proof of the reserve can take a second.
        var unused = timers.scheduleWithFixedDelay(
                () -> {
                    if (looking.tryAcquire()) {
                        Thread.ofPlatform().name("schedules").daemon().start(look);
                    }
                },
                LOOK_SECONDS,
                LOOK_SECONDS,
                TimeUnit.SECONDS);
    }

    private static void look(ClusterLoop loop, Admission admission, long wallMillis) {
        try {
            State state = loop.state();
            List<VmId> due = state.vms().values().stream()
                    .filter(vm -> vm.schedule() != null
                            && vm.schedule().due(wallMillis).isPresent())
                    .limit(VMS_PER_LOOK)
                    .map(Vm::id)
                    .toList();
            if (!state.leading() || due.isEmpty()) {
                return;
            }
            if (state.cluster().settings().reserve().admission() == ReservePolicy.Admission.WARN) {
                follow(loop, due, true);
                return;
            }
            for (VmId vm : due) {
                admission.judge(
                        loop, new Request.FollowSchedule(vm, true), admitted -> follow(loop, List.of(vm), admitted));
            }
        } catch (RuntimeException failure) {
            LOG.error("The schedules of virtual machines can't be followed now", failure);
        }
    }

    private static void follow(ClusterLoop loop, List<VmId> vms, boolean admitted) {
        loop.ask(new Submission(
                        "Holdfast",
                        "FollowSchedule",
                        state -> vms.stream()
                                .<Request>map(vm -> new Request.FollowSchedule(vm, admitted))
                                .toList(),
                        Map.of(),
                        state -> new Answer(204, ""),
                        null,
                        "",
                        null))
                .copy()
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
    }
}
