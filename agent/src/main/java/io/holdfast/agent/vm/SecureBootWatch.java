package io.holdfast.agent.vm;

import io.holdfast.agent.qemu.OneAtATime;
import io.holdfast.agent.uefi.SecureBootKeys;
import io.holdfast.agent.xml.Dom;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import javax.xml.parsers.ParserConfigurationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** Finds the runs whose Secure Boot lacks the certificates of 2023, also among those that an older agent started. */
final class SecureBootWatch {
    private static final Logger LOG = LoggerFactory.getLogger(SecureBootWatch.class);
    /** A guest may change its keys by itself. */
    private static final long AGAIN_NANOS = 600_000_000_000L;

    private static final int LARGEST_BYTES = 1 << 20;

    private record Key(String vmId, long run) {}

    private record Reading(boolean outdated, long nanos) {}

    private final LocalRuns localRuns;
    private final Hypervisor hypervisor;
    private final OneAtATime worker;
    private final Map<Key, Reading> readings = new ConcurrentHashMap<>();

    SecureBootWatch(LocalRuns localRuns, Hypervisor hypervisor, Executor executor) {
        this.localRuns = localRuns;
        this.hypervisor = hypervisor;
        worker = new OneAtATime(executor);
    }

    /** The ids of such VMs. Never waits for libvirt or a file. */
    List<String> outdated(long nanos) {
        readings.keySet()
                .removeIf(key -> localRuns
                        .find(key.vmId())
                        .filter(run -> run.run() == key.run())
                        .isEmpty());
        List<LocalRun> due = localRuns.all().stream()
                .filter(run -> run.phase() == LocalRun.Phase.RUNNING && run.transfer() == LocalRun.Transfer.NONE)
                .filter(run -> !(readings.get(key(run)) instanceof Reading last) || nanos - last.nanos() > AGAIN_NANOS)
                .toList();
        if (!due.isEmpty() && hypervisor.connected()) {
            worker.hand(this, () -> due.forEach(run -> readings.put(key(run), new Reading(read(run), nanos))));
        }
        return readings.entrySet().stream()
                .filter(entry -> entry.getValue().outdated())
                .map(entry -> entry.getKey().vmId())
                .sorted()
                .toList();
    }

    private static Key key(LocalRun run) {
        return new Key(run.vmId(), run.run());
    }

    private boolean read(LocalRun run) {
        try {
            Element domain = Dom.parse(hypervisor.liveXml(run.uuid())).getDocumentElement();
            List<Element> nvram = Dom.elements(domain, "nvram");
            if (nvram.isEmpty()
                    || Dom.elements(domain, "loader").stream()
                            .noneMatch(loader -> loader.getAttribute("secure").equals("yes"))) {
                return false;
            }
            String file = Dom.elements(nvram.getFirst(), "source").stream()
                    .map(source -> source.getAttribute("file"))
                    .findFirst()
                    .orElse(nvram.getFirst().getTextContent().strip());
            try (InputStream in = Files.newInputStream(Path.of(file), LinkOption.NOFOLLOW_LINKS)) {
                return SecureBootKeys.outdated(in.readNBytes(LARGEST_BYTES));
            }
        } catch (Hypervisor.Failure | ParserConfigurationException | SAXException | IOException e) {
            LOG.info("the Secure Boot keys of VM {} can't be read now: {}", run.name(), e.getMessage());
            return readings.get(key(run)) instanceof Reading last && last.outdated();
        }
    }
}
