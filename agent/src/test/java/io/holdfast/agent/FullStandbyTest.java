package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.agent.ReplicaWork;
import org.junit.jupiter.api.Test;

/** The datastore has 400 MiB, so its floor is 20. The replica has clusters of 2 MiB. */
class FullStandbyTest extends ReplicationRig {
    private ReplicaPoint clean = ReplicaPoint.getDefaultInstance();

    @Override
    void beforeAgent() throws Exception {
        // Not sticky, or Debian's fs.protected_regular would keep even root from replacing QEMU's files.
        shell("mount -t tmpfs -o size=400m,mode=755 tmpfs " + store);
    }

    private void aCleanPoint(String replicaSize) throws Exception {
        stop(REPLICA, replicaRun, false);
        shell("qemu-img create -q -f qcow2 -o cluster_size=2M new-disk0 " + replicaSize);
        receive(ReplicaWork.newBuilder().setHome(1));
        guestRuns();
        scatter(1);
        send(DISKS);
        fresh();
        clean = hold("clean");
        shell("cp disk0 new-clean");
    }

    @Test
    void theReceiverStopsAtTheFloorAndGoesOnWhenThereIsRoom() throws Exception {
        aCleanPoint("2T");
        leave30MiB();
        scatter(2);
        String advice = "move or delete other volumes";
        await().atMost(SOON).until(() -> status().getReceivers(0).getProblem().contains(advice));
        await().atMost(SOON).until(() -> status().getSenders(0).getProblem().contains(advice));
        // QEMU's tables are not counted.
        shell("[ $(df -m --output=avail . | tail -1) -ge 18 ]");

        shell("rm new-other");
        fresh();
        equal();
        assertThat(status().getReceivers(0).getProblem()).isEmpty();
    }

    @Test
    void aKeptPointStartsWhenOthersHaveTakenTheLastByte() throws Exception {
        aCleanPoint("2T");
        scatter(2);
        fresh();
        stop(REPLICA, replicaRun, false);
        shell("! cat /dev/zero >new-other 2>/dev/null");

        assertThat(settle(clean.getId())).startsWith("settled: " + clean.getId());
        shell("qemu-img compare -q new-clean new-disk0");
    }

    /** The receiver expects smaller clusters in so small a volume, so the point gets past the floor. */
    @Test
    void aKeptPointStartsBesideAHalfAppliedOne() throws Exception {
        aCleanPoint("10G");
        String receiver = order.getSendings(0).getReceiver();
        order.getSendingsBuilder(0).clearReceiver();
        status();
        scatter(2);
        leave30MiB();
        order.getSendingsBuilder(0).setReceiver(receiver);
        await().atMost(SOON).until(() -> !status().getReceivers(0).getProblem().isEmpty());
        shell("! cat /dev/zero >>new-other 2>/dev/null");

        assertThat(settle("")).contains("the datastore is full");
        assertThat(settle(clean.getId())).startsWith("settled: " + clean.getId());
        shell("qemu-img compare -q new-clean new-disk0");
        assertThat(host.run("qemu-img", "check", store + "/new-disk0"))
                .contains("Image end")
                .doesNotContain("ERROR");
    }

    private void leave30MiB() throws Exception {
        shell("fallocate -l $(($(df -B1 --output=avail . | tail -1) - (30 << 20))) new-other");
    }

    private void scatter(int pattern) throws Exception {
        for (int place = 0; place < 20; place++) {
            write(0, "-P " + pattern + " " + place * 100 + "M 4k");
        }
    }
}
