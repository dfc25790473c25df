package io.holdfast.manager.monitoring.metrics;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The samples of one scrape. They are collected anew each time, because each caller sees other objects. */
final class Scrape {
    private record Sample(Labels labels, double value) {}

    private final Map<Metric, List<Sample>> samples = new EnumMap<>(Metric.class);

    /** Adds a sample. NaN stands for an unknown value and is left out; samples with equal labels add up. */
    void add(Metric metric, Labels labels, double value) {
        if (!Double.isNaN(value)) {
            samples.computeIfAbsent(metric, _ -> new ArrayList<>()).add(new Sample(labels, value));
        }
    }

    void add(Metric metric, Labels labels, long value) {
        add(metric, labels, (double) value);
    }

    void add(Metric metric, Labels labels, boolean value) {
        add(metric, labels, value ? 1 : 0);
    }

    /** Writes one metric at a time: the collector would copy the library's objects for all of them again and again. */
    void write(PrometheusTextFormatWriter writer, OutputStream out) throws IOException {
        List<Metric> byName = samples.keySet().stream()
                .sorted(Comparator.comparing(Metric::exposedName))
                .toList();
        for (Metric metric : byName) {
            List<Sample> all = Objects.requireNonNull(samples.remove(metric));
            Map<Labels, Double> sums = LinkedHashMap.newLinkedHashMap(all.size());
            all.forEach(sample -> sums.merge(sample.labels(), sample.value(), Double::sum));
            GaugeSnapshot.Builder gauge =
                    GaugeSnapshot.builder().name(metric.exposedName()).help(metric.help);
            sums.forEach((labels, value) -> gauge.dataPoint(new GaugeDataPointSnapshot(value, labels, null)));
            writer.write(out, MetricSnapshots.of(gauge.build()));
        }
    }
}
