package io.holdfast.lab.pauses;

import io.holdfast.lab.Cluster;
import io.holdfast.lab.Lab;
import io.holdfast.lab.Session;
import io.holdfast.lab.evidence.DiskJournal;
import io.holdfast.lab.evidence.WriterCheck;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.planes.PolicyTrial;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The ordinary lab, whose guests write journals: on iSCSI, on Ceph or in a directory. */
public record PausedLab(Session session) implements PausedCluster {

    @Override
    public Lab lab() {
        return session.lab();
    }

    @Override
    public List<Network> storageNetworks() {
        return List.of(Network.STORAGE);
    }

    @Override
    public Outage storageAway(int trial) {
        // The lab's Ceph would forget its data.
        int ways = lab().options().ceph() ? 2 : 3;
        return switch ((trial - 1) % ways) {
            case 0 -> Outage.ofSwitches(lab(), storageNetworks());
            case 1 -> Outage.ofCables(lab().hosts(), Network.STORAGE);
            default -> {
                lab().storage().stop();
                yield new Outage("the server restarts", lab().storage()::start);
            }
        };
    }

    @Override
    public void signOfLife(LabHost host, boolean given) {
        session.cluster().signOfLife(host, given);
    }

    @Override
    public Map<String, String> hostBoots() {
        return lab().hosts().stream().collect(Collectors.toMap(LabHost::name, host -> String.valueOf(host.boot())));
    }

    @Override
    public Map<String, String> guestBoots() {
        return lab().journals().stream()
                .collect(Collectors.toMap(
                        DiskJournal::vm, journal -> journal.boots().getLast().id()));
    }

    @Override
    public Map<String, Long> writes() {
        lab().journals().forEach(DiskJournal::refresh);
        return lab().journals().stream().collect(Collectors.toMap(DiskJournal::vm, DiskJournal::records));
    }

    @Override
    public WriterCheck check() {
        return lab().check();
    }

    @Override
    public void mend() {
        if (lab().options().pair()) {
            lab().pair().restore();
            lab().pair().awaitWell(Cluster.PAIR_LIMIT_MILLIS);
            lab().client().awaitStandby();
        }
        new PolicyTrial(session).restore();
    }

    @Override
    public void close() {
        // It ends with the lab.
    }
}
