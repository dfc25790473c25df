package io.holdfast.agent.storage.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.util.List;
import org.junit.jupiter.api.Test;

class CephStateTest {
    private static final String TWO_HOSTS = "{num: 2, type: host}";

    private static int perSite(String... steps) {
        return CephState.stretch(
                        JsonParser.parseString("{stretch_mode: {stretch_mode_enabled: true}}")
                                .getAsJsonObject(),
                        CephState.objects(JsonParser.parseString(List.of(steps).toString())))
                .getReplicasPerSite();
    }

    @Test
    void bothFormsOfAStretchRuleAreKnownAndNoOther() {
        assertThat(perSite("{item: -1}", "{num: 0, type: datacenter}", TWO_HOSTS))
                .isEqualTo(2);
        assertThat(perSite("{item: -2}", TWO_HOSTS, "{item: -3}", TWO_HOSTS)).isEqualTo(2);
        assertThat(perSite("{item: -1}", "{num: 0, type: host}")).isZero();
        assertThat(perSite("{item: -2}", TWO_HOSTS, "{item: -2}", TWO_HOSTS)).isZero();
        assertThat(perSite("{item: -2}", "{num: 3, type: host}", "{item: -3}", TWO_HOSTS))
                .isZero();
    }
}
