package io.holdfast.agent.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class MountTest {
    private static final String TABLE = """
            25 1 8:2 / / rw,relatime shared:1 - ext4 /dev/sda2 rw
            40 25 0:40 / /srv/vm\\040disks rw shared:9 - autofs systemd-1 rw,fd=5
            41 40 0:41 / /srv/vm\\040disks rw shared:10 - nfs4 filer:/vms rw,vers=4.2,hard,clientaddr=10.0.2.7,addr=10.0.2.2
            42 25 0:42 / /srv/gluster rw - fuse.glusterfs node:/vms rw,user_id=0
            """;

    @Test
    void theTopmostMountAboveThePathTellsItsServer() {
        Mount nfs = Mount.in(TABLE, "/srv/vm disks/fast").orElseThrow();
        assertThat(nfs.servers()).containsExactly("10.0.2.2");
        assertThat(nfs.unboundedWrites()).isTrue();

        Mount other = Mount.in(TABLE, "/srv/gluster").orElseThrow();
        assertThat(other.servers()).isEmpty();
        assertThat(other.unboundedWrites()).isTrue();

        assertThat(Mount.in(TABLE, "/srv/gluster2").orElseThrow().unboundedWrites())
                .isFalse();
    }

    @Test
    void theKernelsOwnTableIsRead() throws IOException {
        assertThat(Mount.of(Path.of("/proc/self")).orElseThrow().type()).isEqualTo("proc");
    }
}
