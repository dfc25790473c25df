package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.JWTClaimsSet;
import io.holdfast.manager.RestClient.Answer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.token.DefaultOAuth2TokenCallback;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Somebody goes to an OpenID provider and comes back; the test is the browser. */
class OpenIdSignInTest {
    @TempDir
    Path directory;

    /** What a browser holds when the provider has sent it back. */
    private record Back(String memory, String code, String state) {
        String body() {
            return "{\"code\": \"" + code + "\", \"state\": \"" + state + "\"}";
        }
    }

    private static Back travel(RestClient browser) throws IOException, InterruptedException {
        Answer begun = browser.post("/session/openid", "");
        assertThat(begun.status()).as("%s", begun.body()).isEqualTo(200);
        String memory = begun.headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(memory).contains("HttpOnly", "SameSite=Strict");
        try (HttpClient client = HttpClient.newHttpClient()) {
            String back = client.send(
                            HttpRequest.newBuilder(URI.create(
                                            begun.body().path("address").asText()))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .headers()
                    .firstValue("Location")
                    .orElseThrow();
            assertThat(back).contains("/sign-in?");
            Map<String, String> query = new HashMap<>();
            for (String one : List.of(URI.create(back).getRawQuery().split("&"))) {
                query.put(
                        one.substring(0, one.indexOf('=')),
                        URLDecoder.decode(one.substring(one.indexOf('=') + 1), StandardCharsets.UTF_8));
            }
            return new Back(
                    memory.substring(0, memory.indexOf(';')),
                    query.getOrDefault("code", ""),
                    query.getOrDefault("state", ""));
        }
    }

    private static Answer arrive(RestClient browser, Back back) {
        return browser.post("/session", back.body(), "Cookie", back.memory());
    }

    private static Consumer<JWTClaimsSet.Builder> person(String name, String... groups) {
        return claims -> claims.claim("preferred_username", name).claim("groups", List.of(groups));
    }

    @Test
    void anExpiredSecretIsAnAlarmAndGroupsMayComeInOtherWays() throws Exception {
        try (OpenIdProvider provider = new OpenIdProvider();
                TwinAgents agents = new TwinAgents();
                TestManager root = TestManager.start(directory, agents, new TestManager.Panel());
                RestClient browser = new RestClient(root.manager.restPort(), "")) {
            String settings = """
                    {"issuer": "%s", "clientId": "holdfast", "clientSecret": "%s", "roles": [{"group": "ops", "role": "operator"}]}""";
            root.send("PUT", "/openid", settings.formatted(provider.issuer(), "expired"));
            assertThat(arrive(browser, travel(browser)).code()).isEqualTo("provider-refuses-client");
            assertThat(root.get("/alarms").body().toString()).contains("alarm-openid", "invalid_client");

            root.send("PUT", "/openid", settings.formatted(provider.issuer(), OpenIdProvider.SECRET));
            assertThat(root.get("/alarms").body().toString()).doesNotContain("alarm-openid");
            provider.claims = person("li.na").andThen(claims -> claims.claim("groups", "ops"));
            assertThat(arrive(browser, travel(browser)).body().path("roles")).hasToString("[\"operator\"]");

            provider.claims =
                    claims -> claims.claim("preferred_username", "bo").claim("_claim_names", Map.of("groups", "src1"));
            assertThat(arrive(browser, travel(browser)).body().toString()).contains("no-role", "so many groups");
        }
    }

    @Test
    void whoComesBackFromTheProviderHasTheRolesOfTheGroupsAndNobodyElseGetsIn() throws Exception {
        try (OpenIdProvider provider = new OpenIdProvider();
                TwinAgents agents = new TwinAgents();
                TestManager root = TestManager.start(directory, agents, new TestManager.Panel());
                RestClient browser = new RestClient(root.manager.restPort(), "")) {
            String settings = "{\"issuer\": \"" + provider.issuer()
                    + "\", \"clientId\": \"holdfast\", \"clientSecret\": \"" + OpenIdProvider.SECRET
                    + "\", \"roles\": [{\"group\": \"vm-team\", \"role\": \"operator\"}]}";
            assertThat(root.send("PUT", "/openid", settings.replace("127.0.0.1", "127.0.0.2"))
                            .code())
                    .as("nobody answers there")
                    .isEqualTo("provider-unusable");
            assertThat(browser.get("/session/openid").body().path("offered").asBoolean())
                    .isFalse();
            Answer set = root.send("PUT", "/openid", settings);
            assertThat(set.status()).as("%s", set.body()).isEqualTo(200);
            assertThat(set.body().toString()).doesNotContain(OpenIdProvider.SECRET);

            provider.claims = person("Li.Na", "vm-team", "others");
            Back back = travel(browser);
            Answer in = arrive(browser, back);
            assertThat(in.status()).as("%s", in.body()).isEqualTo(200);
            assertThat(in.body().path("name").asText()).isEqualTo("li.na");
            assertThat(in.body().path("roles").toString()).isEqualTo("[\"operator\"]");
            assertThat(in.body().path("source").asText()).isEqualTo("openid");
            assertThat(arrive(browser, back).code()).as("the code again").isEqualTo("provider-refused");

            Back mine = travel(browser);
            Back other = travel(browser);
            assertThat(arrive(browser, new Back("", mine.code(), mine.state())).code())
                    .as("in a browser that never went there")
                    .isEqualTo("provider-refused");
            assertThat(arrive(browser, new Back(mine.memory(), other.code(), mine.state()))
                            .code())
                    .as("somebody else's code")
                    .isEqualTo("provider-refused");

            provider.claims = person("li.na", "vm-team").andThen(claims -> claims.subject("person-2"));
            assertThat(arrive(browser, travel(browser)).code())
                    .as("another person who got the name")
                    .isEqualTo("no-role");
            provider.claims = person("wang.wei", "others");
            assertThat(arrive(browser, travel(browser)).code()).isEqualTo("no-role");
            provider.claims = person("root", "vm-team").andThen(claims -> claims.subject("person-3"));
            assertThat(arrive(browser, travel(browser)).code()).isEqualTo("no-role");

            for (Consumer<JWTClaimsSet.Builder> wrong : List.<Consumer<JWTClaimsSet.Builder>>of(
                    claims -> claims.audience("another-program"),
                    claims -> claims.claim("nonce", "of-another-visit"),
                    claims -> claims.issuer("https://elsewhere.example.com"))) {
                provider.claims = person("li.na", "vm-team").andThen(wrong);
                assertThat(arrive(browser, travel(browser)).status()).isEqualTo(503);
            }
            provider.claims = person("li.na", "vm-team");
            provider.key = OpenIdProvider.key();
            assertThat(arrive(browser, travel(browser)).status())
                    .as("signed by somebody else")
                    .isEqualTo(503);
            assertThat(root.get("/accounts").body().path("items")).hasSize(1);
        }
    }

    /**
     * Our own provider can lie, but it may share a misreading of the standard with the manager. This one is by others.
     */
    @Test
    void theCodeFlowWorksWithAProviderOfAKeptLibrary() throws Exception {
        MockOAuth2Server provider = new MockOAuth2Server();
        provider.start(InetAddress.getLoopbackAddress(), 0);
        warmUp(provider);
        try (TwinAgents agents = new TwinAgents();
                TestManager root = TestManager.start(directory, agents, new TestManager.Panel());
                RestClient browser = new RestClient(root.manager.restPort(), "")) {
            Answer set =
                    root.send("PUT", "/openid", """
                    {"issuer": "http://127.0.0.1:%d/bank", "clientId": "holdfast", "clientSecret": "secret",
                     "roles": [{"group": "vm-team", "role": "operator"}]}""".formatted(provider.baseUrl().port()));
            assertThat(set.status()).as("%s", set.body()).isEqualTo(200);
            provider.enqueueCallback(new DefaultOAuth2TokenCallback(
                    "bank",
                    "person-1",
                    "JWT",
                    List.of("holdfast"),
                    Map.of("preferred_username", "li.na", "groups", List.of("vm-team"))));

            Answer in = arrive(browser, travel(browser));

            assertThat(in.body().path("roles").toString()).as("%s", in.body()).isEqualTo("[\"operator\"]");
        } finally {
            provider.shutdown();
        }
    }

    /** Its first answers load Kotlin's reflection, which may take longer than the manager waits for a provider. */
    private static void warmUp(MockOAuth2Server provider) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            for (HttpRequest.Builder request : List.of(
                    HttpRequest.newBuilder(provider.wellKnownUrl("bank").uri()),
                    HttpRequest.newBuilder(provider.jwksUrl("bank").uri()),
                    HttpRequest.newBuilder(provider.tokenEndpointUrl("bank").uri())
                            .header("Content-Type", "application/x-www-form-urlencoded")
                            .POST(HttpRequest.BodyPublishers.ofString(
                                    "grant_type=client_credentials&client_id=a&client_secret=b&scope=c")))) {
                assertThat(client.send(request.build(), HttpResponse.BodyHandlers.discarding())
                                .statusCode())
                        .isEqualTo(200);
            }
        }
    }
}
