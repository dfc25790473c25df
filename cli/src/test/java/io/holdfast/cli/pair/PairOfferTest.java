package io.holdfast.cli.pair;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.api.Api;
import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.install.ManagerAdmission;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class PairOfferTest {
    private static Api.Host host(int number) {
        return new Api.Host().name("server" + number).address("10.0.0." + number);
    }

    @Test
    void threeHostsCanManageThemselves() {
        assertThat(PairOffer.of(List.of(host(1), host(2), host(3)), "10.0.0.2"::equals))
                .contains(new PairOffer("server2", "server1", "10.0.0.1", "server3"));
    }

    @Test
    void theSecondNodeHasTheArchitectureOfTheFirst() {
        List<Api.Host> mixed = List.of(
                host(1).architecture("x86_64"), host(2).architecture("aarch64"), host(3).architecture("x86_64"));
        assertThat(PairOffer.of(mixed, "10.0.0.1"::equals))
                .contains(new PairOffer("server1", "server3", "10.0.0.3", "server2"));
        assertThat(PairOffer.of(mixed, "10.0.0.2"::equals)).isEmpty();
    }

    @Test
    void twoHostsAreTooFewAndAMachineWithoutAgentIsNoHost() {
        assertThat(PairOffer.of(List.of(host(1), host(2)), "10.0.0.1"::equals)).isEmpty();
        assertThat(PairOffer.of(List.of(host(1), host(2), host(3)), "10.0.0.9"::equals))
                .isEmpty();
    }

    @Test
    void theManagerOffersItWhileItIsAlone() {
        String hosts = "{\"items\":["
                + String.join(",", List.of(entry("a", "127.0.0.1"), entry("b", "10.0.0.2"), entry("c", "10.0.0.3")))
                + "]}";
        try (RecordedServer server = new RecordedServer()
                .text("GET /hosts", 200, hosts)
                .text("GET /management/ha", 200, "{\"mode\":\"single\"}")) {
            ManagerAdmission manager = new ManagerAdmission(new ApiClient(URI.create(server.url()), "en"));
            assertThat(manager.state("b").path("connected").asBoolean()).isTrue();
            assertThat(Json.string(manager.state("b"), "offer", "peer")).isEqualTo("b");
            server.text("GET /management/ha", 200, "{\"mode\":\"pair\"}");
            assertThat(manager.state("x").has("offer")).isFalse();
            assertThat(manager.state("x").path("connected").asBoolean()).isFalse();
        }
    }

    private static String entry(String name, String address) {
        return "{\"name\":\"" + name + "\",\"address\":\"" + address + "\",\"agent\":{\"state\":\"connected\"}}";
    }
}
