package io.holdfast.agent.lease;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.agent.SiteLeaseOrder;
import io.holdfast.protocol.site.LeaseWire;
import io.holdfast.protocol.site.Question;
import io.holdfast.protocol.site.SiteLeaseRule;
import io.holdfast.protocol.site.Standing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches the legs of this host's site leases. Each giver has a thread, so a silent one delays no other. */
final class SiteGrants {
    private static final Logger LOG = LoggerFactory.getLogger(SiteGrants.class);

    private record Giver(String url, boolean witness) {
        static Giver of(SiteLeaseOrder order, boolean witness) {
            return new Giver(witness ? order.getWitnessUrl() : order.getStandbyUrl(), witness);
        }
    }

    private record Leg(String lease, boolean witness) {}

    private record Asked(Leg leg, Question question, ByteString key) {}

    private final LongSupplier bootNanos;
    private final Supplier<Map<String, SiteLeaseOrder>> orders;
    private final Runnable tellKeeper;
    private final Map<String, SiteLeaseRule> leases = new ConcurrentHashMap<>();
    private final Map<Leg, String> problems = new ConcurrentHashMap<>();
    private final Set<Giver> dialled = ConcurrentHashMap.newKeySet();

    /** @param orders by the lease's name */
    SiteGrants(KeeperView keeper, Supplier<Map<String, SiteLeaseOrder>> orders, Runnable tellKeeper) {
        this.orders = orders;
        this.tellKeeper = tellKeeper;
        bootNanos = keeper.bootNanos();
        keeper.board()
                .agent()
                .getSiteLegsMap()
                .forEach((name, legs) ->
                        leases.put(name, new SiteLeaseRule(legs.getStandbyNanos(), legs.getWitnessNanos())));
    }

    SiteLeaseRule of(String lease) {
        return leases.getOrDefault(lease, SiteLeaseRule.NONE);
    }

    String problem(String lease, boolean witness) {
        return problems.getOrDefault(new Leg(lease, witness), "no answer yet");
    }

    /** Sees to it that both givers are asked, for as long as an order names them. */
    void fetch(SiteLeaseOrder order) {
        for (Giver giver : List.of(Giver.of(order, false), Giver.of(order, true))) {
            if (!giver.url.isEmpty() && dialled.add(giver)) {
                Thread.ofPlatform().daemon().name("site-grants").start(() -> {
                    try {
                        while (renew(giver)) {
                            LockSupport.parkNanos(SiteLeaseRule.RENEW_MILLIS * 1_000_000L);
                        }
                    } finally {
                        dialled.remove(giver);
                    }
                });
            }
        }
    }

    private boolean renew(Giver giver) {
        List<Asked> all = new ArrayList<>();
        orders.get().forEach((name, order) -> {
            if (giver.equals(Giver.of(order, giver.witness))) {
                Question question = Question.of(Question.Kind.GRANT, order.getPlan(), new Standing(order.getHome(), 0));
                all.add(new Asked(new Leg(name, giver.witness), question, order.getKey()));
            }
        });
        long sentNanos = bootNanos.getAsLong();
        try {
            List<String> answers = LeaseWire.ask(
                    giver.url,
                    all.stream()
                            .map(asked -> asked.question.line(asked.key.toByteArray()))
                            .toList());
            for (int index = 0; index < all.size(); index++) {
                answered(all.get(index), answers.get(index), sentNanos);
            }
            tellKeeper.run();
        } catch (IOException | RuntimeException e) {
            all.forEach(asked -> failed(asked.leg, String.valueOf(e.getMessage())));
        }
        return !all.isEmpty();
    }

    private void answered(Asked asked, String line, long sentNanos) {
        try {
            if (asked.question
                    .read(line, asked.key.toByteArray())
                    .standing()
                    .grants(asked.question.standing().home())) {
                leases.compute(
                        asked.leg.lease,
                        (_, lease) -> Objects.requireNonNullElse(lease, SiteLeaseRule.NONE)
                                .granted(asked.leg.witness, sentNanos));
                problems.remove(asked.leg);
            } else {
                failed(asked.leg, "the other site takes the plan over");
            }
        } catch (IOException e) {
            failed(asked.leg, String.valueOf(e.getMessage()));
        }
    }

    private void failed(Leg leg, String why) {
        if (problems.put(leg, why) == null) {
            LOG.warn(
                    "site lease {}: no grant of the {}: {}",
                    leg.lease,
                    leg.witness ? "site witness" : "standby site",
                    why);
        }
    }
}
