package io.holdfast.agent.vm.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.GuestFacts;
import java.util.List;
import org.junit.jupiter.api.Test;

class GuestAnswersTest {
    @Test
    void theAddressesOfTheAdaptersComeFirstInTheirOrder() {
        String one = "{\"hardware-address\":\"%s\",\"ip-addresses\":[{\"ip-address\":\"%s\"}]},";
        StringBuilder said = new StringBuilder("{\"return\":[null,");
        for (int bridge = 0; bridge < 80; bridge++) {
            said.append(one.formatted("02:42:00:00:00:01", "172.17." + bridge + ".1"));
        }
        said.append(one.formatted("52:54:00:00:00:0B", "10.0.2.2"))
                .append(one.formatted("52:54:00:00:00:0a", "169.254.1.1"))
                .append(one.formatted("52:54:00:00:00:0a", "10.77.3.77"));
        List<String> macs = List.of("52:54:00:00:00:0a", "52:54:00:00:00:0b");
        assertThat(GuestAnswers.facts("", said + "{}]}", macs).getAddressesList())
                .startsWith("10.77.3.77", "10.0.2.2", "172.17.0.1")
                .hasSize(32);
        assertThat(GuestAnswers.facts("", "{\"return\":7}", macs).getAddressesList())
                .isEmpty();
    }

    @Test
    void tellsNameAndReachableAddresses() {
        GuestFacts facts = GuestAnswers.facts(
                "{\"return\":{\"host-name\":\"web1\"}}",
                "{\"return\":[{\"name\":\"lo\",\"ip-addresses\":[{\"ip-address-type\":\"ipv4\",\"ip-address\":\"127.0.0.1\",\"prefix\":8}]},"
                        + "{\"name\":\"ens2\",\"ip-addresses\":[{\"ip-address\":\"10.1.2.3\"},{\"ip-address\":\"fe80::1\"},{\"ip-address\":\"2001:db8::5\"}]}]}",
                List.of());
        assertThat(facts.getHostName()).isEqualTo("web1");
        assertThat(facts.getAddressesList()).containsExactly("10.1.2.3", "2001:db8::5");
    }

    @Test
    void whatIsNoNameIsLeftOut() {
        assertThat(GuestAnswers.facts("{\"return\":{\"host-name\":\"<b>x</b>\"}}", "", List.of())
                        .getHostName())
                .isEmpty();
    }
}
