package io.holdfast.core.datastores;

import io.holdfast.core.Alarm;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.placement.Placement;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which hosts renew on which copy of a datastore. The alarm keeps it as its last argument, so a new leader knows it of
 * a dead host too.
 *
 * @param original the side that has been in use since before the copy was made; {@link #UNKNOWN}: nobody can tell
 */
record Sides(SortedMap<HostId, Member> members, int original) {
    static final int UNKNOWN = -1;
    static final Sides NONE = new Sides(new TreeMap<>(), UNKNOWN);

    /** @param generation the host's runs of this generation have their disks on that side; 0: of none it is known */
    record Member(int side, long generation) {}

    static Sides of(@Nullable Alarm alarm) {
        String[] words =
                alarm == null ? new String[0] : alarm.arguments().getLast().split(" ", -1);
        if (words.length < 2) {
            return NONE;
        }
        SortedMap<HostId, Member> members = new TreeMap<>();
        for (int at = 1; at + 2 < words.length; at += 3) {
            members.put(
                    new HostId(words[at]), new Member(Integer.parseInt(words[at + 1]), Long.parseLong(words[at + 2])));
        }
        return new Sides(members, Integer.parseInt(words[0]));
    }

    String asArgument() {
        StringBuilder text = new StringBuilder().append(original);
        members.forEach(
                (host, member) -> text.append(" " + host.value() + " " + member.side() + " " + member.generation()));
        return text.toString();
    }

    boolean split() {
        return !members.isEmpty();
    }

    int of(HostId host) {
        return members.get(host) instanceof Member member ? member.side() : UNKNOWN;
    }

    /** Where the latest data of a VM are that has this placement. */
    int of(@Nullable Placement placement, DatastoreId datastore) {
        Placement last = placement != null && placement.migrating() ? placement.sourceOnly() : placement;
        return last != null
                        && members.get(last.host()) instanceof Member member
                        && member.generation() != 0
                        && member.generation() == last.generationOn(datastore)
                ? member.side()
                : original;
    }
}
