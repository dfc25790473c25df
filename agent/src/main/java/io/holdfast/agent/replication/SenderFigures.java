package io.holdfast.agent.replication;

import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.agent.SenderStatus;
import io.holdfast.protocol.agent.Sending;
import io.holdfast.protocol.replica.ReplicaState;
import org.jspecify.annotations.Nullable;

/** How the replication of one VM stands. */
final class SenderFigures {
    private final SenderStatus.Builder status = SenderStatus.newBuilder();
    private final Problem problem;
    private long cutMillis;
    private @Nullable PluggedDisks checked;

    SenderFigures(Problem problem) {
        this.problem = problem;
    }

    /** @param atMillis of its cut, by {@link Waits#nowMillis} */
    synchronized void point(ReplicaPoint point, long atMillis) {
        status.setPoint(point);
        cutMillis = atMillis;
    }

    /** The replica may have been made anew, or have got its point from another host. */
    synchronized void heard(ReplicaState state) {
        status.setVerifies(state.getVerifies());
        if (!state.hasPoint()) {
            status.clearPoint();
        } else if (!state.getPoint().getId().equals(status.getPoint().getId())) {
            checked = null;
            point(state.getPoint(), Waits.nowMillis() - state.getAgeMillis());
        }
    }

    synchronized void stage(SenderStatus.Stage stage, int percent) {
        status.setStage(stage).setPercent(percent);
        if (stage != SenderStatus.Stage.WAITING) {
            problem.over();
        }
    }

    synchronized void backlog(long bytes) {
        status.setBacklogBytes(bytes);
    }

    synchronized void sent(long bytes, long onLink) {
        status.setLinkBytes(status.getLinkBytes() + onLink)
                .setSentBytes(status.getSentBytes() + bytes)
                .setBacklogBytes(Math.max(0, status.getBacklogBytes() - bytes));
    }

    synchronized void compared(long bytes) {
        status.setComparedBytes(status.getComparedBytes() + bytes);
    }

    /** @param disks with which the point was found to equal a VM that is off; null: it may differ */
    synchronized void checked(@Nullable PluggedDisks disks) {
        checked = disks;
    }

    /** A switch-over takes a point that is off for all of the VM's data. So only a checked one is told as such. */
    synchronized SenderStatus status(Sending order) {
        PluggedDisks disks = PluggedDisks.of(order);
        ReplicaPoint point = status.getPoint();
        boolean last = order.getOff()
                && disks.equals(checked)
                && point.getOff()
                && point.getRun() == order.getRun()
                && point.getHome() == order.getHome();
        long age = last || !status.hasPoint() ? 0 : Waits.nowMillis() - cutMillis;
        SenderStatus.Builder told = status.clone();
        if (point.getOff() && !disks.equals(checked)) {
            told.getPointBuilder().clearOff();
        }
        return told.setVmId(order.getVmId())
                .setAgeMillis(age)
                .setProblem(problem.text())
                .build();
    }
}
