package io.holdfast.agent.fence;

import io.holdfast.agent.lease.DatastoreLease;
import io.holdfast.agent.state.EpochMemory;
import io.holdfast.agent.state.LeaseMemory;
import io.holdfast.agent.state.WelcomeMemory;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.agent.vm.Waking;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.WakeVm;
import io.holdfast.protocol.lease.MailboxCommand;
import io.holdfast.protocol.lease.MailboxRecord;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the command in this host's mailbox (safety argument, section 4). Only signed commands of the highest
 * epoch count. A command that has been carried out is written down, and then acknowledged in the slot. After a crash
 * before it was written down, it is carried out again.
 */
public final class Mailbox {
    private static final Logger LOG = LoggerFactory.getLogger(Mailbox.class);

    private final EpochMemory epochs;
    private final WelcomeMemory welcomes;
    private final Function<String, LeaseMemory> memories;
    private final VmCommands vms;
    private final Waking waking;
    private final Executor executor;
    private final Runnable changed;

    /** {@code memories} goes by datastore; {@code changed} is run after a command has been carried out. */
    public Mailbox(
            EpochMemory epochs,
            WelcomeMemory welcomes,
            Function<String, LeaseMemory> memories,
            VmCommands vms,
            Waking waking,
            Executor executor,
            Runnable changed) {
        this.epochs = epochs;
        this.welcomes = welcomes;
        this.memories = memories;
        this.vms = vms;
        this.waking = waking;
        this.executor = executor;
        this.changed = changed;
    }

    /** Returns at once. */
    public void received(DatastoreLease lease, MailboxRecord letter) {
        executor.execute(() -> obey(lease, letter));
    }

    private void obey(DatastoreLease lease, MailboxRecord letter) {
        String datastore = lease.identity().datastoreId();
        LeaseMemory memory = memories.apply(datastore);
        try {
            LeaseMemory.Obeyed now = new LeaseMemory.Obeyed(letter.epoch(), letter.commandId());
            LeaseMemory.Obeyed last = memory.obeyed();
            // A former agent may have died before the keeper heard of it.
            lease.acknowledgeMailbox(last.commandId());
            if (now.equals(last) || letter.epoch() < Math.max(last.epoch(), epochs.highest())) {
                return;
            }
            // Before the epoch is taken: a forged high one would shut the real manager out for good.
            byte[] key = welcomes.last().getMailboxKey().toByteArray();
            if (key.length > 0 && !letter.signedBy(key, lease.identity().hostId())) {
                LOG.error("{}: a mailbox command that no manager has signed is ignored", datastore);
                lease.mailForged();
                return;
            }
            if (!epochs.accept(letter.epoch())) {
                LOG.warn("{}: a mailbox command of the old epoch {} is ignored", datastore, letter.epoch());
                return;
            }
            LOG.info("{}: mailbox command {}: {}", datastore, letter.commandId(), letter.command());
            if (carriedOut(letter)) {
                memory.obeys(now);
                lease.acknowledgeMailbox(letter.commandId());
                changed.run();
            }
        } catch (IOException e) {
            LOG.error("{}: mailbox command {} can't be obeyed: {}", datastore, letter.commandId(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean carriedOut(MailboxRecord letter) throws InterruptedException, IOException {
        return switch (letter.command()) {
            case MailboxCommand.Report report -> true;
            case MailboxCommand.WakeVms wake -> woken(letter, wake);
            case MailboxCommand.FenceSelf fence -> vms.killAll("fenced through the mailbox");
            case MailboxCommand.StopVm stop -> vms.killAndAwait(stop.vmId(), stop.run(), "stopped through the mailbox");
        };
    }

    /** One run that can't go on holds no other up. The manager writes again while the slot shows it parked. */
    private boolean woken(MailboxRecord letter, MailboxCommand.WakeVms wake) {
        boolean all = true;
        for (WakeVm run : wake.runs()) {
            CommandResult result = waking.wake("mail-" + letter.commandId(), letter.epoch(), run);
            if (result.getOutcome() != Outcome.DONE) {
                LOG.warn("mailbox command {}: {}", letter.commandId(), result.getMessage());
                all = false;
            }
        }
        return all;
    }
}
