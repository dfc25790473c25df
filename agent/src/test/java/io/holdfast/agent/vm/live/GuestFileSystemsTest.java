package io.holdfast.agent.vm.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.GuestFileSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GuestFileSystemsTest {
    @Test
    void theFullestIsToldButNotWhatIsAlwaysFull() {
        GuestFileSystem fullest = GuestFileSystems.fullest("""
                {"return": [
                 {"mountpoint": "/", "type": "ext4", "used-bytes": 10, "total-bytes": 100, "disk": [{"bus": 0}]},
                 {"mountpoint": "D:\\\\", "type": "NTFS", "used-bytes": 93, "total-bytes": 100},
                 {"mountpoint": "/snap/core/1", "type": "squashfs", "used-bytes": 5, "total-bytes": 5},
                 {"mountpoint": "E:\\\\", "type": "CDFS", "used-bytes": 5, "total-bytes": 5},
                 {"mountpoint": "System Reserved", "type": "NTFS", "used-bytes": 99, "total-bytes": 100},
                 {"mountpoint": "/old", "type": "xfs"}]}""").orElseThrow();

        assertThat(fullest.getMountPoint()).isEqualTo("D:\\");
        assertThat(fullest.getUsedPercent()).isEqualTo(93);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "{\"return\": {}}",
                "{\"return\": [null, {}]}",
                "{\"return\": [{\"mountpoint\": \"/\", \"used-bytes\": 1e99, \"total-bytes\": 1}]}",
                "{\"error\": {\"class\": \"CommandNotFound\"}}"
            })
    void nonsenseIsNoFigure(String said) {
        assertThat(GuestFileSystems.fullest(said)).isEmpty();
    }
}
