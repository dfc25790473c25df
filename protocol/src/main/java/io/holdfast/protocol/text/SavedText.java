package io.holdfast.protocol.text;

import com.fasterxml.jackson.core.ErrorReportConfiguration;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.io.ContentReference;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.core.json.ByteSourceJsonBootstrapper;
import com.fasterxml.jackson.core.util.BufferRecycler;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a text file as any editor has saved it: settings, keys, passwords, user data. */
public final class SavedText {
    /** No such file is larger; a disk image that was named by mistake is. */
    private static final int MOST_BYTES = 4 << 20;

    private static final char MARK = '\uFEFF';

    /** A name, and then a # behind a blank. */
    private static final Pattern COMMENTED = Pattern.compile("\\h*+([\\w.-]++)(?=[\\h=:]).*\\h#.*");

    private static final Pattern QUOTED = Pattern.compile("\\h*+[\\w.-]++[\\h=:]++(\"[^\"]*+\"|'[^']*+')\\h*+");

    /** In hex: a sequence, its length, and how its first member begins. */
    private static final Pattern DER = Pattern.compile("30(?:[0-7].|80|81..|82....)(30|02010[013])");

    private SavedText() {}

    /** The file is not what {@link #read} takes. Its message is in English. */
    public static final class Unreadable extends IOException {
        private static final long serialVersionUID = 1L;

        /** What the file is instead. */
        public enum Kind {
            TOO_LARGE("has more than 4 MiB, and so is not the text that is needed here"),
            OTHER_ENCODING("is no text in UTF-8 or UTF-16; save it as UTF-8"),
            DER_CERTIFICATE(
                    "looks like a certificate in DER form; convert it with: openssl x509 -inform der -in FILE -out NEW.pem"),
            DER_KEY("looks like a key in DER form; convert it with: openssl pkey -inform der -in FILE -out NEW.pem"),
            PKCS12("looks like a PKCS #12 file; convert it with: openssl pkcs12 -nodes -in FILE -out NEW.pem");

            private final String words;

            Kind(String words) {
                this.words = words;
            }
        }

        private final String file;
        private final Kind kind;

        private Unreadable(Path file, Kind kind) {
            super(file + " " + kind.words);
            this.file = file.toString();
            this.kind = kind;
        }

        public String file() {
            return file;
        }

        public Kind kind() {
            return kind;
        }
    }

    /**
     * The text of a file in UTF-8 or UTF-16, without a byte order mark and with line feeds.
     *
     * @throws IOException also when it is in another encoding, which can't be told from its bytes
     */
    public static String read(Path file) throws IOException {
        byte[] bytes = bytes(file);
        try {
            String text =
                    encoding(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            if (text.indexOf('\0') >= 0) {
                throw noText(file, bytes);
            }
            return plain(text);
        } catch (CharacterCodingException | CharConversionException other) {
            throw noText(file, bytes);
        }
    }

    /** The same for a text that somebody has pasted, or that a script has read without care. */
    public static String plain(String text) {
        // Files that were joined by cat have a mark at the beginning of each.
        String lines = text.replace("\r\n", "\n").replace('\r', '\n').replace("\n" + MARK, "\n");
        return !lines.isEmpty() && lines.charAt(0) == MARK ? lines.substring(1) : lines;
    }

    /** A password or a key that stands alone in its file. */
    public static String secret(Path file) throws IOException {
        return trimmed(read(file));
    }

    /** Certificates and keys, without the blanks around their lines at which readers of PEM stop. */
    public static String pem(Path file) throws IOException {
        return read(file).replaceAll("(?m)^\\h+|\\h+$", "");
    }

    /** Settings, with their names in small letters, and without blanks around names and values. */
    public static Properties properties(Path file) throws IOException {
        String text = read(file);
        try {
            return properties(text);
        } catch (IOException wrong) {
            throw new IOException(file + ": " + wrong.getMessage(), wrong);
        }
    }

    /** As {@link #properties(Path)}. */
    public static Properties properties(String text) throws IOException {
        requireNoComments(plain(text));
        Properties settings = new Properties();
        // Told in the order of the lines, so the last one counts, however its name is written.
        Properties lines = new Properties() {
            @Override
            public synchronized Object put(Object name, Object value) {
                return settings.put(
                        trimmed(name.toString()).toLowerCase(Locale.ROOT), unquoted(trimmed(value.toString())));
            }
        };
        try {
            // Properties knows only ASCII's blanks: a comment behind another one would become a setting.
            lines.load(new StringReader(
                    plain(text).replaceAll("(?m)^\\h+", "").replaceAll("(?m)^([\\w.-]+)\\h+=", "$1=")));
        } catch (IllegalArgumentException escape) {
            throw new IOException(escape.getMessage() + "; write \\\\ for one backslash", escape);
        }
        return settings;
    }

    /** The comment would become part of the value, and a manager would begin empty in a folder of that name. */
    private static void requireNoComments(String text) throws IOException {
        String[] lines = text.split("\n", -1);
        for (int index = 0; index < lines.length; index++) {
            Matcher line = COMMENTED.matcher(lines[index]);
            if (line.matches() && !QUOTED.matcher(lines[index]).matches()) {
                throw new IOException("line " + (index + 1) + " has a # behind the value of " + line.group(1)
                        + "; put a comment on a line of its own, or write \\# if it belongs to the value");
            }
        }
    }

    /** A value as a line of settings must have it, to be read the same again. */
    public static String escaped(String value) {
        return value.replace("\\", "\\\\").replaceAll("(?<=\\h)#", "\\\\#");
    }

    /** People quote a value as in a shell. The quotes would become part of a folder's name. */
    private static String unquoted(String value) {
        return value.matches("\"[^\"]*\"|'[^']*'") ? value.substring(1, value.length() - 1) : value;
    }

    /** Also without the blank that doesn't break, which web pages and word processors leave behind. */
    private static String trimmed(String text) {
        return text.replaceAll("^[\\h\\v]+|[\\h\\v]+$", "");
    }

    private static byte[] bytes(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) {
                throw new Unreadable(file, Unreadable.Kind.TOO_LARGE);
            }
            return bytes;
        }
    }

    /**
     * Which Unicode encoding these bytes have, with or without a byte order mark.
     *
     * @throws IOException when they begin as none of them does
     */
    public static Charset encoding(byte[] bytes) throws IOException {
        try (IOContext context = new IOContext(
                StreamReadConstraints.defaults(),
                StreamWriteConstraints.defaults(),
                ErrorReportConfiguration.defaults(),
                new BufferRecycler(),
                ContentReference.unknown(),
                false)) {
            return Charset.forName(new ByteSourceJsonBootstrapper(context, bytes, 0, bytes.length)
                    .detectEncoding()
                    .getJavaName());
        }
    }

    private static IOException noText(Path file, byte[] bytes) {
        Matcher der = DER.matcher(HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, 8)));
        return new Unreadable(
                file,
                switch (der.lookingAt() ? der.group(1) : "") {
                    case "" -> Unreadable.Kind.OTHER_ENCODING;
                    case "30" -> Unreadable.Kind.DER_CERTIFICATE;
                    case "020103" -> Unreadable.Kind.PKCS12;
                    default -> Unreadable.Kind.DER_KEY;
                });
    }
}
