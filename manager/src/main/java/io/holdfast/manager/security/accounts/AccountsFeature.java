package io.holdfast.manager.security.accounts;

import io.holdfast.core.Alarm;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.http.GrantWords;
import io.holdfast.manager.frame.leadership.SupervisorWatch;
import io.holdfast.manager.security.access.AuditTrail;
import io.holdfast.manager.security.access.People;
import io.holdfast.manager.security.access.WebCertificate;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Accounts, the ways to sign in, the audit trail and the web certificate. */
public final class AccountsFeature {
    private AccountsFeature() {}

    public static void add(
            Frame frame,
            People people,
            AuditTrail audit,
            @Nullable WebCertificate certificate,
            Supplier<SupervisorWatch.Sight> supervisor,
            Supplier<List<String>> advertised) {
        GrantWords words = new GrantWords(frame.clusters(), frame.folders(), frame.ledger());
        Consumer<Alarm> raise = alarm -> frame.alarms().tell(alarm, true);
        LastWayIn lastWayIn = new LastWayIn(people.accounts(), people.signIn());
        people.forwarder().start(frame.workers(), frame.alarms()::tell);
        frame.alarms().add(people.accounts()::alarms);
        frame.alarms().add(people.forwarder()::alarms);
        frame.alarms().add(people.openId()::alarms);
        TokenWatch.start(frame, people);
        frame.serve(new CertificateRoutes(certificate).routes());
        frame.serve(new AuditRoutes(audit, people.forwarder(), words.auditNames()).routes());
        frame.serve(new SessionRoutes(words, people, frame::wallMillis).routes());
        frame.serve(new IdleLimitRoutes(people.signIn().idle()).routes());
        frame.serve(new PasskeyRoutes(people).routes());
        frame.serve(new SecondFactorRoutes(people).routes());
        frame.serve(new OpenIdRoutes(words, people.openId(), lastWayIn, raise).routes());
        frame.serve(new AccountRoutes(
                        words,
                        people.accounts(),
                        people.signIn(),
                        frame::wallMillis,
                        raise,
                        () -> ConsoleHost.of(supervisor.get(), advertised.get()))
                .routes());
        frame.serve(new DirectoryRoutes(words, people.directory(), lastWayIn, raise).routes());
    }
}
