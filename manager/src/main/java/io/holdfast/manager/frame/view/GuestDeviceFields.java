package io.holdfast.manager.frame.view;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.core.dates.TimeZones;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.GuestDevices.DiskBus;
import io.holdfast.core.inventory.Nic;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.TemplateProblem;
import io.holdfast.manager.frame.problem.Texts;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Disk bus, network card, kind of guest and passthrough devices, as fields of a VM's hardware in the REST interface and
 * in backups.
 */
public final class GuestDeviceFields {
    private GuestDeviceFields() {}

    /** These devices with what the fields name. A missing field changes nothing. */
    public static GuestDevices apply(Fields fields, GuestDevices present) {
        boolean windows = fields.flag("windows", present.windows());
        DiskBus bus = fields.has("diskBus") ? fields.constant("diskBus", DiskBus.values()) : present.diskBus();
        return new GuestDevices(
                bus,
                fields.has("nicModel")
                        ? fields.constant("nicModel", GuestDevices.NicModel.values())
                        : present.nicModel(),
                windows,
                present.drivers(),
                fields.flag("secureBoot2023", present.secureBoot2023()),
                fields.has("passthrough") ? fields.texts("passthrough") : present.passthrough(),
                timeZone(fields, windows, present.timeZone()),
                // A new bus is one for all disks.
                diskBuses(fields, bus == present.diskBus() ? present.diskBuses() : Map.of()));
    }

    private static Map<String, DiskBus> diskBuses(Fields fields, Map<String, DiskBus> present) {
        return fields.object("diskBuses") instanceof Fields buses
                ? buses.names().stream()
                        .collect(Collectors.toMap(disk -> disk, disk -> buses.constant(disk, DiskBus.values())))
                : present;
    }

    private static String timeZone(Fields fields, boolean windows, String present) {
        String asked = fields.text("timeZone", present);
        if (asked.isEmpty() || asked.equals(present)) {
            return asked;
        }
        String field = fields.path("timeZone");
        if (!windows) {
            throw ProblemException.about(field, TemplateProblem.CUSTOMIZATION_WINDOWS_ONLY, field);
        }
        return TimeZones.find(asked)
                .orElseThrow(() ->
                        ProblemException.about(field, TemplateProblem.CUSTOMIZATION_VALUE, field, "Asia/Shanghai"));
    }

    /** Reads an adapter that is to have this MAC address. */
    public static Nic nic(Fields fields, String mac) {
        return new Nic(
                fields.text("network"),
                mac,
                fields.flag("connected", true),
                fields.has("model") ? fields.constant("model", GuestDevices.NicModel.values()) : null);
    }

    /** Writes an adapter. */
    public static Api.Nic view(Nic nic) {
        return new Api.Nic()
                .network(nic.network())
                .mac(nic.mac())
                .connected(nic.connected())
                .model(nic.model() instanceof GuestDevices.NicModel own ? Texts.code(own) : null);
    }

    /** Writes the fields that {@link #apply} reads. */
    public static void put(ObjectNode hardware, GuestDevices devices) {
        Map<String, String> buses = new TreeMap<>();
        devices.diskBuses().forEach((disk, bus) -> buses.put(disk, Texts.code(bus)));
        new Api.Hardware(hardware)
                .diskBuses(buses.isEmpty() ? null : buses)
                .diskBus(Texts.code(devices.diskBus()))
                .nicModel(Texts.code(devices.nicModel()))
                .windows(devices.windows())
                .timeZone(devices.timeZone().isEmpty() ? null : devices.timeZone())
                .secureBoot2023(devices.secureBoot2023() ? true : null)
                .passthrough(devices.passthrough().isEmpty() ? null : devices.passthrough());
    }
}
