package io.holdfast.core.stretch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** The leader serves two VMs, and five wait. It looks once a second. */
class FollowStorageTest {
    private static final StorageSight OWN = new StorageSight(2, 5, true, List.of("b"));

    /** The seconds at which it hands over. */
    private static List<Integer> handOvers(IntFunction<FollowStorage.Offer> offers) {
        List<Integer> seconds = new ArrayList<>();
        FollowStorage rule = FollowStorage.BEGIN;
        for (int second = 0; second < 200; second++) {
            FollowStorage.Outcome outcome = rule.step(second * 1_000_000_000L, OWN, Map.of("n2", offers.apply(second)));
            rule = outcome.handOver() ? outcome.next().idle() : outcome.next();
            if (outcome.handOver()) {
                seconds.add(second);
            }
        }
        return seconds;
    }

    @Test
    void aBetterOfferIsFollowedAndThenTheNodeRests() {
        assertThat(handOvers(second -> new FollowStorage.Offer(5, second))).containsExactly(4, 124);
    }

    @Test
    void anEqualOrAPassingOfferMovesNothing() {
        assertThat(handOvers(second -> new FollowStorage.Offer(2, second))).isEmpty();
        assertThat(handOvers(second -> new FollowStorage.Offer(second % 4 == 0 ? 0 : 5, second)))
                .isEmpty();
    }

    @Test
    void theOfferOfADeadOrStallingNodeMovesNothing() {
        assertThat(handOvers(second -> new FollowStorage.Offer(5, Math.min(2, second))))
                .isEmpty();
        assertThat(handOvers(second -> new FollowStorage.Offer(5, second / 10))).isEmpty();
    }
}
