package io.holdfast.manager.storage.datastores;

import io.holdfast.core.State;
import io.holdfast.core.ceph.PoolRules;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Sentence;
import io.holdfast.manager.frame.link.CephRequests;
import io.holdfast.manager.frame.link.DatastoreProbe;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.store.SecretBox;
import io.holdfast.manager.frame.view.Addresses;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.protocol.agent.CephStatus;
import java.util.Collections;
import java.util.List;

/** Reads a Ceph pool from a request, and has a host check the pool before anything is written there. */
public final class CephFields {
    private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}";
    /** Base64 of a header of 12 bytes and a key: 16 bytes of the type aes, or 32 of aes256k. */
    private static final String KEY = "AQ[A-Za-z0-9+/]{36}==|Ag[A-Za-z0-9+/]{57}=";

    private static final int MOST_MONITORS = 9;

    private CephFields() {}

    /** A new pool, whose fsid is not known yet. */
    static Datastore.Location.Ceph read(Fields ceph, SecretBox box) {
        var result = new Datastore.Location.Ceph(
                "", monitors(ceph), matching(ceph, "pool", NAME), user(ceph), box.seal(matching(ceph, "key", KEY)));
        ceph.end();
        return result;
    }

    /** The same pool with other monitors or another login. */
    static Datastore.Location.Ceph changed(Datastore datastore, Fields ceph, SecretBox box) {
        if (!(datastore.location() instanceof Datastore.Location.Ceph old)) {
            throw ProblemException.about("ceph", ProblemText.CEPH_OTHER_KIND, datastore.name());
        }
        boolean login = ceph.has("username") || ceph.has("key");
        var result = new Datastore.Location.Ceph(
                old.fsid(),
                ceph.has("monitors") ? monitors(ceph) : old.monitors(),
                old.pool(),
                login ? user(ceph) : old.user(),
                login ? box.seal(matching(ceph, "key", KEY)) : old.sealedKey());
        ceph.end();
        return result;
    }

    private static String user(Fields ceph) {
        return matching(ceph, "username", NAME).replaceFirst("^client\\.", "");
    }

    private static List<String> monitors(Fields ceph) {
        List<String> monitors = ceph.texts("monitors");
        if (monitors.isEmpty() || monitors.size() > MOST_MONITORS) {
            throw ProblemException.about(ceph.path("monitors"), ProblemText.CEPH_MALFORMED);
        }
        return monitors.stream()
                .map(monitor -> Addresses.host(ceph.path("monitors"), monitor))
                .map(monitor -> monitor.matches(".*:[0-9]+") ? monitor : monitor + ":3300")
                .toList();
    }

    private static String matching(Fields ceph, String field, String form) {
        String value = ceph.text(field);
        if (!value.matches(form)) {
            throw ProblemException.about(ceph.path(field), ProblemText.CEPH_MALFORMED);
        }
        return value;
    }

    /**
     * The datastore with the fsid of its Ceph cluster; one of another kind as it is.
     *
     * @throws ProblemException the pool can't be reached, or breaks one of the {@link PoolRules}
     */
    static Datastore checked(State state, Datastore datastore, HostCalls calls) {
        if (!(datastore.location() instanceof Datastore.Location.Ceph ceph)) {
            return datastore;
        }
        CephStatus status = status(state, datastore, calls);
        List<PoolRules.Breach> breaches = PoolRules.breaches(
                datastore.name(),
                CephRequests.facts(status),
                Grants.survivedPauseMillis(
                        state.health().values(), state.cluster().settings().lease()));
        if (!breaches.isEmpty()) {
            PoolRules.Breach first = breaches.getFirst();
            throw ProblemException.about(
                    "ceph.pool", ProblemText.CEPH_UNFIT, new Sentence(first.message(), first.arguments()).asArgument());
        }
        return new Datastore(
                datastore.id(),
                datastore.name(),
                new Datastore.Location.Ceph(
                        status.getFsid(), ceph.monitors(), ceph.pool(), ceph.user(), ceph.sealedKey()));
    }

    /** Refuses a shorter lease that one dead Ceph host would outlast. */
    public static void checkLease(State state, LeaseProfile next, HostCalls calls) {
        if (Grants.survivedPauseMillis(state.health().values(), next)
                >= state.cluster().settings().lease().survivedPauseMillis()) {
            return;
        }
        for (Datastore datastore : state.datastores().values()) {
            if (datastore.location() instanceof Datastore.Location.Ceph) {
                for (PoolRules.Breach breach : PoolRules.breaches(
                        datastore.name(),
                        CephRequests.facts(status(state, datastore, calls)),
                        Grants.survivedPauseMillis(state.health().values(), next))) {
                    if (breach.message() == Message.ALARM_CEPH_PAUSE) {
                        throw ProblemException.about(
                                "lease",
                                ProblemText.CEPH_UNFIT,
                                new Sentence(breach.message(), breach.arguments()).asArgument());
                    }
                }
            }
        }
    }

    /** Has every host try a change first. A wrong one would cost them their leases, and so end every VM there. */
    static Datastore.Location tried(State state, Datastore datastore, Datastore.Location next, HostCalls calls) {
        Datastore changed = new Datastore(datastore.id(), datastore.name(), next);
        status(state, changed, calls);
        List<String> unreached = oldWayStays(state, datastore.location(), next)
                ? new DatastoreProbe(calls).unreachedByConnected(state, changed)
                : new DatastoreProbe(calls).unreached(state, changed);
        if (!unreached.isEmpty()) {
            throw ProblemException.about(
                    "ceph", ProblemText.CEPH_UNREACHED, datastore.name(), String.join("; ", unreached));
        }
        return next;
    }

    /**
     * A host that is away loses nothing by this change: it keeps its login, or has no guest. So a dead host keeps
     * neither its monitor on the list, nor the key that it knows in use.
     */
    private static boolean oldWayStays(State state, Datastore.Location before, Datastore.Location after) {
        List<Host> connected = HostCalls.connected(state);
        boolean noGuestAway = state.hosts().values().stream()
                .allMatch(host ->
                        connected.contains(host) || state.liveOn(host.id()).isEmpty());
        return before instanceof Datastore.Location.Ceph old
                && after instanceof Datastore.Location.Ceph next
                && (noGuestAway
                        || (old.user().equals(next.user()) && old.sealedKey().equals(next.sealedKey())))
                && !Collections.disjoint(old.monitors(), next.monitors());
    }

    private static CephStatus status(State state, Datastore datastore, HostCalls calls) {
        HostCalls.Work answer = new CephRequests(calls).status(state, datastore);
        if (answer instanceof HostCalls.Work.Done done) {
            return done.result().getCephStatus();
        }
        throw ProblemException.about("ceph", ProblemText.CEPH_UNREACHED, datastore.name(), CephRequests.detail(answer));
    }
}
