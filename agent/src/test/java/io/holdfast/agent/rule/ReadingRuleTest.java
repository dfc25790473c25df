package io.holdfast.agent.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.rule.ReadingRule.Sight;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Forty hosts on two datastores. Faults show on the second only. */
class ReadingRuleTest {
    private static final int HOSTS = 40;
    private static final long SECOND = 1_000_000_000L;
    private static final Sight WELL = new Sight(0, true);
    private static final Sight LONG_DEAD = new Sight(1_000_000 * SECOND, true);

    private final ReadingRule[] rules = new ReadingRule[HOSTS];
    private final Map<String, Sight> faults = new HashMap<>();
    private long now;

    ReadingRuleTest() {
        Arrays.fill(rules, ReadingRule.begun(0));
        rounds(5);
    }

    private void rounds(int count) {
        for (int round = 0; round < count; round++) {
            now += 5 * SECOND;
            IntStream.range(0, HOSTS).forEach(this::look);
        }
    }

    private void look(int own) {
        List<String> ring = IntStream.range(1, HOSTS)
                .mapToObj(step -> "h" + (own + step) % HOSTS)
                .toList();
        Map<String, Sight> first = new HashMap<>();
        Map<String, Sight> second = new HashMap<>();
        ring.stream().filter(rules[own]::reads).forEach(host -> {
            first.put(host, WELL);
            second.put(host, faults.getOrDefault(host, WELL));
        });
        rules[own] = rules[own].looked(ring, 3, List.of(first, second), LeaseTimes.fast(), now);
    }

    private List<Integer> fitReaders(int host) {
        return IntStream.range(0, HOSTS)
                .filter(own -> own != host && !faults.containsKey("h" + own) && rules[own].reads("h" + host))
                .boxed()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 5, 20, 38})
    void howeverManyStayAwayEachHostHasOneToThreeFitReaders(int away) {
        Random random = new Random(away);
        while (faults.size() < away) {
            faults.put("h" + random.nextInt(HOSTS), random.nextBoolean() ? LONG_DEAD : new Sight(0, false));
        }
        rounds(6);
        IntStream.range(0, HOSTS).forEach(host -> assertThat(fitReaders(host)).hasSizeBetween(away < 10 ? 3 : 1, 3));
    }

    @Test
    void witnessesOfAFailureReadEverythingAndFollowEachStandstillToItsExpiry() {
        faults.put("h39", new Sight(SECOND * 3 / 4, true));
        rounds(1);
        assertThat(fitReaders(5)).contains(38, 25, 12);
        faults.put("h5", new Sight(7 * SECOND, true));
        rounds(5);
        assertThat(fitReaders(5)).contains(38, 25, 12);
        assertThat(rules).noneMatch(ReadingRule::all);
    }

    @Test
    void aProberReadsEverythingWhileItsSuspectLooksWellButNotForADeadOne() {
        faults.put("h9", LONG_DEAD);
        for (int round = 0; round < 10; round++) {
            rules[0] = rules[0].suspected("h9", now);
            rules[1] = rules[1].suspected("h20", now);
            rounds(1);
        }
        assertThat(fitReaders(9)).contains(0);
        assertThat(fitReaders(30)).contains(1).doesNotContain(0);
    }
}
