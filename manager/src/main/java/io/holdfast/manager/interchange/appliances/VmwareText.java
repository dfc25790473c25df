package io.holdfast.manager.interchange.appliances;

import io.holdfast.protocol.text.SavedText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A VMX file, a VMDK descriptor or a manifest. It is in Unicode, unless a line of its own names another encoding. */
final class VmwareText {
    private static final Pattern ENCODING = Pattern.compile("(?m)^\\.?encoding\\h*+=\\h*+\"(\\w[\\w.-]*+)\"");

    private VmwareText() {}

    /** Refuses bytes that are no characters in that encoding. */
    static String of(String name, byte[] content) {
        try {
            return SavedText.plain(encoding(content)
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString());
        } catch (IOException | UnsupportedCharsetException unreadable) {
            throw ApplianceText.ENCODING.refusal(name);
        }
    }

    /** What is legible of any bytes. That tells what a file is, and must not become a name or a setting. */
    static String legible(byte[] content) {
        try {
            return SavedText.plain(new String(content, encoding(content)));
        } catch (IOException | UnsupportedCharsetException unreadable) {
            return new String(content, StandardCharsets.US_ASCII);
        }
    }

    private static Charset encoding(byte[] content) throws IOException {
        String plain = new String(content, StandardCharsets.ISO_8859_1);
        Matcher named = ENCODING.matcher(plain);
        // An editor that has written a byte order mark has not changed the line that names the encoding.
        return !plain.startsWith("\357\273\277") && named.find()
                ? Charset.forName(named.group(1))
                : SavedText.encoding(content);
    }
}
