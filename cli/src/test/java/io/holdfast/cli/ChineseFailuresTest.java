package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.client.ExitCode;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChineseFailuresTest {
    private final RecordedServer server = new RecordedServer();

    @AfterEach
    void stop() {
        server.close();
    }

    /** Also notices when a new picocli words a message differently. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            token | say what to do with tokens: list, add or remove | 请指定要对令牌执行的操作：list、add 或 remove
            token | See: holdfast token --help | 参见：holdfast token --help
            event list --limit 12345 | --limit is 12345, but must be | --limit 的值为 12345，
            vm set a --memory {1} | --memory: '{1}' is no size; | --memory：“{1}”不是有效的大小
            vm set a --max-memory 20 | option '--max-memory': '20' would be 20 bytes | 选项 '--max-memory' 的值无效：“20”只表示 20 字节
            vm set a --cpu-reservation x | '--cpu-reservation': write a number of cores | 的值无效：请填写核数
            vm list --zzz | Unknown option: '--zzz' | 未知选项：'--zzz'
            vm list --zzz --yyy | Unknown options: | 未知选项：'--zzz', '--yyy'
            vm list --jso | Possible solutions: --json | 您是否想输入：--json？
            vm shutdown | Unmatched argument at index 1: 'shutdown' | 无法识别的命令或多余的参数：'shutdown'
            vm shutdown a | Did you mean: holdfast vm stop? | 您是否想输入：holdfast vm stop？
            vm sta a | " or " | " 或 "
            vm show | Missing required parameter: 'NAME' | 缺少必需的参数：'NAME'
            vm password | Missing required parameters: | 缺少必需的参数：'NAME', 'USER'
            host confirm-isolation a --reason x | Missing required option: | 缺少必需的选项：'--confirm
            vm set a --notes | Expected parameter for option '--notes' | 选项 '--notes' 缺少值
            vm set a --notes x --notes y | should be specified only once | 只能指定一次
            vm set a --cpu-shares high | 'high' is not a whole number | 选项 '--cpu-shares' 的值无效：“high”不是整数
            """)
    void aMistakeIsToldInTheLanguageThatIsAskedBehindIt(String typed, String english, String chinese) {
        Run run = Run.of(server, typed + " --language zh");

        assertThat(Run.of(server, typed + " --language en").err()).contains(english);
        assertThat(run.err()).contains(chinese);
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void theLocaleChoosesTheLanguageAlsoWhenTheOptionIsWrong() {
        Map<String, String> chinese = Map.of("LANG", "zh_CN.UTF-8", "HOLDFAST_SERVER", server.url());

        assertThat(Run.with(chinese, "vm", "list", "--language", "de").err()).contains("只支持 en 和 zh");
        assertThat(Run.with(chinese, "vm", "set", "a", "--notes").err()).contains("选项 '--notes'", "缺少值");
    }

    @Test
    void aFileInGbkIsRefusedInChinese(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("a.txt"), "--notes 财务", Charset.forName("GBK"));

        assertThat(Run.of(server, "vm set a @" + file + " --language zh").err()).contains("a.txt", "请另存为 UTF-8");
    }

    @Test
    void aServerThatIsNoManagerIsToldOfInChinese() {
        server.text("GET /vms/a", 200, "<html>").text("GET /vms/b", 502, "<html>");

        assertThat(Run.of(server, "vm show a --language zh").err()).contains("服务器的应答不是 JSON");
        assertThat(Run.of(server, "vm show b --language zh").err()).contains("HTTP 状态码 502");
    }
}
