package io.holdfast.cli.vms;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.api.Api;
import java.util.List;
import org.junit.jupiter.api.Test;

class LiveMigrationTest {
    private static Api.Vm with(Api.Disk disk) {
        return new Api.Vm().liveMigration(true).disks(List.of(disk));
    }

    @Test
    void aPassthroughDeviceRulesItOut() {
        assertThat(LiveMigration.allowed(with(new Api.Disk()).devices(List.of(new Api.VmDevice().label("gpu")))))
                .isFalse();
    }

    @Test
    void aDiskOnLsiRulesItOut() {
        assertThat(LiveMigration.allowed(with(new Api.Disk()).hardware(new Api.Hardware().diskBus("lsi"))))
                .isFalse();
    }

    @Test
    void aSharedDiskRulesItOutAndTheDiskOfAnOlderManagerDoesNot() {
        assertThat(LiveMigration.allowed(with(new Api.Disk().sharing("multi-writer"))))
                .isFalse();
        assertThat(LiveMigration.allowed(with(new Api.Disk().sharing("none")))).isTrue();
        assertThat(LiveMigration.allowed(with(new Api.Disk()))).isTrue();
    }
}
