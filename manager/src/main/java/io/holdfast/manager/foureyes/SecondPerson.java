package io.holdfast.manager.foureyes;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.access.Caller;
import io.holdfast.manager.access.ClusterSecret;
import io.holdfast.manager.access.FourEyes;
import io.holdfast.manager.access.Permissions;
import io.holdfast.manager.access.Reminder;
import io.holdfast.manager.http.Doorkeeper;
import io.holdfast.manager.http.RecordWrites;
import io.holdfast.manager.http.Route;
import io.holdfast.manager.http.Writes;
import io.holdfast.manager.problem.AccessProblem;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.store.AuditedRequest;
import io.holdfast.manager.store.DeposedException;
import io.holdfast.manager.store.StorageException;
import io.javalin.http.Context;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands before every route for which {@link Permissions} asks for two people, until the second one asks for the same.
 */
public final class SecondPerson {
    private static final Logger LOG = LoggerFactory.getLogger(SecondPerson.class);
    private static final int FIRST_FAILURE = 500;

    private final FourEyes eyes;
    private final Stakes stakes;
    private final Writes writes;
    private final ClusterSecret secret;

    public SecondPerson(FourEyes eyes, Stakes stakes, Writes writes, ClusterSecret secret) {
        this.eyes = eyes;
        this.stakes = stakes;
        this.writes = writes;
        this.secret = secret;
    }

    /** The route, done only when enough people have asked. */
    public Route guard(Route route) {
        String operation = route.method() + " " + route.path();
        if (Permissions.eyes(operation) == Permissions.Eyes.ONE) {
            return route;
        }
        return new Route(route.method(), route.path(), context -> answer(context, operation, route), route.reach());
    }

    private void answer(Context context, String operation, Route route) throws Exception {
        if (writes.replayed(context)) {
            return;
        }
        Stakes.Stake stake = stakes.of(operation, context);
        Reminder first = stake == null ? null : agree(context, operation, stake);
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

    /** The yes that is used up; null: root acts alone. @throws ProblemException it may not be done yet */
    private @Nullable Reminder agree(Context context, String operation, Stakes.Stake stake) {
        Caller caller = Doorkeeper.caller(context).orElseThrow();
        // Keyed, because a body can hold a password, and everybody sees an alarm's subject.
        String subject =
                secret.fingerprint(operation + "\n" + stakes.things(context) + "\n" + canonical(stake.asked()));
        String typed = stake.command();
        AtomicReference<@Nullable Reminder> first = new AtomicReference<>();
        RecordWrites.changing(() -> {
            switch (AuditedRequest.aside(() -> eyes.agree(caller, subject, typed, Doorkeeper.emergency(context)))) {
                case FourEyes.Verdict.Waits _ -> throw ProblemException.of(AccessProblem.SECOND_PERSON, typed);
                case FourEyes.Verdict.NoPerson _ -> throw ProblemException.of(AccessProblem.ROOT_ALONE, typed);
                case FourEyes.Verdict.Go go -> first.set(go.first());
            }
        });
        return first.get();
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
