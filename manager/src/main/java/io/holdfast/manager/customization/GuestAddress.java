package io.holdfast.manager.customization;

import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.ProblemText;
import io.holdfast.manager.view.Fields;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;

/**
 * The static address of a guest's first network adapter.
 *
 * @param address with the length of its prefix, such as 192.0.2.10/24
 * @param gateway empty: none
 */
public record GuestAddress(String address, String gateway, List<String> nameServers) {
    private static final String LITERAL = "[0-9]+([.][0-9]+){3}|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*";

    public GuestAddress {
        address = unpadded(address);
        gateway = unpadded(gateway);
        nameServers = nameServers.stream().map(GuestAddress::unpadded).toList();
    }

    /** Java reads 010 as ten, and a guest's tools read it as eight. */
    private static String unpadded(String text) {
        return text.replaceAll("\\b0+\\B", "");
    }

    /** @throws ProblemException a field is no address */
    public static GuestAddress of(Fields fields) {
        String address = fields.text("address");
        int slash = address.indexOf('/');
        String bits = address.substring(slash + 1);
        int most = address.contains(":") ? 128 : 32;
        if (slash < 0
                || !isAddress(address.substring(0, slash))
                || !bits.matches("[0-9]{1,3}")
                || Integer.parseInt(bits) > most) {
            throw ProblemException.about(fields.path("address"), ProblemText.GUEST_ADDRESS, address);
        }
        String gateway = fields.text("gateway", "");
        if (!gateway.isEmpty()) {
            require(fields.path("gateway"), gateway);
        }
        List<String> servers = fields.has("nameServers") ? fields.texts("nameServers") : List.of();
        servers.forEach(server -> require(fields.path("nameServers"), server));
        fields.end();
        return new GuestAddress(address, gateway, servers);
    }

    private static void require(String field, String address) {
        if (!isAddress(address)) {
            throw ProblemException.about(field, ProblemText.GUEST_ADDRESS, address);
        }
    }

    static boolean isAddress(String text) {
        try {
            return text.matches(LITERAL) && !InetAddress.ofLiteral(text).isAnyLocalAddress();
        } catch (IllegalArgumentException none) {
            return false;
        }
    }

    String withoutPrefix() {
        return address.substring(0, address.indexOf('/'));
    }

    private int prefixBits() {
        return Integer.parseInt(address.substring(address.indexOf('/') + 1));
    }

    boolean ipv6() {
        return address.contains(":");
    }

    /** True also without a gateway. */
    boolean reachesGateway() {
        if (gateway.isEmpty()) {
            return true;
        }
        InetAddress router = InetAddress.ofLiteral(gateway);
        byte[] own = InetAddress.ofLiteral(withoutPrefix()).getAddress();
        if (own.length != router.getAddress().length) {
            return false;
        }
        int hostBits = own.length * Byte.SIZE - prefixBits();
        return (ipv6() && router.isLinkLocalAddress())
                || new BigInteger(1, own)
                                .xor(new BigInteger(1, router.getAddress()))
                                .bitLength()
                        <= hostBits;
    }
}
