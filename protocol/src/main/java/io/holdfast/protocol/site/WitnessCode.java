package io.holdfast.protocol.site;

import java.util.HexFormat;

/** The secret of a site witness. The managers of both sites have it. Hosts get a key that only fetches grants. */
public record WitnessCode(String text) {
    public static final String FORM = "[0-9a-f]{40}";

    private static final int BYTES = 20;

    public WitnessCode {
        if (!text.matches(FORM)) {
            throw new IllegalArgumentException("the code of a site witness has 40 hexadecimal digits");
        }
    }

    public static WitnessCode random() {
        return new WitnessCode(Question.randomHex(BYTES));
    }

    public byte[] key(Question.Kind kind, String plan) {
        return Question.mac(HexFormat.of().parseHex(text), kind + " " + plan);
    }

    /** Lets two sites see that they have the same witness. It is no secret. */
    public String fingerprint() {
        return HexFormat.of().formatHex(Question.mac(HexFormat.of().parseHex(text), "fingerprint"), 0, BYTES);
    }

    @Override
    public String toString() {
        return fingerprint();
    }
}
