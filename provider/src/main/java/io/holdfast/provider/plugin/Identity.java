package io.holdfast.provider.plugin;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.stream.Stream;

/**
 * The key of one process, with a certificate for {@code localhost} that it signs itself. The JDK can't write one, and
 * Bouncy Castle's signed jars would be checked anew at each of the many starts.
 */
public record Identity(PrivateKey key, X509Certificate certificate) {
    private static final int SEQUENCE = 0x30;
    private static final int SET = 0x31;
    private static final int INTEGER = 0x02;
    private static final int BITS = 0x03;
    private static final int OCTETS = 0x04;
    private static final int OBJECT_ID = 0x06;
    private static final int UTF8 = 0x0c;
    private static final int UTC_TIME = 0x17;
    private static final int LONG_TIME = 0x18;
    private static final int VERSION = 0xa0;
    private static final int EXTENSIONS = 0xa3;
    private static final int DNS_NAME = 0x82;

    public static Identity make() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        // For P-256 the JDK first computes a table, which takes longer than all that the key is used for.
        generator.initialize(384);
        KeyPair keys = generator.generateKeyPair();
        byte[] ecdsaWithSha256 = der(SEQUENCE, objectId("2a8648ce3d040302"));
        byte[] commonName = der(SEQUENCE, objectId("550403"), text(UTF8, "localhost"));
        byte[] name = der(SEQUENCE, der(SET, commonName));
        byte[] otherNames = der(SEQUENCE, objectId("551d11"), der(OCTETS, der(SEQUENCE, text(DNS_NAME, "localhost"))));
        // The key ends with the process, so the certificate needs no end.
        byte[] validity = der(SEQUENCE, text(UTC_TIME, "700101000000Z"), text(LONG_TIME, "99991231235959Z"));
        byte[] content = der(
                SEQUENCE,
                der(VERSION, der(INTEGER, new byte[] {2})),
                der(INTEGER, new byte[] {1}),
                ecdsaWithSha256,
                name,
                validity,
                name,
                keys.getPublic().getEncoded(),
                der(EXTENSIONS, der(SEQUENCE, otherNames)));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        signature.update(content);
        return new Identity(
                keys.getPrivate(),
                read(der(SEQUENCE, content, ecdsaWithSha256, der(BITS, new byte[1], signature.sign()))));
    }

    /** @param encoded DER or PEM */
    public static X509Certificate read(byte[] encoded) throws GeneralSecurityException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    private static byte[] objectId(String hex) {
        return der(OBJECT_ID, HexFormat.of().parseHex(hex));
    }

    private static byte[] text(int tag, String text) {
        return der(tag, text.getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
