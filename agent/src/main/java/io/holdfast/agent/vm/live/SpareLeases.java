package io.holdfast.agent.vm.live;

import io.holdfast.agent.result.Results;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.OpenDisks;
import io.holdfast.agent.vm.RunFirmware;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.agent.xml.Dom;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.ReleaseLeases;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.w3c.dom.Element;

/**
 * Gives back the leases of datastores on which a run writes no more. The manager drops a disk only after QEMU has
 * closed it. But a restored database may have forgotten a disk, so the run itself is looked at, too.
 */
record SpareLeases(VmCommands.Parts parts, Devices devices) {
    private static final Logger LOG = LoggerFactory.getLogger(SpareLeases.class);

    CommandResult release(Command command) {
        ReleaseLeases asked = command.getReleaseLeases();
        String id = command.getOperationId();
        LocalRun run = devices.steady(asked.getVmId(), asked.getRun()).orElse(null);
        if (run == null) {
            return Devices.notHere(command, asked.getRun());
        }
        Set<String> kept =
                asked.getDisksList().stream().map(Disk::getDatastoreId).collect(Collectors.toSet());
        try {
            if (kept.isEmpty()
                    || !run.datastores().containsAll(kept)
                    || parts.localRuns().leasedSince(run.vmId(), asked.getReportSentNanos())
                    || !writesOnly(run, asked.getDisksList())) {
                return Results.refused(id, "lease-needed", "the run may write other volumes than the manager names");
            }
            parts.journal().keepLeases(run.vmId(), run.run(), kept);
        } catch (Hypervisor.Failure | IOException | IllegalArgumentException e) {
            return Results.failed(id, String.valueOf(e.getMessage()));
        }
        parts.localRuns().change(run.vmId(), run.run(), r -> r.guardedOnlyOn(kept));
        parts.leases().guardRuns();
        parts.changed().run();
        LOG.info("VM {} run {} needs only the leases on {} from now on", run.vmId(), run.run(), kept);
        return Results.done(id);
    }

    private boolean writesOnly(LocalRun run, List<Disk> disks) throws Hypervisor.Failure, IOException {
        DomainXml.Environment environment = parts.environment().get();
        List<Element> sources =
                disks.stream().map(disk -> Devices.source(disk, environment)).toList();
        for (Element disk : Dom.elements(devices.live(run).getDocumentElement(), "disk")) {
            List<Element> own = Dom.elements(disk, "source");
            boolean writes = !own.isEmpty() && Dom.elements(disk, "readonly").isEmpty();
            if (!Dom.elements(disk, "mirror").isEmpty()
                    || (writes && sources.stream().noneMatch(named -> same(named, own.getFirst())))) {
                return false;
            }
        }
        List<RunFirmware.Place> places =
                disks.stream().map(RunFirmware.Place::of).toList();
        return parts.firmware()
                .find(parts, run.vmId(), run.run())
                .map(firmware -> places.containsAll(firmware.places()))
                .orElse(true);
    }

    private static boolean same(Element named, Element source) {
        String key = OpenDisks.key(named);
        return named.getAttribute(key).equals(source.getAttribute(key));
    }
}
