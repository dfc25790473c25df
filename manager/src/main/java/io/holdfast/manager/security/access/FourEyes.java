package io.holdfast.manager.security.access;

import io.holdfast.core.Alarm;
import io.holdfast.core.text.Message;
import io.holdfast.manager.frame.store.DeposedException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Where the setting {@code four-eyes} is on, what destroys data or weakens a proof is done only when two people have
 * asked for the same. The first one's request raises an alarm, which the second one approves or repeats. Root is no
 * person, for an administrator with root's password would be both. In an emergency root can break the glass, and
 * everybody is told.
 */
public final class FourEyes {
    /** For so long the first request waits for the second. */
    public static final Duration PATIENCE = Duration.ofHours(1);

    /** For so long an alarm says that root has acted alone. */
    private static final Duration BROKEN_SHOWN = Duration.ofDays(1);

    /** What becomes of a request. */
    public sealed interface Verdict {
        /** @param first the yes of the first person, which is used up; null: root acts alone */
        record Go(@Nullable Reminder first) implements Verdict {}

        /** It is done when a second person asks for it. */
        record Waits() implements Verdict {}

        /** Root, or a token of root's, has asked. That does not count. */
        record NoPerson() implements Verdict {}
    }

    private final Accounts accounts;
    private final SignIn signIn;
    private final LongSupplier wallMillis;
    private final BiConsumer<Alarm, Boolean> changed;

    /**
     * @param wallMillis wall clock
     * @param changed is told of each alarm that has come (true) or gone
     */
    public FourEyes(Accounts accounts, SignIn signIn, LongSupplier wallMillis, BiConsumer<Alarm, Boolean> changed) {
        this.accounts = accounts;
        this.signIn = signIn;
        this.wallMillis = wallMillis;
        this.changed = changed;
    }

    /**
     * Whether it may be done now. Each yes counts once.
     *
     * @param subject equal only for two requests that ask for the same
     * @param deed what it does, as an argument of a sentence
     * @param sealedRequest is kept for the second person
     * @param emergency why root has to act alone; empty: no reason is given
     */
    public synchronized Verdict agree(
            Caller caller, String subject, String deed, String sealedRequest, String emergency)
            throws DeposedException {
        String person = signIn.owner(caller);
        long now = wallMillis.getAsLong();
        if (caller.equals(Caller.ROOT) && !emergency.isEmpty()) {
            Alarm broken = new Alarm(Message.ALARM_GLASS_BROKEN, subject, List.of(deed, emergency), now);
            accounts.remind(new Reminder(broken, person, now + BROKEN_SHOWN.toMillis()));
            changed.accept(broken, true);
            return new Verdict.Go(null);
        }
        if (person.equals(Caller.ROOT.name())) {
            return new Verdict.NoPerson();
        }
        Alarm alarm = new Alarm(Message.ALARM_SECOND_PERSON, subject, List.of(person, deed), now);
        Reminder first = accounts.reminder(alarm).filter(this::counts).orElse(null);
        if (first != null && !first.by().equals(person)) {
            accounts.settle(first);
            changed.accept(first.alarm(), false);
            return new Verdict.Go(first);
        }
        accounts.remind(new Reminder(alarm, person, now + PATIENCE.toMillis(), sealedRequest));
        changed.accept(alarm, true);
        return new Verdict.Waits();
    }

    /** The yes of a person who has been switched off or removed since counts no more. */
    private boolean counts(Reminder first) {
        return accounts.find(first.by()).filter(Account::enabled).isPresent();
    }

    /** The person whom a caller counts as: a token counts as its maker. */
    public String person(Caller caller) {
        return signIn.owner(caller);
    }

    /** Returns the requests that wait and can be approved. An allowed one can only be repeated. */
    public List<Reminder> waiting() {
        return accounts.reminders().stream()
                .filter(reminder -> !reminder.sealedRequest().isEmpty() && counts(reminder))
                .toList();
    }

    /** Ends the wait of exactly this request. False: somebody else has ended or changed it. */
    public synchronized boolean take(Reminder first) throws DeposedException {
        if (accounts.reminder(first.alarm()).filter(first::equals).isEmpty()) {
            return false;
        }
        accounts.settle(first);
        changed.accept(first.alarm(), false);
        return true;
    }

    /**
     * Puts the second person's yes in the place of the first one's, who can then repeat the request. False: as
     * {@link #take}.
     */
    public synchronized boolean allow(Reminder first, String second) throws DeposedException {
        if (accounts.reminder(first.alarm()).filter(first::equals).isEmpty()) {
            return false;
        }
        accounts.remind(new Reminder(first.alarm(), second, wallMillis.getAsLong() + PATIENCE.toMillis()));
        return true;
    }

    /** What the two agreed to was refused. So the first one's yes counts again, for the rest of its hour. */
    public synchronized void giveBack(Reminder first) throws DeposedException {
        accounts.remind(first);
        changed.accept(first.alarm(), true);
    }
}
