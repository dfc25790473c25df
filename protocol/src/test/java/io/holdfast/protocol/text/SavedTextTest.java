package io.holdfast.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {
    @TempDir
    Path folder;

    private Path saved(String text, String encoding) throws IOException {
        return Files.write(folder.resolve("saved"), text.getBytes(Charset.forName(encoding)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void marksAndLineEndsMakeNoDifference(String encoding) throws IOException {
        for (String mark : List.of("", "\uFEFF")) {
            for (String end : List.of("\n", "\r\n", "\r")) {
                assertThat(SavedText.read(saved(mark + "# 北京" + end + "  a: b " + end, encoding)))
                        .isEqualTo("# 北京\n  a: b \n");
                assertThat(SavedText.secret(saved(mark + " Open Sesame " + end, encoding)))
                        .isEqualTo("Open Sesame");
            }
        }
    }

    @Test
    void blanksAndCapitalsAroundASettingMakeNoDifference() throws IOException {
        String text =
                "\uFEFF# one\n\u3000# two\nstate=/old\n STATE\u00a0= /var/My State \t\n\uFEFFManager.ID=\u00a0M1\u00a0\n";

        assertThat(SavedText.properties(saved(text, "UTF-8")))
                .isEqualTo(Map.of("state", "/var/My State", "manager.id", "M1"));
    }

    @Test
    void quotesAroundAValueAreNoPartOfIt() throws IOException {
        assertThat(SavedText.properties("a=\"/var/x\"\nb='on'\nc=\"x\" \"y\"\n"))
                .isEqualTo(Map.of("a", "/var/x", "b", "on", "c", "\"x\" \"y\""));
    }

    @Test
    void commentBehindAValueIsRefusedWithoutQuotingTheValue() throws IOException {
        for (String line :
                List.of("state=/srv/big   # why", "state = \"/srv/big\"\t#why", "state= # big", "state: big #")) {
            assertThatThrownBy(() -> SavedText.properties("a=b\n" + line + "\n"))
                    .hasMessageContainingAll("line 2", "state", "line of its own")
                    .hasMessageNotContaining("big");
        }
        assertThat(SavedText.properties(" # a=b # c\na=x#1\nb=\"x #2\"\nc=x \\#3\nd=#4\n"))
                .isEqualTo(Map.of("a", "x#1", "b", "x #2", "c", "x #3", "d", "#4"));
        assertThat(SavedText.properties("a=" + SavedText.escaped("x\\y #1"))).isEqualTo(Map.of("a", "x\\y #1"));
    }

    @Test
    void whatWouldBeMisreadIsRefusedByItsName() {
        assertThatThrownBy(() -> SavedText.read(saved("name=北京", "GBK"))).hasMessageContainingAll("saved", "UTF-8");
        assertThatThrownBy(() -> SavedText.read(saved("a=b\0c", "UTF-8"))).hasMessageContaining("UTF-8");
        assertThatThrownBy(() -> SavedText.read(saved("\0a\0\0", "UTF-8"))).hasMessageContaining("UTF-8");
        assertThatThrownBy(() -> SavedText.read(saved("x".repeat(5 << 20), "UTF-8")))
                .hasMessageContaining("4 MiB");
        assertThatThrownBy(() -> SavedText.properties(saved("a=C:\\users", "UTF-8")))
                .hasMessageContainingAll("saved", "backslash");
    }

    @Test
    void binaryCertificatesAndKeysAreNamedWithTheirConversion() throws IOException {
        for (var form : Map.of(
                        "308203003082",
                        "openssl x509",
                        "30820900020103",
                        "openssl pkcs12",
                        "308187020100",
                        "openssl pkey")
                .entrySet()) {
            Path file = Files.write(folder.resolve("binary"), HexFormat.of().parseHex(form.getKey()));
            assertThatThrownBy(() -> SavedText.read(file)).hasMessageContaining(form.getValue());
        }
    }
}
