package io.holdfast.supervisor.loop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The supervisor shows whether a manager answers at the virtual address. */
class VipProbeTest {
    @Test
    void aRedirectToHttpsIsAnAnswerAndAnErrorIsNone() {
        assertThat(Probes.isManager(new HttpProbe.Result.Answer(200, "{}"))).isTrue();
        assertThat(Probes.isManager(new HttpProbe.Result.Answer(308, ""))).isTrue();
        assertThat(Probes.isManager(new HttpProbe.Result.Answer(500, ""))).isFalse();
        assertThat(Probes.isManager(new HttpProbe.Result.Refused("nobody"))).isFalse();
    }
}
