package io.holdfast.agent.vm.live;

import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.protocol.agent.GuestFacts;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the guest agent says of its guest. A guest may say anything: it is shown to people, and only its own probe goes
 * by it.
 */
final class GuestAnswers {
    static final String HOST_NAME = "{\"execute\":\"guest-get-host-name\"}";
    static final String INTERFACES = "{\"execute\":\"guest-network-get-interfaces\"}";
    static final String SYSTEM = "{\"execute\":\"guest-get-osinfo\"}";

    private static final Pattern SYSTEM_NAME =
            Pattern.compile("\"pretty-name\"\\s*:\\s*\"([\\p{L}\\p{N} ()/.,_+-]{1,100})");
    private static final Pattern NAME = Pattern.compile("\"host-name\"\\s*:\\s*\"([A-Za-z0-9._-]{1,253})\"");
    private static final Pattern ADDRESS = Pattern.compile("\"ip-address\"\\s*:\\s*\"([0-9A-Fa-f.:]{2,45})\"");
    private static final int MOST_ADDRESSES = 32;
    private static final int SECONDS = 2;

    private GuestAnswers() {}

    /** Empty: no guest agent answers. */
    static Optional<GuestFacts> ask(Hypervisor hypervisor, String uuid) throws Hypervisor.Failure {
        String name = hypervisor.askGuest(uuid, HOST_NAME, SECONDS);
        if (name.isEmpty()) {
            return Optional.empty();
        }
        GuestFacts facts = facts(name, hypervisor.askGuest(uuid, INTERFACES, SECONDS));
        Matcher system = SYSTEM_NAME.matcher(hypervisor.askGuest(uuid, SYSTEM, SECONDS));
        return Optional.of(facts.toBuilder()
                .setSystem(system.find() ? system.group(1).strip() : "")
                .build());
    }

    static GuestFacts facts(String name, String interfaces) {
        List<String> addresses = ADDRESS.matcher(interfaces)
                .results()
                .map(found -> found.group(1))
                .filter(address -> !address.startsWith("127.")
                        && !address.equals("::1")
                        && !address.toLowerCase(java.util.Locale.ROOT).startsWith("fe80:"))
                .distinct()
                .limit(MOST_ADDRESSES)
                .toList();
        return GuestFacts.newBuilder()
                .setHostName(NAME.matcher(name)
                        .results()
                        .map((MatchResult found) -> found.group(1))
                        .findFirst()
                        .orElse(""))
                .addAllAddresses(addresses)
                .build();
    }
}
