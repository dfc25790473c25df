package io.holdfast.core.recovery;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * The one rule for VMs that start in groups: recovery plans on backups and on replicas, and waves of an import. A group
 * is due when nobody before it is waited for. What a VM that is late means for the whole is the caller's to say.
 *
 * @param startMillis how long a VM may take to run, from its request
 * @param answerMillis how long it may take to answer, from its request
 * @param pauseMillis from the last answer of a group to the next group
 */
public record GroupStart(long startMillis, long answerMillis, long pauseMillis) {
    /** The instant of what has not happened. */
    public static final long NEVER = 0;

    /** One VM. Instants are milliseconds of any one clock. */
    public record Member(int group, long askedMillis, boolean runs, long answeredMillis) {}

    public enum Stand {
        /** An earlier group, or the pause after it, is not over. */
        QUEUED,
        /** It is to be started now. */
        DUE,
        AWAITED,
        UP,
        /** It runs, and has not answered in time. */
        SILENT,
        NOT_STARTED;

        public boolean holdsUp() {
            return this == QUEUED || this == DUE || this == AWAITED;
        }
    }

    /** How each VM stands, in the same order. */
    public <T> Map<T, Stand> of(Collection<T> vms, Function<T, Member> sight, long nowMillis) {
        Map<T, Member> members = new LinkedHashMap<>();
        vms.forEach(vm -> members.put(vm, sight.apply(vm)));
        int open = members.values().stream()
                .filter(member -> alone(member, nowMillis).holdsUp() || pauses(member, nowMillis))
                .mapToInt(Member::group)
                .min()
                .orElse(Integer.MAX_VALUE);
        Map<T, Stand> stands = new LinkedHashMap<>();
        members.forEach((vm, member) -> {
            Stand stand = alone(member, nowMillis);
            stands.put(vm, stand == Stand.DUE && member.group() > open ? Stand.QUEUED : stand);
        });
        return stands;
    }

    private boolean pauses(Member member, long nowMillis) {
        return pauseMillis > 0 && member.answeredMillis() != NEVER && nowMillis - member.answeredMillis() < pauseMillis;
    }

    private Stand alone(Member member, long nowMillis) {
        if (member.answeredMillis() != NEVER) {
            return Stand.UP;
        }
        if (member.askedMillis() == NEVER) {
            return Stand.DUE;
        }
        if (nowMillis - member.askedMillis() <= (member.runs() ? answerMillis : startMillis)) {
            return Stand.AWAITED;
        }
        return member.runs() ? Stand.SILENT : Stand.NOT_STARTED;
    }
}
