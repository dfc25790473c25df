package io.holdfast.manager.sites;

/**
 * The site witness that this site shares with a peer site.
 *
 * @param address host:port
 */
public record PeerWitness(String address, String sealedCode) {
    String url() {
        return "http://" + address;
    }
}
