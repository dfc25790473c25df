package io.holdfast.lab.everyday;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Adds signed backups to a repository, as copies of a real backup's manifest. Restic takes about a second for each
 * snapshot, so its files are written here, as its design document describes them.
 */
final class AgedRepository {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int BLOCK = 16;
    private static final BigInteger PRIME = BigInteger.TWO.pow(130).subtract(BigInteger.valueOf(5));
    private static final BigInteger CLAMP = new BigInteger("0ffffffc0ffffffc0ffffffc0fffffff", 16);

    private final Path folder;
    private final String password;
    private final byte[] signingKey;
    private final ObjectNode model;
    private final SecureRandom random = new SecureRandom();

    /** @param signingKey the site's, in hex */
    AgedRepository(Path folder, String password, String signingKey) {
        this.folder = folder;
        this.password = password;
        this.signingKey = HexFormat.of().parseHex(signingKey);
        model = (ObjectNode) restic("snapshots --json --tag holdfast-vm").get(0);
        model.remove(List.of("id", "short_id"));
    }

    /** One backup for each of these times. */
    void add(String policy, Supplier<String> vmIds, List<Long> takenMillis) {
        try {
            JsonNode key = restic("cat masterkey");
            for (long taken : takenMillis) {
                byte[] file = sealed(key, JSON.writeValueAsBytes(copy(policy, vmIds.get(), taken)));
                Files.write(folder.resolve("snapshots").resolve(sha256(file)), file);
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new LabException("the repository " + folder + " can't be aged: " + e.getMessage(), e);
        }
    }

    long snapshots() {
        return Shell.run("ls", "-U", folder.resolve("snapshots").toString())
                .lines()
                .count();
    }

    private JsonNode restic(String arguments) {
        try {
            return JSON.readTree(Shell.feed(
                    password,
                    List.of(
                            "sh",
                            "-c",
                            "restic -q -r $0 --no-lock --no-cache $1 2>/dev/null",
                            folder.toString(),
                            arguments)));
        } catch (IOException e) {
            throw new LabException("restic " + arguments + " has printed no JSON: " + e.getMessage(), e);
        }
    }

    private ObjectNode copy(String policy, String vmId, long taken) throws GeneralSecurityException {
        Map<String, String> tags = new TreeMap<>();
        for (JsonNode tag : model.path("tags")) {
            String[] pair = tag.asText().split("=", 2);
            tags.put(pair[0], pair[pair.length - 1]);
        }
        tags.keySet().removeAll(List.of("signature", "rank"));
        tags.putAll(Map.of(
                "backup",
                UUID.randomUUID().toString(),
                "vm",
                vmId,
                "name",
                "build-" + taken,
                "policy",
                policy,
                "taken",
                String.valueOf(taken)));
        tags.put("signature", signature(tags));
        ObjectNode copy = model.deepCopy();
        ArrayNode words = copy.putArray("tags");
        tags.forEach((name, value) -> words.add(name.equals(value) ? name : name + "=" + value));
        return copy;
    }

    /** The stored form, as every release since 0.2.0 writes it. */
    private String signature(Map<String, String> tags) throws GeneralSecurityException {
        String digest = sha256(tags.entrySet().stream()
                .map(tag -> tag.getKey() + "=" + tag.getValue().length() + ":" + tag.getValue())
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8));
        String signed = Stream.concat(
                        Stream.of("backup", "vm", "name", "policy", "taken", "content")
                                .map(name -> tags.getOrDefault(name, "")),
                        Stream.of(digest))
                .map(field -> field.length() + ":" + field)
                .collect(Collectors.joining());
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(signingKey, "HmacSHA256"));
        return HexFormat.of().formatHex(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8)));
    }

    /** A nonce, the text under AES-CTR, and its Poly1305-AES. */
    private byte[] sealed(JsonNode key, byte[] plain) throws GeneralSecurityException {
        byte[] nonce = new byte[BLOCK];
        random.nextBytes(nonce);
        byte[] body = counterMode(key.path("encrypt"), nonce, plain);
        BigInteger factor = littleEndian(decoded(key.at("/mac/r")), 0, BLOCK).and(CLAMP);
        BigInteger sum = BigInteger.ZERO;
        for (int at = 0; at < body.length; at += BLOCK) {
            int length = Math.min(BLOCK, body.length - at);
            sum = sum.add(littleEndian(body, at, length).setBit(Byte.SIZE * length))
                    .multiply(factor)
                    .mod(PRIME);
        }
        sum = sum.add(littleEndian(counterMode(key.at("/mac/k"), nonce, new byte[BLOCK]), 0, BLOCK));
        ByteBuffer file =
                ByteBuffer.allocate(body.length + 2 * BLOCK).put(nonce).put(body);
        for (int at = 0; at < BLOCK; at++) {
            file.put(sum.shiftRight(Byte.SIZE * at).byteValue());
        }
        return file.array();
    }

    private static byte[] counterMode(JsonNode key, byte[] nonce, byte[] plain) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(decoded(key), "AES"), new IvParameterSpec(nonce));
        return cipher.doFinal(plain);
    }

    private static BigInteger littleEndian(byte[] bytes, int from, int length) {
        byte[] reversed = new byte[length];
        for (int at = 0; at < length; at++) {
            reversed[at] = bytes[from + length - 1 - at];
        }
        return new BigInteger(1, reversed);
    }

    private static byte[] decoded(JsonNode base64) {
        return Base64.getDecoder().decode(base64.asText());
    }

    private static String sha256(byte[] bytes) throws GeneralSecurityException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }
}
