package io.holdfast.manager.infrastructure.hosts;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.manager.frame.link.AgentLink;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.frame.tasks.Tasks;
import io.holdfast.manager.frame.view.PowerMonitor;
import io.holdfast.manager.management.arbiter.ArbiterPlacer;

/** Takes a host out of the inventory. The machine itself is not touched. */
public record HostRemoval(Tasks tasks, ArbiterPlacer placer, PowerMonitor monitor, AgentLink link) {
    /** Refuses what the manager still needs the host for. The core has its own reasons. */
    public Request request(State state, Host host) {
        if (tasks.underWay(TaskKind.QUALIFY, Task.Subject.of(host))) {
            throw TaskText.BEING_QUALIFIED.refusal(host.name());
        }
        if (placer.placedOn(host.id())) {
            throw ProblemException.of(ProblemText.ARBITER_HERE, host.name());
        }
        if (HostRoutes.openFailover(state, host.id()) != null) {
            throw ProblemException.of(ProblemText.HOST_BUSY, host.name());
        }
        return new Request.RemoveHost(host.id());
    }

    /** Once that request is stored. */
    public void forget(HostId id) {
        monitor.forget(id);
        link.drop(id.value());
    }
}
