package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.ceph.BrokenPath;
import io.holdfast.core.ceph.BrokenPath.Decision;
import io.holdfast.core.ceph.BrokenPath.Member;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BrokenPathTest {
    private static final Member A = new Member("a", List.of("b"), false, 5);
    private static final Member B = new Member("b", List.of("a"), false, 2);
    private static final Member B_OUT = new Member("b", List.of("a"), true, 9);
    private static final Member C = new Member("c", List.of(), false, 0);
    private static final Member C_WITHOUT_A = new Member("c", List.of("a"), false, 0);
    private static final Decision NOTHING = new Decision(List.of(), Map.of());

    private final BrokenPath path = new BrokenPath();

    private Decision at(long second, Member... members) {
        return path.decide(List.of(members), second * 1_000_000_000L, 15_000);
    }

    @Test
    void thePairIsNamedAndAfterThePatienceTheHostWithFewerGuestsLeaves() {
        assertThat(at(1, A, B, C)).isEqualTo(NOTHING);
        assertThat(at(15, A, B, C)).isEqualTo(new Decision(List.of("a", "b"), Map.of()));
        assertThat(at(16, A, C).orders()).as("b may be out already").isEmpty();
        assertThat(at(17, A, B, C).orders()).isEqualTo(Map.of("b", true));
    }

    @Test
    void twoHostsWithAWitnessAreNamedButNeitherIsWithdrawn() {
        at(1, A, B);
        assertThat(at(60, A, B)).isEqualTo(new Decision(List.of("a", "b"), Map.of()));
        assertThat(at(65, A).pair()).as("b may be dead").isEmpty();
    }

    @Test
    void aDeadHostIsNoBrokenPath() {
        at(1, B, C_WITHOUT_A);
        assertThat(at(60, B, C_WITHOUT_A)).isEqualTo(NOTHING);
    }

    @Test
    void aNewLeaderKeepsTheSameHostOutUntilThePoolNeedsIt() {
        assertThat(at(1, A, B_OUT, C).orders()).isEqualTo(Map.of("b", true));
        assertThat(at(300, A, B_OUT, C).orders()).isEqualTo(Map.of("b", true));
        assertThat(at(305, A, B_OUT).orders()).as("c's agent restarts").isEmpty();
        assertThat(at(310, B_OUT, C_WITHOUT_A).orders()).as("a may only pause").isEmpty();
        assertThat(at(315, B_OUT, C_WITHOUT_A).orders()).isEqualTo(Map.of("b", false));
    }

    @Test
    void aMendedPathBringsTheHostBackAndAFlappingOneStopsNoOsd() {
        at(1, A, B_OUT, C);
        Member mended = new Member("b", List.of(), true, 0);
        assertThat(at(5, mended, C)).isEqualTo(new Decision(List.of(), Map.of("b", true)));
        assertThat(at(125, mended, C).orders()).isEqualTo(Map.of("b", false));
        at(130, A, B, C);
        assertThat(at(200, A, B, C).orders()).isEmpty();
        assertThat(at(201, A, B, C).orders()).isEqualTo(Map.of("b", true));
    }
}
