package io.holdfast.cli.pair;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Environment;
import io.holdfast.cli.client.RootShell;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Sentence;
import java.io.IOException;
import java.util.List;

/**
 * Makes two hosts ready to manage as a pair: the packages that this needs, and on the second one the process that waits
 * to be set up. That one is reached by ssh as root, as for an upgrade.
 */
final class PairPreparation {

    /** Debian starts database and keepalived as soon as they are installed; here the supervisor starts them. */
    private static final String PACKAGES = """
            set -eu
            export DEBIAN_FRONTEND=noninteractive
            missing=$(sed -n '/^.manage\\(r\\|ment\\).$/,/^$/s/^\\([a-z0-9-]*\\) .*/\\1/p' /usr/lib/holdfast/debian-packages.txt | while read -r package; do
              [ "$(dpkg-query --show --showformat='${db:Status-Status}' $package 2>/dev/null)" = installed ] || echo $package
            done)
            [ -n "$missing" ] || exit 0
            apt=apt-get
            ! command -v holdfast-packages >/dev/null || apt="holdfast-packages apt"
            $apt install -qq -y --no-install-recommends $missing </dev/null
            apt-mark auto $missing >/dev/null
            systemctl disable --quiet --now mariadb.service keepalived.service 2>&1
            """;

    private static final String JOIN = """
            set -eu
            said=/run/holdfast-pair
            systemctl stop holdfast-pair.service 2>/dev/null || true
            install -m 600 /dev/null $said
            systemd-run --quiet --collect --unit=holdfast-pair --property=StandardOutput=append:$said --property=StandardError=append:$said \\
              /usr/bin/holdfast-supervisor join @ROLE@ --address @ADDRESS@ </dev/null
            for _ in $(seq 120); do
              if grep -oE '[0-9a-f]{16}-[0-9a-f]{32}' $said; then exit 0; fi
              sleep 0.5
            done
            cat $said
            exit 1
            """;

    private static final String SPARE = """
            set -eu
            said=$(/usr/bin/holdfast-supervisor spare --address @ADDRESS@ </dev/null)
            for _ in $(seq 120); do
              if ss -Hltn | grep -q ':7432 '; then break; fi
              sleep 0.5
            done
            echo "$said" | grep -oE '[0-9a-f]{16}-[0-9a-f]{32}'
            """;

    private PairPreparation() {}

    /**
     * What {@code POST /management/ha} is asked for.
     *
     * @throws IOException a host can't be reached or made ready; the pair was not begun
     */
    static Api.EnableHaRequest request(Session session, Environment environment, PairOffer offer) throws IOException {
        String peer = offer.peer();
        String address = offer.address();
        RootShell there = shell(session, environment, "ha.noSsh", peer, address);
        if (offer.witness()
                && !shell(session, environment, "ha.noSshToWitness", offer.arbiter(), offer.arbiter())
                        .holds("command -v holdfast-supervisor && command -v garbd")) {
            throw new IOException(session.words().of("ha.witnessPackages", offer.arbiter()));
        }
        say(session, "ha.packages", offer.manager());
        RootShell.here(environment).run(PACKAGES);
        say(session, "ha.packages", peer);
        there.run(PACKAGES);
        return new Api.EnableHaRequest()
                .peer(address)
                .code(join(environment, address, ""))
                .arbiter(offer.arbiter())
                .arbiterCode(offer.witness() ? join(environment, offer.arbiter(), "--arbiter") : null);
    }

    /** Gives the code. ssh may print a warning before it. */
    private static String join(Environment environment, String address, String role) throws IOException {
        return RootShell.at(environment, address)
                .run(JOIN.replace("@ADDRESS@", address).replace("@ROLE@", role))
                .replaceFirst("(?s).*\n", "");
    }

    private static RootShell shell(
            Session session, Environment environment, String closedKey, String host, String address)
            throws IOException {
        RootShell there = RootShell.at(environment, address);
        try {
            there.run("true");
            return there;
        } catch (IOException closed) {
            throw new IOException(session.words().of(closedKey, host, address, Sentence.reason(closed)), closed);
        }
    }

    /** Gives a host the same packages, and has it wait as a spare. @return its code */
    static String spare(Session session, Environment environment, String host, String address) throws IOException {
        RootShell there = shell(session, environment, "spare.noSsh", host, address);
        say(session, "ha.packages", host);
        there.run(PACKAGES);
        return there.run(SPARE.replace("@ADDRESS@", address)).strip();
    }

    /** The other machines wait no longer. */
    static void end(Environment environment, PairOffer offer) throws IOException {
        for (String address : offer.witness() ? List.of(offer.address(), offer.arbiter()) : List.of(offer.address())) {
            RootShell.at(environment, address).run("systemctl stop holdfast-pair.service || true");
        }
    }

    private static void say(Session session, String key, String host) {
        if (!session.json()) {
            session.terminal().line("  " + session.words().of(key, host));
        }
    }
}
