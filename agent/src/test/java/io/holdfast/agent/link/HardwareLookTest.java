package io.holdfast.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.HostHardware;
import io.holdfast.protocol.agent.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HardwareLookTest {
    @TempDir
    Path sys;

    private long nanos;

    private void write(String file, Object value) throws IOException {
        Files.createDirectories(sys.resolve(file).getParent());
        Files.writeString(sys.resolve(file), value + "\n");
    }

    private void errors(int controller, Object count, long hours) throws IOException {
        write("devices/system/edac/mc/mc" + controller + "/ce_count", count);
        write("devices/system/edac/mc/mc" + controller + "/seconds_since_reset", hours * 3600);
    }

    private HardwareLook look() {
        return new HardwareLook(sys, () -> nanos, Runnable::run, () -> false);
    }

    private HostHardware after(int hours, HardwareLook look) {
        nanos += TimeUnit.HOURS.toNanos(hours);
        Report.Builder report = Report.newBuilder();
        look.addTo(report);
        return report.getHardware();
    }

    @Test
    void anInterfaceIsAsFastAsItsSlowestCardWithALink() throws IOException {
        for (String card : List.of("eth0 25000", "eth1 40000", "eth2 -1")) {
            String[] parts = card.split(" ", 2);
            write("class/net/" + parts[0] + "/device", "");
            write("class/net/" + parts[0] + "/speed", parts[1]);
            write("class/net/bond0/lower_" + parts[0], "");
        }
        write("class/net/bond0/speed", 65000);
        write("class/net/tap0/speed", 10000);
        write("class/net/br0/lower_bond0", "");
        write("class/net/br0/lower_tap0", "");
        assertThat(look().megabits("br0")).hasValue(25000);
        assertThat(look().megabits("tap0")).isEmpty();
    }

    /** The time and the option of bond0, after these options have changed. */
    private String bond(HardwareLook look, String... options) throws IOException {
        for (String option : options) {
            String[] parts = option.split("=", 2);
            write("class/net/bond0/bonding/" + parts[0], parts[1]);
        }
        return after(1, look).getBondsList().stream()
                .map(bond -> bond.getName() + " " + bond.getPauseMillis() + " " + bond.getOption())
                .collect(Collectors.joining());
    }

    @Test
    void aBondTellsItsLongestTimeAndTheOptionThatTakesIt() throws IOException {
        write("class/net/bonding_masters", "bond0");
        write("class/net/eth0/carrier", 1);
        HardwareLook look = look();
        assertThat(bond(look, "slaves=eth0", "mode=active-backup 1", "lacp_rate=slow 0"))
                .isEmpty();
        assertThat(bond(look, "slaves=eth0 eth1", "miimon=0", "downdelay=0", "arp_interval=0"))
                .isEqualTo("bond0 -1 miimon");
        assertThat(bond(look, "arp_interval=1000")).isEqualTo("bond0 3000 arp_interval");
        assertThat(bond(look, "arp_missed_max=5")).isEqualTo("bond0 6000 arp_interval");
        assertThat(bond(look, "arp_interval=0", "miimon=100")).isEqualTo("bond0 100 miimon");
        assertThat(bond(look, "mode=802.3ad 4")).isEqualTo("bond0 90000 lacp_rate");
        assertThat(bond(look, "lacp_rate=fast 1")).isEqualTo("bond0 3000 ");
        assertThat(bond(look, "downdelay=20000")).isEqualTo("bond0 20100 downdelay");
        assertThat(bond(look, "slaves=")).isEmpty();
    }

    @Test
    void memoryErrorsCountForADayAndThoseOfUnknownAgeDoNot() throws IOException {
        errors(0, 900, 2000);
        errors(1, 0, 2000);
        HardwareLook look = look();
        assertThat(after(0, look).getCorrectedMemoryErrors()).isZero();

        errors(0, 903, 2001);
        errors(1, 4, 2001);
        assertThat(after(1, look).getCorrectedMemoryErrors()).isEqualTo(7);
        errors(0, "broken", 0);
        assertThat(after(1, look).getCorrectedMemoryErrors()).isEqualTo(7);
        errors(0, 2, 1);
        errors(1, 0, 1);
        assertThat(after(9, look).getCorrectedMemoryErrors())
                .as("after a reset")
                .isEqualTo(9);
        assertThat(after(14, look).getCorrectedMemoryErrors()).isEqualTo(2);
        assertThat(after(10, look).getCorrectedMemoryErrors()).isZero();
    }

    @Test
    void errorsSinceARecentBootCountAtOnce() throws IOException {
        errors(0, 50, 3);
        HardwareLook look = look();
        assertThat(after(0, look).getCorrectedMemoryErrors()).isEqualTo(50);
        assertThat(after(21, look).getCorrectedMemoryErrors()).isZero();
    }

    @Test
    void onlyFixedPoolsOfHugePagesCount() throws IOException {
        write("kernel/mm/hugepages/hugepages-2048kB/nr_hugepages", 600);
        write("kernel/mm/hugepages/hugepages-2048kB/surplus_hugepages", 88);
        write("kernel/mm/hugepages/hugepages-1048576kB/nr_hugepages", 4);
        write("kernel/mm/hugepages/hugepages-1048576kB/surplus_hugepages", 0);

        HostHardware seen = after(0, look());

        assertThat(seen.getHugePagePoolBytes()).isEqualTo(5L << 30);
        assertThat(seen.getAddressesList()).isSorted().doesNotContain("127.0.0.1");
    }
}
