package io.holdfast.agent.replication;

import io.holdfast.agent.tracking.ChangeTracking;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.SenderStatus;
import io.holdfast.protocol.agent.Sending;
import io.holdfast.protocol.agent.SiteLink;
import io.holdfast.protocol.agent.VerifyOrder;
import io.holdfast.protocol.agent.VerifyStatus;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Replicates one VM, on a thread of its own. Each round begins with what the replica has. */
final class Sender implements Runnable {
    private static final int USUAL_INTERVAL_MILLIS = 5000;
    private static final int RETRY_MILLIS = 500;
    /** A new leader may leave a VM out for a moment. So its bitmaps stay for so many intervals. */
    private static final int LINGER_INTERVALS = 12;
    /** So long without a turn is worth telling. */
    private static final int BUSY_MILLIS = 30_000;
    /** A verification gets so long after each point, also if the next one is due. */
    private static final int VERIFY_MILLIS = 500;
    /** Then it looks whether the VM is still off. */
    private static final int VERIFY_OFF_MILLIS = 10_000;

    /** A Sending with its link. */
    record Order(Sending sending, SiteLink link, Bandwidth bandwidth) {
        /** Whether a transfer that was begun under this order may go on under the next. */
        boolean goesOnAs(Order next) {
            return essence().equals(next.essence());
        }

        private List<Object> essence() {
            return List.of(
                    sending.toBuilder()
                            .clearDefinition()
                            .clearIntervalMillis()
                            .clearVerify()
                            .build(),
                    link.getCertificate(),
                    link.getPeerCertificate());
        }

        int intervalMillis() {
            return sending.getIntervalMillis() > 0 ? sending.getIntervalMillis() : USUAL_INTERVAL_MILLIS;
        }
    }

    private record Connection(SiteLine line, Order order) {}

    private final VmCommands.Parts parts;
    private final ChangeTracking tracking;
    private final GuestQemu qemu;
    private final RunningSource running;
    private final SenderFigures figures;
    private final Problem problem;
    private final CutPace pace = new CutPace(Waits.nowMillis());
    private final Semaphore wake = new Semaphore(0);
    private volatile Order order;
    private volatile OptionalLong withdrawnMillis = OptionalLong.empty();
    private volatile @Nullable Connection connection;
    private volatile Verification verification = new Verification(VerifyOrder::getDefaultInstance);
    private boolean ended;
    private boolean caughtUp;
    private boolean steady;
    private boolean pointMade;
    private int failures;
    private long turnMillis = Waits.nowMillis();

    Sender(VmCommands.Parts parts, ChangeTracking tracking, Order order, boolean inherited) {
        this.parts = parts;
        this.tracking = tracking;
        this.order = order;
        qemu = new GuestQemu(parts, order.sending().getVmId(), inherited);
        running = new RunningSource(parts, qemu, pace);
        problem = new Problem("the replication of VM " + order.sending().getVmId());
        figures = new SenderFigures(problem);
    }

    /** False: its thread has ended. */
    synchronized boolean follow(Order next) {
        boolean news = withdrawnMillis.isPresent() || !order.sending().equals(next.sending()) || !order.goesOnAs(next);
        order = next;
        withdrawnMillis = OptionalLong.empty();
        if (connection instanceof Connection open && !open.order().goesOnAs(next)) {
            open.line().cut();
        }
        wake.release(news ? 1 : 0);
        return !ended;
    }

    synchronized void withdraw() {
        if (withdrawnMillis.isEmpty()) {
            withdrawnMillis = OptionalLong.of(Waits.nowMillis());
        }
        if (connection instanceof Connection open) {
            open.line().cut();
        }
    }

    /** Before other work on the VM's disks. A catch-up goes on afterwards. */
    void giveWay() {
        try {
            qemu.giveWay();
        } catch (IOException e) {
            problem.is(e);
        }
    }

    SenderStatus status() {
        // In this order, the point is no older than the end of the verification.
        VerifyStatus verified = verification.status();
        return figures.status(order.sending()).toBuilder()
                .setVerification(verified)
                .build();
    }

    @Override
    public void run() {
        try {
            while (withdrawnMillis.isEmpty() || !retire()) {
                long begun = Waits.nowMillis();
                long pause = withdrawnMillis.isEmpty() ? round(order) : order.intervalMillis();
                if (verify(begun + pause)) {
                    rest(begun + pause);
                }
                wake.drainPermits();
            }
        } catch (InterruptedIOException e) {
            problem.is(e);
        }
    }

    /** Spends the pause after a point on the verification, if one is ordered. False: the next round is due. */
    private boolean verify(long untilMillis) throws InterruptedIOException {
        if (order.sending().hasVerify() && !verification.ordered()) {
            verification = new Verification(() -> order.sending().getVerify());
        }
        while (pointMade && withdrawnMillis.isEmpty()) {
            long due = verification.dueMillis();
            if (due > Math.max(untilMillis, Waits.nowMillis())) {
                break;
            }
            long look = steady ? pace.lookMillis() : Waits.nowMillis() + VERIFY_OFF_MILLIS;
            long end = Math.max(Waits.nowMillis() + VERIFY_MILLIS, Math.min(untilMillis, look));
            if (Waits.acquire(wake, Math.min(due, end) - Waits.nowMillis())) {
                return false;
            }
            if (due <= end) {
                compare(order, end);
            }
            if (verification.needsPoint() || Waits.nowMillis() >= untilMillis || (steady && cutIsDue())) {
                return false;
            }
        }
        return true;
    }

    /** Its failure is no problem of the points. */
    private void compare(Order now, long untilMillis) {
        try (Round round = new Round(line(now), now.sending(), now.bandwidth(), figures)) {
            boolean wentOn = round.replica().getVerifies()
                    && round.replica().getWhole()
                    && (now.sending().getOff()
                            ? new RestingSource(parts, tracking, round).verify(verification, untilMillis)
                            : running.verify(round, verification, untilMillis));
            if (!wentOn) {
                verification.postpone("");
            }
        } catch (IOException | RuntimeException e) {
            hangUp();
            verification.postpone(e instanceof ClosedChannelException ? "" : Problem.of(e));
        }
    }

    /** A large backlog ends the rest early, unless the last round has made no point of a running VM. */
    private void rest(long untilMillis) throws InterruptedIOException {
        while (steady && withdrawnMillis.isEmpty() && pace.lookMillis() < untilMillis) {
            if (Waits.acquire(wake, pace.lookMillis() - Waits.nowMillis()) || cutIsDue()) {
                return;
            }
        }
        Waits.acquire(wake, untilMillis - Waits.nowMillis());
    }

    private boolean cutIsDue() {
        try {
            OptionalLong backlog =
                    running.backlogBytes(order.sending(), status().getPoint().getId());
            return pace.due(backlog.orElse(0), Waits.nowMillis());
        } catch (IOException | RuntimeException e) {
            // The round will tell what is wrong.
            return true;
        }
    }

    private boolean retire() {
        hangUp();
        long now = Waits.nowMillis();
        try {
            if (now - withdrawnMillis.orElse(now) < (long) LINGER_INTERVALS * order.intervalMillis()
                    || !running.forget(order.sending().getVmId())) {
                return false;
            }
        } catch (IOException | RuntimeException e) {
            problem.is(e);
            return false;
        }
        synchronized (this) {
            ended = withdrawnMillis.isPresent();
            return ended;
        }
    }

    /** Gives the time from its beginning until the next one. */
    private long round(Order now) {
        RunningSource.Result result = RunningSource.Result.POINT;
        pointMade = false;
        boolean endsVerification = verification.ending();
        if (!now.goesOnAs(order)) {
            return 0;
        }
        try (Round round = new Round(line(now), now.sending(), now.bandwidth(), figures)) {
            if (endsVerification) {
                round.resendFirmware();
            }
            if (now.sending().getOff()) {
                new RestingSource(parts, tracking, round).send();
            } else {
                result = running.send(round, caughtUp);
            }
        } catch (IOException | RuntimeException e) {
            return failed(now, e);
        }
        failures = 0;
        pointMade = result == RunningSource.Result.POINT;
        if (pointMade) {
            verification.pointMade(endsVerification);
        }
        steady = pointMade && !now.sending().getOff();
        caughtUp = result == RunningSource.Result.CAUGHT_UP;
        if (result != RunningSource.Result.NO_TURN) {
            turnMillis = Waits.nowMillis();
        } else if (Waits.nowMillis() - turnMillis > BUSY_MILLIS) {
            problem.is(new IOException("the VM starts, moves or shuts down, or other work has its disks"));
        }
        return result == RunningSource.Result.POINT ? now.intervalMillis() : RETRY_MILLIS;
    }

    private long failed(Order now, Exception failure) {
        hangUp();
        caughtUp = false;
        steady = false;
        // A catch-up that has given way, or whose order has changed, is no trouble.
        if (failure instanceof ClosedChannelException || !now.goesOnAs(order) || withdrawnMillis.isPresent()) {
            return RETRY_MILLIS;
        }
        problem.is(failure);
        figures.stage(SenderStatus.Stage.WAITING, 0);
        try {
            running.backlogBytes(now.sending(), status().getPoint().getId()).ifPresent(figures::backlog);
        } catch (IOException | RuntimeException e) {
            failure.addSuppressed(e);
        }
        return Math.min((long) ++failures * RETRY_MILLIS, Math.max(RETRY_MILLIS, now.intervalMillis()));
    }

    private SiteLine line(Order now) throws IOException {
        if (connection instanceof Connection open && open.order().goesOnAs(now)) {
            return open.line();
        }
        hangUp();
        if (now.sending().getReceiver().isEmpty() || now.link().getKey().isEmpty()) {
            throw new IOException("no host of the peer site is known to receive it");
        }
        SiteLine line = SiteLine.unconnected();
        connection = new Connection(line, now);
        line.dial(now.sending().getReceiver(), now.link());
        if (!now.goesOnAs(order) || withdrawnMillis.isPresent()) {
            throw new ClosedChannelException();
        }
        return line;
    }

    private void hangUp() {
        if (connection instanceof Connection open) {
            connection = null;
            open.line().close();
        }
    }
}
