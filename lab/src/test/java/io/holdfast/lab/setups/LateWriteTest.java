package io.holdfast.lab.setups;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LateWriteTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            qemu-system-x86 | 900  |             | true
            qemu-system-x86 | 1000 | notsent:100 | true
            qemu-system-x86 | 1000 | notsent:900 | false
            qemu-system-x86 | 300  |             | false
            ceph-osd        | 900  |             | false
            """)
    void onlyAWholeWriteThatQemuHasSentCounts(String program, int queued, String unsent, boolean held) {
        String sockets = """
                0      0      10.77.2.11:41000 10.77.2.12:3300 users:(("qemu-system-x86",pid=7,fd=20)) cubic rto:204
                0      %d   10.77.2.11:41002 10.77.2.13:6800 users:(("%s",pid=7,fd=21)) cubic rto:408 %s minrtt:0.03
                """.formatted(queued, program, unsent);

        assertThat(LateWrite.holdsWrite(sockets)).isEqualTo(held);
    }
}
