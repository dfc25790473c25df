package io.holdfast.manager.security.foureyes;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.http.Doorkeeper;
import io.holdfast.manager.frame.http.RecordWrites;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.StoredRequest;
import io.holdfast.manager.frame.problem.AccessProblem;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.store.AuditedRequest;
import io.holdfast.manager.frame.store.DeposedException;
import io.holdfast.manager.frame.store.StorageException;
import io.holdfast.manager.protection.backups.BackupRoutes;
import io.holdfast.manager.security.access.AuditTrail;
import io.holdfast.manager.security.access.Caller;
import io.holdfast.manager.security.access.ClusterSecret;
import io.holdfast.manager.security.access.FourEyes;
import io.holdfast.manager.security.access.Permissions;
import io.holdfast.manager.security.access.Reminder;
import io.holdfast.manager.security.audit.AuditObjects;
import io.holdfast.manager.security.audit.AuditSentences;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stands before every route for which {@link Permissions} asks for two people, until a second one agrees. */
final class SecondPerson {
    private static final Logger LOG = LoggerFactory.getLogger(SecondPerson.class);
    private static final int FIRST_FAILURE = 500;
    private static final int ID_BYTES = 6;

    private final Frame frame;
    private final FourEyes eyes;
    private final Stakes stakes;
    private final BackupRoutes backups;
    private final ClusterSecret secret;

    SecondPerson(Frame frame, FourEyes eyes, Stakes stakes, BackupRoutes backups, ClusterSecret secret) {
        this.frame = frame;
        this.eyes = eyes;
        this.stakes = stakes;
        this.backups = backups;
        this.secret = secret;
    }

    /** The route, done only when enough people have asked. */
    Route guard(Route route) {
        String operation = route.method() + " " + route.path();
        if (Permissions.eyes(operation) == Permissions.Eyes.ONE) {
            return route;
        }
        return route.withHandler(context -> {
            if (!frame.writes().replayed(context)) {
                Stakes.Stake stake = stakes.of(operation, context);
                carryOut(context, route, stake == null ? null : agree(context, operation, stake));
            }
        });
    }

    /** The route, done only if the request still means what the first person has asked for. */
    Route approving(Route route, Reminder first, HeldRequest held) {
        String operation = held.request().operation();
        return route.withHandler(context -> {
            Stakes.Stake stake = stakes.of(operation, context);
            if (stake == null
                    || !subject(context, operation, stake).equals(first.alarm().subject())) {
                throw ProblemException.of(
                        held.needsRecoveryKey() ? AccessProblem.APPROVAL_OTHER_KEY : AccessProblem.APPROVAL_OUTDATED,
                        first.by());
            }
            RecordWrites.changing(() -> {
                if (!AuditedRequest.aside(() -> eyes.take(first))) {
                    throw ProblemException.of(AccessProblem.APPROVAL_UNKNOWN, held.id());
                }
            });
            carryOut(context, route, first);
        });
    }

    /** @param first the yes that is used up; null: one person is enough, or root acts alone */
    private void carryOut(Context context, Route route, @Nullable Reminder first) throws Exception {
        if (first != null) {
            frame.doorkeeper().approves(context, route.method() + " " + route.path(), first.by());
        }
        try {
            route.handler().handle(context);
        } catch (ProblemException refused) {
            // After a failure it may have been done.
            if (first != null && refused.status() < FIRST_FAILURE) {
                giveBack(first);
            }
            throw refused;
        }
    }

    /** Keyed, because a body can hold a password, and everybody sees an alarm's subject. */
    private String subject(Context context, String operation, Stakes.Stake stake) {
        return secret.fingerprint(operation + "\n" + stakes.things(context) + "\n" + canonical(stake.asked()));
    }

    /** The yes that is used up; null: root acts alone. @throws ProblemException it may not be done yet */
    private @Nullable Reminder agree(Context context, String operation, Stakes.Stake stake) {
        Caller caller = Doorkeeper.caller(context).orElseThrow();
        String subject = subject(context, operation, stake);
        HeldRequest held = hold(context, operation, stake, subject);
        String summary = held.summary();
        String sealed = held.seal(frame.box());
        String emergency = Doorkeeper.emergency(context);
        String then = (operation.startsWith("GET ") ? ApprovalText.DOWNLOAD_AGAIN : ApprovalText.CARRIED_OUT)
                .of()
                .asArgument();
        AtomicReference<@Nullable Reminder> first = new AtomicReference<>();
        RecordWrites.changing(() -> {
            switch (AuditedRequest.aside(() -> eyes.agree(caller, subject, summary, sealed, emergency))) {
                case FourEyes.Verdict.Waits _ ->
                    throw ProblemException.of(AccessProblem.SECOND_PERSON, summary, held.id(), then);
                case FourEyes.Verdict.NoPerson _ -> throw ProblemException.of(AccessProblem.ROOT_ALONE, summary);
                case FourEyes.Verdict.Go go -> first.set(go.first());
            }
        });
        return first.get();
    }

    private HeldRequest hold(Context context, String operation, Stakes.Stake stake, String subject) {
        StoredRequest request = StoredRequest.of(operation, context);
        Api.AuditEntry.Details details = new Api.AuditEntry.Details()
                .operation(operation)
                .path(request.path())
                .options(Doorkeeper.options(context))
                .objects(objects(context, operation));
        byte[] fingerprint = Base64.getUrlDecoder().decode(secret.fingerprint(subject + request));
        return new HeldRequest(
                HexFormat.of().formatHex(fingerprint, 0, ID_BYTES),
                operation.equals(HeldRequest.RECOVERY_KEY) ? request.withBody("") : request,
                AuditSentences.deed(details, AuditObjects.of(details)),
                AuditSentences.settings(AuditTrail.withoutSecrets(stake.shown()), stake.former()));
    }

    private List<Api.AuditObject> objects(Context context, String operation) {
        List<Api.AuditObject> objects = new ArrayList<>(frame.doorkeeper().objects(operation, context));
        if (context.pathParamMap().get("backup") instanceof String id) {
            objects.add(AuditObjects.known("backup", "backup", id, id, backups.title(context)));
        }
        return objects;
    }

    private void giveBack(Reminder first) {
        try {
            boolean _ = AuditedRequest.aside(() -> {
                eyes.giveBack(first);
                return true;
            });
        } catch (DeposedException | StorageException lost) {
            LOG.info("{} has to ask again: {}", first.by(), lost.getMessage());
        }
    }

    /** The same text for bodies that differ only in blanks and in the order of their fields. */
    private static String canonical(JsonNode node) {
        if (node.isArray()) {
            return node.valueStream().map(SecondPerson::canonical).collect(Collectors.joining(",", "[", "]"));
        }
        if (!node.isObject()) {
            return node.toString();
        }
        return node.propertyStream()
                .sorted(Map.Entry.comparingByKey())
                .map(field -> field.getKey().length() + ":" + field.getKey() + canonical(field.getValue()))
                .collect(Collectors.joining(",", "{", "}"));
    }
}
