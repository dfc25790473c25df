package io.holdfast.cli.imports;

import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Dialogue;
import java.io.IOException;
import java.util.Optional;

/** A yes of the person at the terminal. */
final class Consent {
    private Consent() {}

    static boolean possible(Session session) {
        return person(session).isPresent();
    }

    /** False also where nobody can be asked. */
    static boolean given(Session session, String question) throws IOException {
        Optional<Dialogue> person = person(session);
        return person.isPresent() && person.get().ask(question, "no").matches("(?i)y|yes|是");
    }

    private static Optional<Dialogue> person(Session session) {
        return session.json() || !session.terminal().interactive()
                ? Optional.empty()
                : Dialogue.here(session.terminal());
    }
}
