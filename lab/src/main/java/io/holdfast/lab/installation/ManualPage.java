package io.holdfast.lab.installation;

import io.holdfast.lab.system.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A page of the manual as a reader types it. A fenced block counts when it says on which machines it is typed, and
 * perhaps until which pattern is seen:
 *
 * <pre>
 * ```sh server2 server3
 * ```sh server1 until server3 +ok
 * </pre>
 *
 * A remark before it, which readers do not see, says what has happened to a machine by then:
 *
 * <pre>
 * &lt;!-- server2 is a new machine -->
 * </pre>
 */
public final class ManualPage {

    private static final Pattern BLOCK = Pattern.compile(
            "(?:^<!-- (server\\d) is a new machine -->\\R)?^```sh ((?:server\\d ?)+)(?:until ([^\\n]+))?\\R(.*?)^```$",
            Pattern.MULTILINE | Pattern.DOTALL);

    private static final int TITLE = 100;

    private ManualPage() {}

    /**
     * A block.
     *
     * @param replaced the machine that is a new one by then, with nothing but Debian on its disk
     * @param machines where it is typed, in this order
     * @param until it is typed again until its output has this in it
     * @param text as printed on the page
     */
    public record Block(Optional<String> replaced, List<String> machines, Optional<Pattern> until, String text) {

        /** One line, as at a prompt. */
        public String title() {
            String line = text.strip().replaceAll("\\s*\\R", "; ");
            return String.join(", ", machines) + "# " + (line.length() > TITLE ? line.substring(0, TITLE) + "…" : line);
        }

        /** What a reader types for it: each command once on each machine, however many lines it has. */
        public int commands() {
            return machines.size()
                    * (int) text.replace("\\\n", " ")
                            .lines()
                            .filter(line -> !line.isBlank() && !line.startsWith("#"))
                            .count();
        }
    }

    /**
     * The path of a guide in that checkout. Earlier commits have the guides directly in {@code docs}, and scripts name
     * them so. Any other path stays as it is.
     */
    public static Path in(Path checkout, Path page) {
        List<Path> places = Stream.of("docs/guides", "docs")
                .map(folder -> Path.of(folder, String.valueOf(page.getFileName())))
                .toList();
        return places.stream()
                .filter(place -> places.contains(page.normalize()) && Files.exists(checkout.resolve(place)))
                .findFirst()
                .orElse(page);
    }

    /** The blocks of that page in their order. @throws LabException when it can't be read or has none */
    public static List<Block> read(Path page) {
        return read(page, text -> text);
    }

    /** The same, with other names in it. */
    public static List<Block> read(Path page, UnaryOperator<String> named) {
        try {
            List<Block> blocks = of(named.apply(Files.readString(page)));
            if (blocks.isEmpty()) {
                throw new LabException(page + " has no block that says where it is typed (```sh server1)");
            }
            return blocks;
        } catch (IOException e) {
            throw new LabException("the page " + page + " can't be read: " + e.getMessage(), e);
        }
    }

    /** Only the blocks of one alternative, such as {@code ```sh nfs server1}. {@link #read} leaves them out. */
    public static List<Block> variant(Path page, String name) {
        return read(
                page, text -> text.replace("```sh server", "```text server").replace("```sh " + name + " ", "```sh "));
    }

    public static List<Block> of(String page) {
        return BLOCK.matcher(page).results().map(ManualPage::block).toList();
    }

    private static Block block(MatchResult found) {
        return new Block(
                Optional.ofNullable(found.group(1)),
                List.of(found.group(2).strip().split(" ", -1)),
                Optional.ofNullable(found.group(3)).map(Pattern::compile),
                found.group(4));
    }
}
