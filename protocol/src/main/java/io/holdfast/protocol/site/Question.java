package io.holdfast.protocol.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * One line to a giver of site leases: {@code FORMAT KIND PLAN HOME TURN NONCE SEAL}. The seal of the answer covers the
 * question with its nonce, so no answer serves twice.
 */
public record Question(Kind kind, String plan, Standing standing, String nonce) {
    private static final String FORMAT = "1";
    private static final String NUMBER = "(\\d{1,18})";
    private static final Pattern LINE =
            Pattern.compile(FORMAT + " (GRANT|TELL) ([\\w-]{1,64}) " + NUMBER + " " + NUMBER + " (\\w{32}) \\w{64}");
    private static final Pattern ANSWER = Pattern.compile(NUMBER + " " + NUMBER + " " + NUMBER + " \\w{64}");
    private static final String OTHER_FORMAT = "other-format";
    private static final String NOT_KNOWN = "not-known";
    private static final SecureRandom RANDOM = new SecureRandom();

    public enum Kind {
        /** A host asks for a grant. It has one if the answer {@link Standing#grants} its home. */
        GRANT,
        /** A manager tells the witness how a plan stands. */
        TELL
    }

    /** @param quietMillis since the giver's last grant for the plan, or its start */
    public record Answer(Standing standing, long quietMillis) {}

    public static Question of(Kind kind, String plan, Standing standing) {
        return new Question(kind, plan, standing, randomHex(16));
    }

    public String line(byte[] key) {
        String text = FORMAT + " " + kind + " " + plan + " " + standing.home() + " " + standing.turn() + " " + nonce;
        return text + " " + HexFormat.of().formatHex(mac(key, text));
    }

    /**
     * The answer to a line. The giver hears only of one whose seal is right.
     *
     * @param codes by plan
     */
    public static String answer(
            String line, Function<String, Optional<WitnessCode>> codes, Function<Question, Optional<Answer>> giver) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            return OTHER_FORMAT;
        }
        Question asked = new Question(Kind.valueOf(parts.group(1)), parts.group(2), standing(parts, 3), parts.group(5));
        return codes.apply(asked.plan)
                .map(code -> code.key(asked.kind, asked.plan))
                .filter(key -> same(line, asked.line(key)))
                .flatMap(key -> giver.apply(asked).map(answer -> asked.sealed(answer, key)))
                .orElse(NOT_KNOWN);
    }

    /** @throws IOException it is no answer of the key's owner to this very question */
    public Answer read(String line, byte[] key) throws IOException {
        Matcher parts = ANSWER.matcher(line);
        if (parts.matches()) {
            Answer answer = new Answer(standing(parts, 1), Long.parseLong(parts.group(3)));
            if (same(line, sealed(answer, key))) {
                return answer;
            }
        }
        throw new IOException(
                switch (line) {
                    case OTHER_FORMAT ->
                        "it does not know format " + FORMAT + " of the site lease; upgrade the older side";
                    case NOT_KNOWN -> "it has another code, or does not serve this plan";
                    default -> "its answer has a wrong seal";
                });
    }

    private String sealed(Answer answer, byte[] key) {
        String text = answer.standing.home() + " " + answer.standing.turn() + " " + answer.quietMillis;
        return text + " " + HexFormat.of().formatHex(mac(key, line(key) + " " + text));
    }

    private static Standing standing(Matcher parts, int group) {
        return new Standing(Long.parseLong(parts.group(group)), Long.parseLong(parts.group(group + 1)));
    }

    private static boolean same(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(UTF_8), other.getBytes(UTF_8));
    }

    static String randomHex(int bytes) {
        byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    static byte[] mac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks HMAC-SHA256", e);
        }
    }
}
