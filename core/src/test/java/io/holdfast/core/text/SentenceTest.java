package io.holdfast.core.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What people read is in one language, however many messages stand inside each other. */
class SentenceTest {
    /** Two Latin words in a row, outside of a quotation. Units and terms stand alone. */
    private static final Pattern LATIN_SENTENCE = Pattern.compile("\\b[a-z]+ [a-z]+\\b");

    private static final Pattern QUOTATION = Pattern.compile("“[^”]*”|\"[^\"]*\"");
    private static final Pattern CHINESE = Pattern.compile("[\\u4e00-\\u9fff]");
    private static final Pattern CLASS_NAME =
            Pattern.compile("\\b[A-Z][a-z]+[A-Z][A-Za-z]+\\b|Exception\\b|\\bio\\.holdfast\\b");

    private static List<Text> texts() {
        return Stream.<Text[]>of(Message.values(), Phrase.values(), Refusal.values())
                .flatMap(Stream::of)
                .toList();
    }

    /**
     * Every message inside every other one would be 50,000 sentences of the same sort: each stands once in each place.
     */
    @Test
    void everyMessageWithOthersInsideItIsInOneLanguage() {
        List<Text> all = texts();
        List<Message> messages = List.of(Message.values());
        for (int index = 0; index < all.size(); index++) {
            Message inner = messages.get((index + 1) % messages.size());
            Message innermost = messages.get((index + 2) % messages.size());
            String nested = inner.asArgument(Collections.nCopies(
                    inner.arity(), innermost.asArgument(Collections.nCopies(innermost.arity(), "host1"))));
            List<String> arguments = Collections.nCopies(all.get(index).arity(), nested);
            isInOneLanguage(all.get(index), arguments);
        }
    }

    @Test
    void everyMessageWithNamesIsInOneLanguage() {
        for (Text message : texts()) {
            List<String> arguments = new ArrayList<>();
            for (int index = 0; index < message.arity(); index++) {
                arguments.add("host" + index);
            }
            isInOneLanguage(message, arguments);
        }
    }

    private static void isInOneLanguage(Text message, List<String> arguments) {
        String whole = message.chinese(arguments);
        // Inner quotations go first, because an argument may itself stand between quotation marks.
        for (String argument : arguments) {
            String inner = Sentence.fill("{0}", List.of(argument), true);
            whole = whole.replace(inner, QUOTATION.matcher(inner).replaceAll(""));
        }
        String chinese = QUOTATION.matcher(whole).replaceAll("");
        assertThat(LATIN_SENTENCE.matcher(chinese).results().map(found -> found.group()))
                .as(message + ": " + chinese)
                .isEmpty();
        String english = message.english(arguments);
        assertThat(CHINESE.matcher(english).find()).as(english).isFalse();
        assertThat(english + chinese).doesNotContain("⟨", "⟩", "¦", "{");
        assertThat(CLASS_NAME.matcher(english).results().map(found -> found.group()))
                .as(message + ": " + english)
                .isSubsetOf("MiB", "expiryMillis");
    }

    @Test
    void anInnerMessageIsShownInTheLanguageOfTheOuterOne() {
        List<String> arguments = List.of("vm1", Message.WAIT_NO_PROOF.asArgument("host1"));
        assertThat(Message.ALARM_VM_DOWN.english(arguments))
                .isEqualTo(
                        "vm1 is down: host host1 is not proven isolated from its disks yet, so a restart elsewhere could corrupt them; fencing is still being tried");
        assertThat(Message.ALARM_VM_DOWN.chinese(arguments)).isEqualTo("vm1 未运行：尚未证明主机 host1 已与磁盘隔离；仍在继续获取各种证明");
    }

    @Test
    void wordsFromElsewhereAreQuotedInChinese() {
        List<String> arguments = List.of("vm1", "host1", "no such kernel");
        assertThat(Message.VM_START_FAILED.english(arguments))
                .isEqualTo("Starting vm1 on host host1 failed: no such kernel");
        assertThat(Message.VM_START_FAILED.chinese(arguments)).isEqualTo("在主机 host1 上启动 vm1 失败：“no such kernel”");
    }

    @Test
    void namesOfJavaClassesAreNotShown() {
        String error =
                "can't start web1: java.io.IOException: io.holdfast.agent.Broken no such file a.b.c /x/y.Z 10.0.0.1";
        assertThat(Message.VM_START_FAILED.english(List.of("web1", "host1", error)))
                .isEqualTo("Starting web1 on host host1 failed: can't start web1: no such file a.b.c /x/y.Z 10.0.0.1");
        assertThat(Message.VM_START_FAILED.english(List.of("web1", "host1", "java.lang.NullPointerException")))
                .endsWith("failed: ?");
    }

    @Test
    void wordsFromElsewhereCannotPassForAMessageInsideAnother() {
        String inner = Message.WAIT_START_FAILED_EVERYWHERE.asArgument("a⟩b¦⟨c");
        Sentence read = Sentence.read(inner);
        assertThat(read).isEqualTo(new Sentence(Message.WAIT_START_FAILED_EVERYWHERE, List.of("a>b|<c")));
        assertThat(Sentence.read("⟨NO_SUCH_MESSAGE⟩")).isNull();
        assertThat(Sentence.read("⟨WAIT_NO_PROOF¦⟨host1⟩")).isNull();
        assertThat(Sentence.read("⟩⟨")).isNull();
    }
}
