package io.holdfast.manager.monitoring.metrics;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.manager.availability.readiness.ReadinessDesk;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.http.Rights;
import io.javalin.http.Context;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.Labels;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** {@code GET /metrics}. It reads the clusters' immutable states, so no cluster's loop waits for a scrape. */
public final class Metrics {
    /** A scrape yields the processor to a failover for so long, which is well within Prometheus' default of 10 s. */
    private static final Duration MAX_YIELD = Duration.ofSeconds(2);

    private static final PrometheusTextFormatWriter WRITER = PrometheusTextFormatWriter.create();

    private final Frame frame;
    private final ReadinessDesk readiness;
    private final Supplier<? extends JsonNode> status;
    private final Supplier<? extends JsonNode> management;
    private volatile Supplier<List<Replicated>> replicated = List::of;

    /** @param ageMillis of its newest point; infinite: none is known */
    public record Replicated(String plan, String vm, boolean primary, double ageMillis, int rpoSeconds) {}

    public Metrics(
            Frame frame,
            ReadinessDesk readiness,
            Supplier<? extends JsonNode> status,
            Supplier<? extends JsonNode> management) {
        this.frame = frame;
        this.readiness = readiness;
        this.status = status;
        this.management = management;
    }

    /** @param source must not wait for the database */
    public void replicationBy(Supplier<List<Replicated>> source) {
        replicated = source;
    }

    /** @param alarms gives those that the caller sees */
    public void answer(Context context, Supplier<List<Api.Alarm>> alarms) throws IOException, InterruptedException {
        frame.workers().awaitCalm(MAX_YIELD);
        Rights rights = Rights.present();
        Scrape scrape = new Scrape();
        ManagerMetrics manager = new ManagerMetrics(scrape);
        manager.addTotals(status.get());
        if (rights.global()) {
            manager.addManagement(management.get());
            replicated.get().forEach(vm -> addReplication(scrape, vm));
        }
        // A standby's view is old, and its series would be counted twice.
        if (frame.leadership().leads()) {
            addClusters(scrape, rights.among(frame.clusters().states()), alarms.get());
        }
        context.contentType(WRITER.getContentType());
        scrape.write(WRITER, context.outputStream());
    }

    private void addClusters(Scrape scrape, List<State> states, List<Api.Alarm> alarms) {
        for (State state : states) {
            ClusterMetrics cluster =
                    new ClusterMetrics(scrape, state, frame.views().vms().samples(), readiness);
            cluster.addInventory();
            alarms.stream()
                    .filter(alarm -> alarm.cluster().equals(state.cluster().id().value()))
                    .forEach(cluster::addAlarm);
        }
    }

    private static void addReplication(Scrape scrape, Replicated vm) {
        Labels labels = Labels.of("plan", vm.plan(), "vm", vm.vm(), "role", vm.primary() ? "primary" : "standby");
        scrape.add(Metric.REPLICATION_POINT_AGE_SECONDS, labels, vm.ageMillis() / 1000);
        scrape.add(Metric.REPLICATION_RPO_SECONDS, labels, vm.rpoSeconds());
    }
}
