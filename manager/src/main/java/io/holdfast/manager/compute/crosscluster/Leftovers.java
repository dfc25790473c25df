package io.holdfast.manager.compute.crosscluster;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.crosscluster.Departure;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.work.Jobs;
import io.holdfast.manager.storage.volumes.VolumeRoutes;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.DropDrafts;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes back what attempts have left that run no more, also those of a former leader. */
final class Leftovers {
    private static final Logger LOG = LoggerFactory.getLogger(Leftovers.class);

    private final Frame frame;
    private final Jobs<Object> jobs;

    /** The attempts of this process, by id: true while one runs. */
    private final Map<String, Boolean> attempts = new ConcurrentHashMap<>();

    Leftovers(Frame frame) {
        this.frame = frame;
        jobs = frame.workers().jobs("cross-cluster-leftovers");
    }

    /** Must come before the attempt stores anything. */
    void noteBegin(String attempt) {
        attempts.put(attempt, true);
    }

    void noteEnd(String attempt, boolean handedOver) {
        attempts.compute(attempt, (_, _) -> handedOver ? null : false);
    }

    private boolean runs(String attempt) {
        return attempts.getOrDefault(attempt, false);
    }

    void look() {
        for (ClusterLoop loop : frame.clusters().all()) {
            State state = loop.state();
            if (!state.leading() || state.stored().old()) {
                continue;
            }
            for (Departure departure : state.stored().departures().values()) {
                if (!runs(departure.attempt())) {
                    jobs.begin(departure.vm(), () -> tryTo(() -> callOff(loop, departure.vm())));
                }
            }
            for (Volume volume : state.volumes().values()) {
                if (volume.source() instanceof Volume.Source.Arrival arrival && !runs(arrival.attempt())) {
                    jobs.begin(volume.id(), () -> tryTo(() -> drop(loop, volume, arrival)));
                }
            }
        }
    }

    static void tryTo(Runnable work) {
        try {
            work.run();
        } catch (ProblemException later) {
            LOG.info("What a migration between clusters has left is removed later: {}", later.getMessage());
        }
    }

    /** Lets the VM go on in its own cluster, unless an attempt holds it that still runs. */
    void callOff(ClusterLoop source, VmId vm) {
        Commits.store(
                source,
                Commits.HOLDFAST,
                "CancelDeparture",
                state -> state.stored().departures().get(vm) instanceof Departure left && !runs(left.attempt())
                        ? List.of(new Request.CrossCluster(new CrossClusterRequest.Cancel(vm)))
                        : List.of());
    }

    /**
     * To a database from a backup, a copy that was handed over looks like one that was not, and it may be the only one.
     * So a whole copy of another process stays, as a volume without a VM.
     */
    private void drop(ClusterLoop loop, Volume volume, Volume.Source.Arrival arrival) {
        Request request = new Request.DeleteVolume(volume.id());
        if (!attempts.containsKey(arrival.attempt())) {
            Datastore datastore = VolumeRoutes.datastore(loop.state(), volume);
            DropDrafts.Builder drop = DropDrafts.newBuilder()
                    .setDatastore(AgentCommands.datastore(datastore))
                    .setFile(volume.file());
            if (!(frame.calls()
                            .work(loop.state(), datastore, Command.newBuilder().setDropDrafts(drop))
                    instanceof HostCalls.Work.Done(CommandResult found))) {
                return;
            }
            if (found.hasDiskContent()) {
                request = new Request.FinishVolume(
                        volume.id(), volume.format(), found.getDiskContent().getSizeBytes(), "");
            }
        }
        Request chosen = request;
        Commits.store(
                loop,
                Commits.HOLDFAST,
                chosen.getClass().getSimpleName(),
                state -> volume.equals(state.volumes().get(volume.id())) ? List.of(chosen) : List.of());
    }
}
