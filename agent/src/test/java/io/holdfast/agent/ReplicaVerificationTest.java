package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.ReplicaWork;
import io.holdfast.protocol.agent.VerifyStatus;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ReplicaVerificationTest extends ReplicationRig {
    @Test
    void onlyWrongBlocksAreToldAndMendedWhileTheGuestWrites() throws Exception {
        // The first disk ends within a grain.
        shell("qemu-img resize -q --shrink disk0 -512");
        guestRuns();
        write("-P 1 4M 4100k");
        write(0, "-P 1 10485759k 512");
        write(0, "-P 1 9G 1M");
        send(DISKS);
        long compared = fresh().getComparedBytes();
        behindTheReceiver("qemu-io -c 'write -q 5124k 512' -c 'write -q 5G 4k' -c 'write -q -z 9G 64k' new-disk0");
        String script = """
                for ((n = 0; ; n++)); do
                  [ -e %s/new-enough ] && break
                  echo "qemu-monitor-command %s --hmp 'qemu-io -d %s \\"write -q -P $((n %% 251)) $((n %% 7 * 68))k 4k\\"'"
                  sleep 0.01
                done | virsh >/dev/null
                """.formatted(store, VM, device(1));
        FutureTask<String> writer = new FutureTask<>(() -> host.run("bash", "-c", script));
        Thread.ofPlatform().daemon().start(writer);
        try {
            assertThat(verify()).containsExactly("disk0: 72 KiB from 5124 KiB");
            assertThat(verify()).isEmpty();
        } finally {
            shell("touch new-enough");
            writer.get();
        }
        assertThat(fresh().getComparedBytes()).isEqualTo(compared);
        equal();

        // At this pace it never ends.
        begin(1);
        long passed = verification(its -> its.getPassedBytes() > 0).getPassedBytes();
        write("-P 2 0 4k");
        assertThat(fresh().getVerification().getPassedBytes()).isEqualTo(passed).isLessThan(1L << 30);
        equal();
    }

    @Test
    void anEncryptedVmIsMendedWhileItRunsAndWhileItIsOff() throws Exception {
        encryptDisks();
        stop(REPLICA, replicaRun, false);
        for (String id : List.of("disk0", "disk1", "firmware", "journal")) {
            encrypted(id, "new-" + id, DiskFormat.DISK_QCOW2, id.equals("disk0") ? 10L << 30 : 16L * MIB);
        }
        replicaSuffix = KEY + "qcow2";
        receive(ReplicaWork.newBuilder().setHome(1));
        guestRuns();
        write("-P 77 1M 1M");
        send(disks);
        fresh();
        String replica = "new-disk0" + replicaSuffix;
        String spoil = "qemu-io -c 'write -q 1M 4k' --image-opts" + SECRET + opened(replica);
        behindTheReceiver(spoil);
        assertThat(verify()).containsExactly("disk0: 4 KiB from 1024 KiB");

        stop(VM, run, true);
        order.getSendingsBuilder(0).setOff(true);
        await().atMost(SOON).until(() -> fresh().getPoint().getOff());
        long compared = fresh().getComparedBytes();
        behindTheReceiver(spoil);
        assertThat(verify()).containsExactly("disk0: 4 KiB from 1024 KiB");
        assertThat(fresh().getComparedBytes()).isEqualTo(compared);
        assertThat(settle("")).startsWith("settled: ");
        sameContent(disks.getFirst().getVolume(), replica);
    }

    @Test
    void aVmThatIsOffGetsNoPointFromHalfARepair() throws Exception {
        shell("qemu-img create -q -f qcow2 firmware 8M");
        send(List.of(DISKS.getFirst(), DISKS.getLast(), disk("firmware", DiskFormat.DISK_FIRMWARE)));
        order.getSendingsBuilder(0).setOff(true);
        fresh();
        behindTheReceiver("cp new-firmware new-good; qemu-io -c 'write -q 0 4k' new-firmware");
        assertThat(verify()).isEmpty();
        fresh();
        shell("qemu-img compare -qU new-good new-firmware");

        // As on a SAN: the time of the last write tells nothing.
        String receiver = order.getSendingsBuilder(0).getReceiver();
        behindTheReceiver("touch -r disk1 new-time; qemu-io -f raw -c 'write -q 0 8M' disk1; touch -r new-time disk1");
        order.getLinksBuilder(0).setBytesPerSecond(SLOW_LINK / 2);
        begin(0);
        verification(VerifyStatus::getMending);
        await().atMost(SOON).until(() -> status().getReceivers(0).getKeptCount() > 0);
        assertThat(status().getSenders(0).getPoint().getOff()).isFalse();
        order.getSendingsBuilder(0).clearVerify().clearReceiver();
        order.getLinksBuilder(0).clearBytesPerSecond();
        status();
        order.getSendingsBuilder(0).setReceiver(receiver);
        assertThat(fresh().getPoint().getOff()).isTrue();
        equal();
    }

    private void behindTheReceiver(String script) throws Exception {
        stop(REPLICA, replicaRun, false);
        shell(script);
        receive(ReplicaWork.newBuilder().setHome(1));
    }

    private void begin(long bytesPerSecond) {
        order.getSendingsBuilder(0)
                .getVerifyBuilder()
                .setId(UUID.randomUUID().toString())
                .setBytesPerSecond(bytesPerSecond);
    }

    private VerifyStatus verification(Predicate<VerifyStatus> wanted) {
        String id = order.getSendings(0).getVerify().getId();
        return await().atMost(SOON)
                .until(
                        () -> status().getSenders(0).getVerification(),
                        its -> its.getId().equals(id) && wanted.test(its));
    }

    private List<String> verify() {
        begin(0);
        return verification(VerifyStatus::getDone).getDifferencesList().stream()
                .map(its -> "%s: %d KiB from %d KiB"
                        .formatted(its.getDiskId(), its.getSizeBytes() >> 10, its.getFirstOffset() >> 10))
                .toList();
    }
}
