package io.holdfast.agent.uefi;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * Microsoft's Secure Boot certificates of 2023, which Debian's OVMF lacks. Each is added only beside the one of 2011
 * that it replaces, so a VM that does not trust Microsoft stays as it is.
 */
public final class SecureBootKeys {
    private static final UefiVariables.Name KEK = UefiVariables.name("8be4df61-93ca-11d2-aa0d-00e098032b8c", "KEK");
    private static final UefiVariables.Name DB = UefiVariables.name("d719b2cb-3d3a-4596-a3bc-dad00e67656f", "db");
    private static final UUID X509 = UUID.fromString("a5c059a1-94e4-4aa7-87b5-ab155c2bf072");
    private static final UUID MICROSOFT = UUID.fromString("77fa9abd-0359-4d32-bd60-28f4e78f784b");
    private static final int GUID_BYTES = 16;
    /** Of an EFI_SIGNATURE_LIST: its type, and the sizes of the list, of a further header and of each signature. */
    private static final int LIST_HEADER_BYTES = 28;

    /** @param replaces the SHA-1 thumbprint by which Microsoft names the certificate of 2011 */
    private record Successor(UefiVariables.Name variable, String replaces, String resource) {
        byte[] certificate() throws IOException {
            try (InputStream in = Objects.requireNonNull(SecureBootKeys.class.getResourceAsStream(resource))) {
                return CertificateFactory.getInstance("X.509")
                        .generateCertificate(in)
                        .getEncoded();
            } catch (CertificateException e) {
                throw new IOException("the agent's " + resource + " is damaged", e);
            }
        }
    }

    private static final List<Successor> ALL = List.of(
            new Successor(KEK, "31590bfd89c9d74ed087dfac66334b3931254b30", "microsoft-kek-2k-ca-2023.crt"),
            new Successor(DB, "580a6f4cc4e4b669b9ebdc1b2b3e087b80d0678d", "windows-uefi-ca-2023.crt"),
            new Successor(DB, "46def63b5ce61cf8ba0de2e6639c1019d0ed14f3", "microsoft-uefi-ca-2023.crt"));

    private SecureBootKeys() {}

    /** This image of the variables trusts a certificate of 2011, and not its successor. */
    public static boolean outdated(byte[] image) throws IOException {
        return !missing(new UefiVariables(image)).isEmpty();
    }

    /** The image with the missing certificates; the same bytes when none is missing. */
    public static byte[] enrolled(byte[] image) throws IOException {
        UefiVariables variables = new UefiVariables(image);
        List<Successor> missing = missing(variables);
        for (Successor successor : missing) {
            variables.append(successor.variable(), signatureList(successor.certificate()));
        }
        return missing.isEmpty() ? image : variables.image();
    }

    private static List<Successor> missing(UefiVariables variables) throws IOException {
        List<Successor> missing = new ArrayList<>();
        for (Successor successor : ALL) {
            Set<String> trusted =
                    thumbprints(variables.get(successor.variable()).orElse(new byte[0]));
            if (trusted.contains(successor.replaces()) && !trusted.contains(thumbprint(successor.certificate()))) {
                missing.add(successor);
            }
        }
        return missing;
    }

    private static Set<String> thumbprints(byte[] lists) throws IOException {
        Set<String> found = new HashSet<>();
        ByteBuffer in = UefiVariables.little(lists);
        for (int at = 0; at < lists.length; ) {
            int left = lists.length - at;
            int size = left < LIST_HEADER_BYTES ? 0 : in.getInt(at + GUID_BYTES);
            if (size < LIST_HEADER_BYTES || size > left) {
                throw new IOException("a list of Secure Boot keys is damaged");
            }
            int each = in.getInt(at + GUID_BYTES + 2 * Integer.BYTES);
            if (UefiVariables.guid(in, at).equals(X509) && each > GUID_BYTES) {
                for (int one = at + LIST_HEADER_BYTES; each <= at + size - one; one += each) {
                    found.add(thumbprint(Arrays.copyOfRange(lists, one + GUID_BYTES, one + each)));
                }
            }
            at += size;
        }
        return found;
    }

    private static byte[] signatureList(byte[] certificate) {
        int signature = GUID_BYTES + certificate.length;
        ByteBuffer list = UefiVariables.little(new byte[LIST_HEADER_BYTES + signature]);
        UefiVariables.putGuid(list, X509);
        list.putInt(list.capacity()).putInt(0).putInt(signature);
        UefiVariables.putGuid(list, MICROSOFT);
        return list.put(certificate).array();
    }

    private static String thumbprint(byte[] certificate) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(certificate));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-1", e);
        }
    }
}
