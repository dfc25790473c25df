package io.holdfast.agent.storage.directory;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class DirectoryDriverTest {
    @Test
    void noDiskIsSharedWhereQemuRewritesNeighbouringSectors() throws IOException {
        DirectoryDriver.requireShareable("nfs4");
        assertThatThrownBy(() -> DirectoryDriver.requireShareable("fuse.glusterfs"))
                .hasMessageContaining("undo the writes");
    }
}
