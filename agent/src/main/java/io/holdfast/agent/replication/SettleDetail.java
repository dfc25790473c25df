package io.holdfast.agent.replication;

import io.holdfast.agent.replication.history.HistoryPoints;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.replica.History;
import io.holdfast.protocol.replica.JournalRecord;
import io.holdfast.protocol.replica.KeptPoint;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;

/** What the run that has settled a replica tells the manager (ReplicaWork in replication.proto). */
final class SettleDetail {
    private SettleDetail() {}

    static String of(JournalRecord record) {
        ReplicaPoint point = record.getPoint();
        StringJoiner detail =
                new StringJoiner(" ").add("settled:").add(point.getId()).add(Long.toString(point.getCutWallMillis()));
        detail.add(orDash(point.getDefinition())).add(listed(point.getDiskIdsList()));
        for (KeptPoint each : record.getKeptList()) {
            ReplicaPoint old = each.getPoint();
            detail.add(old.getNumber() == 0 ? snapshot(old) : "point/" + old.getCutWallMillis() + "/" + old.getName());
        }
        if (record.hasHistory()) {
            addHistory(new HistoryPoints(record.getHistory()), detail);
        }
        return (record.getFellBack() ? detail.add("fell-back") : detail).toString();
    }

    private static void addHistory(HistoryPoints points, StringJoiner detail) {
        ReplicaPoint base = points.history().getBase();
        detail.add(snapshot(base))
                .add("history/" + base.getTag() + "/"
                        + Collections.min(points.all().values()) + "/"
                        + points.status().getSinceWallMillis());
        List<String> disks = List.of();
        for (History.Shape shape : points.history().getShapesList()) {
            if (!points.diskIds(shape).equals(disks)) {
                disks = points.diskIds(shape);
                long since = Objects.requireNonNull(points.all().ceilingEntry(shape.getNumber()))
                        .getValue();
                detail.add("disks/" + since + "/" + listed(disks));
            }
        }
    }

    private static String snapshot(ReplicaPoint point) {
        return point.getTag() + "@" + point.getCutWallMillis() + "@" + listed(point.getDiskIdsList());
    }

    private static String listed(List<String> disks) {
        return orDash(String.join(",", disks));
    }

    private static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }
}
