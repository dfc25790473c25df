package io.holdfast.manager.keys;

import java.util.List;

/**
 * How a KMIP server is reached.
 *
 * @param addresses HOST:PORT of its nodes, which are tried in this order
 * @param sealedClientKey by the {@code SecretBox}
 */
public record KeyServer(
        List<String> addresses, String caCertificate, String clientCertificate, String sealedClientKey) {
    public KeyServer {
        addresses = List.copyOf(addresses);
    }
}
