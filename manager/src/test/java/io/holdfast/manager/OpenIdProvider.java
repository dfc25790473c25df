package io.holdfast.manager;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.token.BearerAccessToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.AuthenticationSuccessResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.SubjectType;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** An OpenID provider made of the server's half of Nimbus's library. Whoever comes is signed in already. */
final class OpenIdProvider implements AutoCloseable {
    static final String SECRET = "known to both";

    private final HttpServer server;
    private final String issuer;
    private final Map<AuthorizationCode, AuthenticationRequest> codes = new ConcurrentHashMap<>();
    private final RSAKey published = key();

    /** With which ID tokens are signed. */
    RSAKey key = published;

    /** What the next ID tokens say besides. */
    Consumer<JWTClaimsSet.Builder> claims = claims -> {};

    OpenIdProvider() throws IOException, JOSEException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer = "http://127.0.0.1:" + server.getAddress().getPort();
        server.createContext("/.well-known/openid-configuration", this::metadata);
        server.createContext("/keys", exchange -> json(exchange, new JWKSet(published).toString()));
        server.createContext("/authorize", this::authorize);
        server.createContext("/token", this::token);
        server.start();
    }

    static RSAKey key() throws JOSEException {
        return new RSAKeyGenerator(2048).keyID("one").generate();
    }

    String issuer() {
        return issuer;
    }

    private static void json(HttpExchange exchange, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private static void refuse(HttpExchange exchange, String code) throws IOException {
        byte[] bytes = ("{\"error\": \"" + code + "\"}").getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(400, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private void metadata(HttpExchange exchange) throws IOException {
        OIDCProviderMetadata metadata =
                new OIDCProviderMetadata(new Issuer(issuer), List.of(SubjectType.PUBLIC), URI.create(issuer + "/keys"));
        metadata.setAuthorizationEndpointURI(URI.create(issuer + "/authorize"));
        metadata.setTokenEndpointURI(URI.create(issuer + "/token"));
        metadata.applyDefaults();
        json(exchange, metadata.toString());
    }

    private void authorize(HttpExchange exchange) throws IOException {
        try {
            AuthenticationRequest request = AuthenticationRequest.parse(exchange.getRequestURI());
            AuthorizationCode code = new AuthorizationCode();
            codes.put(code, request);
            exchange.getResponseHeaders()
                    .add(
                            "Location",
                            new AuthenticationSuccessResponse(
                                            request.getRedirectionURI(),
                                            code,
                                            null,
                                            null,
                                            request.getState(),
                                            null,
                                            null)
                                    .toURI()
                                    .toString());
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        } catch (ParseException wrong) {
            refuse(exchange, "invalid_request");
        }
    }

    private void token(HttpExchange exchange) throws IOException {
        try {
            HTTPRequest http = new HTTPRequest(HTTPRequest.Method.POST, URI.create(issuer + "/token"));
            http.setHeader("Content-Type", exchange.getRequestHeaders().getFirst("Content-Type"));
            http.setHeader("Authorization", exchange.getRequestHeaders().getFirst("Authorization"));
            http.setBody(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            TokenRequest request = TokenRequest.parse(http);
            AuthorizationCodeGrant grant = (AuthorizationCodeGrant) request.getAuthorizationGrant();
            AuthenticationRequest before = codes.remove(grant.getAuthorizationCode());
            boolean client = request.getClientAuthentication() instanceof ClientSecretBasic basic
                    && basic.getClientSecret().getValue().equals(SECRET);
            if (!client
                    || before == null
                    || !before.getRedirectionURI().equals(grant.getRedirectionURI())
                    || !CodeChallenge.compute(before.getCodeChallengeMethod(), grant.getCodeVerifier())
                            .equals(before.getCodeChallenge())) {
                refuse(exchange, client ? "invalid_grant" : "invalid_client");
                return;
            }
            json(exchange, answer(before));
        } catch (ParseException | JOSEException wrong) {
            refuse(exchange, "invalid_request");
        }
    }

    private String answer(AuthenticationRequest request) throws JOSEException {
        JWTClaimsSet.Builder builder = new JWTClaimsSet.Builder()
                .issuer(issuer)
                .audience(request.getClientID().getValue())
                .subject("person-1")
                .claim("nonce", Objects.requireNonNull(request.getNonce()).getValue())
                .issueTime(new Date())
                .expirationTime(Date.from(Instant.now().plusSeconds(60)));
        claims.accept(builder);
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID("one").build(), builder.build());
        token.sign(new RSASSASigner(key));
        return new OIDCTokenResponse(new OIDCTokens(token, new BearerAccessToken(), null))
                .toJSONObject()
                .toString();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
