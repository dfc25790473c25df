package io.holdfast.core.decision.isolation;

import io.holdfast.core.Event;
import io.holdfast.core.Now;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Message;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * Finds swapped BMC addresses before a power-off hits the wrong server. A BMC tells the UUID of its machine, and so
 * does each agent. Only the UUID of <em>another</em> host convicts a BMC, because many boards tell a number of their
 * own.
 */
public final class BmcIdentity {
    private static final int DIGITS = 32;
    /** The orders in which firmware sends the 16 bytes: by RFC 4122, by SMBIOS 2.6, and by IPMI 2.0 (section 20.8). */
    private static final int[][] BYTE_ORDERS = {
        {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15},
        {3, 2, 1, 0, 5, 4, 7, 6, 8, 9, 10, 11, 12, 13, 14, 15},
        {15, 14, 13, 12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0}
    };

    private BmcIdentity() {}

    /** Raises or ends the alarm. While the alarm stands, the BMC proves nothing and is told nothing. */
    public static void read(StepDraft turn, Event.BmcIdentified read) {
        Host host = turn.hosts().get(read.host());
        if (!turn.leading
                || host == null
                || !read.bmc().equals(host.bmc())
                || read.guid().length() != DIGITS) {
            return;
        }
        List<HostId> owners = owners(turn, read.guid());
        HostFacts own = turn.facts().get(host.id());
        if (owners.contains(host.id())) {
            turn.clear(Message.ALARM_BMC_SWAPPED, host.id().value());
        } else if (owners.size() == 1 && own != null && !own.machine().isEmpty()) {
            SignsOfLife.raise(turn, Message.ALARM_BMC_SWAPPED, host.id(), owners.getFirst());
        }
    }

    /** The hosts whose machine has this GUID. */
    public static List<HostId> owners(StepDraft turn, String guid) {
        if (guid.length() != DIGITS) {
            return List.of();
        }
        List<String> spellings =
                Arrays.stream(BYTE_ORDERS).map(order -> inOrder(guid, order)).toList();
        return turn.facts().values().stream()
                .filter(facts -> spellings.contains(facts.machine().replace("-", "")))
                .map(HostFacts::host)
                .toList();
    }

    /**
     * This GUID is that of this host and of no other. Boards of one make may all tell the same, also in another
     * cluster.
     */
    public static boolean onlyOf(Collection<State> clusters, Now now, HostId host, String guid) {
        return clusters.stream()
                .flatMap(each -> owners(new StepDraft(each, now), guid).stream())
                .toList()
                .equals(List.of(host));
    }

    /** The BMC of this host has spoken of another machine. */
    public static boolean distrusted(State state, Now now, HostId host) {
        return SignsOfLife.distrusted(new StepDraft(state, now), host);
    }

    private static String inOrder(String digits, int[] order) {
        StringBuilder result = new StringBuilder();
        for (int at : order) {
            result.append(digits, 2 * at, 2 * at + 2);
        }
        return result.toString();
    }
}
