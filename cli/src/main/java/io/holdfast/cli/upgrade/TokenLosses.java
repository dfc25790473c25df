package io.holdfast.cli.upgrade;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.command.Session;
import java.util.ArrayList;
import java.util.List;

/**
 * The tokens that hold more than their makers, which an upgrade from 0.4.0 takes away. That manager can't tell, so the
 * roles are compared here, as it writes them.
 */
record TokenLosses(Session session) {
    /** Each of these may do all that those before it may. */
    private static final List<String> RANKS = List.of("viewer", "fencer", "operator", "administrator");

    List<String> lines() {
        try {
            List<Api.Token> tokens = session.api().read("/tokens", Api.ListTokensAnswer::new).items().stream()
                    .filter(token -> !token.json().has("heldRoles"))
                    .filter(token -> !token.ended() && !token.by().equals("root"))
                    .toList();
            return tokens.isEmpty() ? List.of() : lines(tokens);
        } catch (ApiException refused) {
            return switch (refused.exitCode()) {
                case ExitCode.NOT_FOUND -> List.of();
                case ExitCode.REFUSED -> List.of(session.words().of("upgrade.tokensUnread"));
                default -> throw refused;
            };
        }
    }

    private List<String> lines(List<Api.Token> tokens) {
        List<Api.Account> accounts =
                session.api().read("/accounts", Api.ListAccountsAnswer::new).items();
        List<String> result = new ArrayList<>();
        for (Api.Token token : tokens) {
            List<String> ofMaker = accounts.stream()
                    .filter(account -> account.enabled() && account.name().equals(token.by()))
                    .flatMap(account -> account.roles().stream())
                    .toList();
            List<String> lost = token.roles().stream()
                    .filter(role -> ofMaker.stream().noneMatch(held -> covers(held, role)))
                    .toList();
            if (!lost.isEmpty()) {
                String key = ofMaker.isEmpty() ? "upgrade.tokenStops" : "upgrade.tokenLoses";
                result.add(session.words().of(key, token.name(), token.by(), String.join(", ", lost)));
            }
        }
        return result;
    }

    /** Both are written ROLE, ROLE@CLUSTER, ROLE@CLUSTER/TAG or ROLE@CLUSTER:/FOLDER. */
    private static boolean covers(String held, String asked) {
        String role = asked.split("@", 2)[0];
        String heldRole = held.split("@", 2)[0];
        String scope = asked.substring(role.length());
        String heldScope = held.substring(heldRole.length());
        int rank = RANKS.indexOf(role);
        boolean strongEnough = heldRole.equals(role) || rank == 0 || (rank > 0 && RANKS.indexOf(heldRole) > rank);
        return strongEnough
                && (heldScope.isEmpty() || heldScope.equals(scope) || heldScope.equals(scope.split(":?/", 2)[0]));
    }
}
