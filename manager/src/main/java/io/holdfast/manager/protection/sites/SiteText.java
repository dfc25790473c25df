package io.holdfast.manager.protection.sites;

import io.holdfast.manager.frame.problem.Catalogue;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.problem.Words;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What replication has to say, in English and Chinese. */
enum SiteText implements Catalogue {
    UNREACHABLE,
    LINK_LATE,
    LINK_CLOSED,
    LINK_BROKEN,
    LINK_TLS,
    LINK_STATUS,
    NO_TLS,
    TOO_OLD,
    UNHEARD,
    NOT_PAIRED,
    ITSELF,
    CODE_OLD,
    CODE_TAKEN,
    TOO_NEW,
    PEER_IN_USE,
    NO_RECEIVER,
    PEER_SAYS,
    OF_VM,
    OLD_DATABASE,
    NO_PLAN,
    NAME_TAKEN,
    TWIN,
    PLAN_UNKNOWN,
    AT_PRIMARY,
    VERIFY_STRANGER,
    VERIFY_NO_SOURCE,
    VERIFY_TOO_OLD,
    AT_STANDBY,
    FIXED,
    ONE_CLUSTER,
    OLD_FIRMWARE,
    ON_REPLICAS,
    BUSY,
    ENDING,
    NEEDS_CONSENT,
    VM_GONE,
    NO_DATASTORE,
    NO_HOST,
    PLAIN_REPLICA,
    UNSENT_UNSAFE,
    NO_ROOM,
    THIN_RESERVE,
    NO_POINT,
    OTHER_POINTS,
    POINTS_UNKNOWN,
    BEHIND,
    FIRST_COPY,
    STILL_RUNS,
    NO_PROOF,
    NO_WITNESS,
    WITNESS_FAILS,
    WITNESS_UNHEARD,
    OTHER_WITNESS,
    WITNESS_IN_USE,
    HOST_WITHOUT_LEASE,
    NO_WITNESS_LEG,
    NO_STANDBY_LEG,
    UNGUARDED,
    STILL_GUARDED,
    STILL_RENEWS,
    OVERTAKEN,
    ORDER_OLD,
    NOT_DOWN,
    NOT_STARTED,
    SILENT,
    NOT_ISOLATED,
    NO_NETWORK,
    NO_RESERVE,
    NOT_HELD,
    COPY_ENDED,
    HOLDING,
    KEEPING,
    REMOVING_COPIES,
    NO_REPLICA,
    REPEAT_FAILOVER,
    LEAVING,
    OWN_PLAN,
    CAN_START,
    ORIGINAL_RUNS,
    ORIGINAL_UNKNOWN,
    RECOVERING,
    RECOVERED,
    NO_SUCH_POINT,
    NOT_RECEIVING,
    POINT_UNKNOWN,
    POINT_NAME_TAKEN,
    POINT_NAMED,
    MANY_NAMED,
    POINT_IN_USE,
    POINTS_BUSY,
    POINT_UNCONFIRMED,
    VM_NAME_TAKEN,
    STANDBY_ALONE,
    FROM_POINT,
    FROM_DISKS,
    STARTING_VM,
    NOT_RECOVERED,
    SEED_KEPT,
    NO_LEASE,
    THAWED,
    NONE_FROZEN,
    NOT_LEASED,
    TAKEN_OVER,
    TAKING_OVER,
    UNKNOWN_LEASE,
    PAUSED,
    NO_SUCH_DISK,
    IP_FORM,
    ALL_EXCLUDED,
    NO_PRIMARY,
    MEMBERS_ABSENT,
    NEEDS_NO_SEED,
    OTHER_BACKUP,
    NEEDS_FULL_SYNC,
    AWAITS_BACKUP,
    MORE,
    AWAITS_PEER,
    AWAITS_WORD,
    AWAITS_HOSTS,
    AWAITS_COPY,
    AWAITS_PROOF,
    STOPPING,
    SENDING,
    SETTLING,
    GROUP;

    private static final int MOST_NAMED = 5;

    @Override
    public String code() {
        return "site-" + Texts.code(this);
    }

    static ProblemException refusalWith(int status, Words words) {
        return ProblemException.said(status, words.code(), null, words.english(), words.chinese());
    }

    /** The first few in one, for a plan may have hundreds of VMs. Null: there are none. */
    static @Nullable Words some(List<Words> all) {
        List<Words> named = new ArrayList<>(all.stream().limit(MOST_NAMED).toList());
        if (all.size() > MOST_NAMED) {
            named.add(MORE.of(all.size() - MOST_NAMED));
        }
        return named.isEmpty() ? null : Words.joined(named);
    }

    /** As words travel between sites: empty for none. */
    static String told(@Nullable Words words) {
        return words == null ? "" : words.asArgument();
    }

    static @Nullable Words heard(String told) {
        return told.isEmpty() ? null : Words.ofArgument(told);
    }
}
