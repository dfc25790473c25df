package io.holdfast.core.recovery;

import static io.holdfast.core.recovery.GroupStart.NEVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.recovery.GroupStart.Member;
import io.holdfast.core.recovery.GroupStart.Stand;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupStartTest {
    private static final Member NEXT = new Member(2, NEVER, false, NEVER);

    private static List<Stand> at(long now, Member... members) {
        return List.copyOf(new GroupStart(300, 60, 10)
                .of(List.of(members), member -> member, now)
                .values());
    }

    @Test
    void aGroupWaitsForTheAnswersOfTheOneBeforeItAndForThePause() {
        assertThat(at(1, NEXT, new Member(1, NEVER, false, NEVER))).containsExactly(Stand.QUEUED, Stand.DUE);
        assertThat(at(29, new Member(1, 1, true, 20), NEXT)).containsExactly(Stand.UP, Stand.QUEUED);
        assertThat(at(30, new Member(1, 1, true, 20), NEXT)).containsExactly(Stand.UP, Stand.DUE);
    }

    @Test
    void aLateVmHoldsTheNextGroupUpOnlyUntilItsLimit() {
        assertThat(at(61, new Member(1, 1, true, NEVER), NEXT)).containsExactly(Stand.AWAITED, Stand.QUEUED);
        assertThat(at(62, new Member(1, 1, true, NEVER), NEXT)).containsExactly(Stand.SILENT, Stand.DUE);
        assertThat(at(301, new Member(1, 1, false, NEVER), NEXT)).containsExactly(Stand.AWAITED, Stand.QUEUED);
        assertThat(at(302, new Member(1, 1, false, NEVER), NEXT)).containsExactly(Stand.NOT_STARTED, Stand.DUE);
    }
}
