package io.holdfast.agent.vm.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.agent.vm.tuning.Weights;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CpuAllocation;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.TuneVm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CpuWeightsTest {
    @TempDir
    Path folder;

    private final LocalRuns runs = new LocalRuns();
    private final Map<String, Integer> given = new HashMap<>();

    private static CpuAllocation allocation(int shares, int millicores) {
        return CpuAllocation.newBuilder()
                .setShares(shares)
                .setReservationMillicores(millicores)
                .build();
    }

    private CpuWeights agent() throws IOException {
        return new CpuWeights(runs, _ -> false, given::put, 10, folder);
    }

    private void runs(String vm) {
        runs.add(LocalRun.starting(vm, 1, vm, Set.of()).process(7, 7).in(LocalRun.Phase.RUNNING));
    }

    @Test
    void noSharesOfOthersTakeAReservationAway() {
        Random random = new Random(1);
        for (int round = 0; round < 100; round++) {
            int cores = 1 + random.nextInt(64);
            int left = 800 * cores;
            Map<String, CpuAllocation> guests = new HashMap<>();
            for (int vm = random.nextInt(4 * cores); vm >= 0; vm--) {
                int reserved = random.nextInt(4) == 0 ? random.nextInt(left + 1) : 0;
                left -= reserved;
                guests.put("vm" + vm, allocation(random.nextBoolean() ? 10 : 10 + random.nextInt(9991), reserved));
            }
            Weights weights = Weights.of(guests, cores);
            double total =
                    weights.byVm().values().stream().mapToInt(Integer::intValue).sum();
            assertThat(weights.overbooked()).isFalse();
            guests.forEach((vm, guest) -> assertThat(weights.byVm().getOrDefault(vm, 0) / total * cores * 910)
                    .as("when the host itself takes 9 %")
                    .isGreaterThanOrEqualTo(guest.getReservationMillicores()));
        }
        assertThat(Weights.of(Map.of("vm", allocation(100, 801)), 1).overbooked())
                .isTrue();
    }

    @Test
    void weightsFollowTheGuestsAndOutliveTheAgentAndARepeatedStart() throws IOException {
        CpuWeights weights = agent();
        runs("plain");
        weights.look();
        assertThat(given).as("a host on which nobody has asked is left alone").isEmpty();

        Command start = Command.newBuilder()
                .setStartVm(StartVm.newBuilder().setVmId("db").setRun(1).setCpu(allocation(200, 0)))
                .build();
        weights.take(start);
        runs("db");
        weights.look();
        assertThat(given).containsOnly(entry(DomainXml.uuid("plain"), 100), entry(DomainXml.uuid("db"), 200));

        weights.take(Command.newBuilder()
                .setTuneVm(TuneVm.newBuilder().setVmId("db").setRun(1).setCpu(allocation(200, 7200)))
                .build());
        weights = agent();
        weights.take(start);
        weights.look();
        assertThat(given).containsEntry(DomainXml.uuid("db"), 400);
        runs("third");
        weights.look();
        assertThat(given).containsEntry(DomainXml.uuid("db"), 800);
    }
}
