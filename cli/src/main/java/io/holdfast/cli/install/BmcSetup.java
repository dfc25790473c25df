package io.holdfast.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Dialogue;
import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.setup.BmcOnBoard;
import io.holdfast.cli.setup.Changes;
import io.holdfast.cli.setup.Server;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;

/** The BMC's part of a set-up. A BMC that was only found never makes it fail: the host then does without. */
record BmcSetup(Session session, Server server, Changes changes) {
    private static final int IPMI_PORT = 623;

    /**
     * Makes a user on the server's own BMC, and adds the host.
     *
     * @param dialogue empty: nobody is asked
     * @return the enrolment
     */
    JsonNode admit(Api.NewHost host, BmcOnBoard bmc, Admission admission, Optional<Dialogue> dialogue)
            throws IOException {
        String password;
        try {
            password = bmc.makeUser(server, changes);
        } catch (IOException refused) {
            return without(host, bmc, admission, Sentence.reason(refused).in(session.words()));
        }
        if (dialogue.isPresent() && bmc.lanIsOff(server)) {
            offerLan(bmc, dialogue.get());
        }
        Api.NewBmc login = new Api.NewBmc()
                .address(bmc.address())
                .username(BmcOnBoard.USER)
                .password(password);
        try {
            return admission.admit(host.bmc(login).json());
        } catch (ApiException refused) {
            requireLoginRefused(refused);
        }
        try {
            // Redfish may not know this user. IPMI is taken even while it is switched off.
            return admission.admit(host.bmc(login.port(IPMI_PORT)).json());
        } catch (ApiException refused) {
            requireLoginRefused(refused);
            return without(host, bmc, admission, refused.problem().title());
        }
    }

    private static void requireLoginRefused(ApiException refused) {
        if (!refused.problem().field().equals("bmc.password")) {
            throw refused;
        }
    }

    /** Some sites forbid it, so only a person switches it on. */
    private void offerLan(BmcOnBoard bmc, Dialogue dialogue) throws IOException {
        String answer = dialogue.ask(word("setup.bmc.lanOn"), word("no")).toLowerCase(Locale.ROOT);
        if (answer.startsWith("y") || answer.equals(word("yes"))) {
            try {
                changes.make(bmc.lanOn());
            } catch (IOException refused) {
                say(word("setup.bmc.lanStays", String.valueOf(refused.getMessage())));
            }
        }
    }

    private JsonNode without(Api.NewHost host, BmcOnBoard bmc, Admission admission, String why) {
        ((ObjectNode) host.json()).remove("bmc");
        JsonNode enrolment = admission.admit(host.json());
        say(word("setup.bmc.without", why));
        say("  HOLDFAST_BMC_PASSWORD=PASSWORD holdfast host set " + host.name() + " --bmc-address " + bmc.address()
                + " --bmc-username USER");
        return enrolment;
    }

    /** @param power as the manager has just read it; missing where an older manager lets servers in */
    void tell(JsonNode power, Optional<BmcOnBoard> own) {
        String state = power.path("state").asText("unknown");
        if (state.equals("on")) {
            say(word("setup.bmc.read"));
        } else if (state.equals("off")) {
            say(word("setup.bmc.saysOff"));
        } else if (!state.equals("none") && !state.equals("unknown")) {
            say(word("setup.bmc.unread", power.path("reason").asText(state)));
            own.filter(bmc -> bmc.lanIsOff(server))
                    .ifPresent(bmc -> say(word("setup.bmc.lanOff", bmc.lanOn().script())));
        }
    }

    private void say(String line) {
        session.terminal().line("  " + line);
    }

    private String word(String key, Object... arguments) {
        return session.words().of(key, arguments);
    }
}
