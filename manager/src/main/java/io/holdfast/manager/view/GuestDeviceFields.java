package io.holdfast.manager.view;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.manager.problem.Texts;

/**
 * Disk bus, network card, kind of guest and passthrough devices, as fields of a VM's hardware in the REST interface and
 * in backups.
 */
public final class GuestDeviceFields {
    private GuestDeviceFields() {}

    /** These devices with what the fields name. A missing field changes nothing. */
    public static GuestDevices apply(Fields fields, GuestDevices present) {
        return new GuestDevices(
                fields.has("diskBus") ? fields.constant("diskBus", GuestDevices.DiskBus.values()) : present.diskBus(),
                fields.has("nicModel")
                        ? fields.constant("nicModel", GuestDevices.NicModel.values())
                        : present.nicModel(),
                fields.flag("windows", present.windows()),
                present.drivers(),
                fields.flag("secureBoot2023", present.secureBoot2023()),
                fields.has("passthrough") ? fields.texts("passthrough") : present.passthrough());
    }

    /** Writes the fields that {@link #apply} reads. */
    public static void put(ObjectNode hardware, GuestDevices devices) {
        new Api.Hardware(hardware)
                .diskBus(Texts.code(devices.diskBus()))
                .nicModel(Texts.code(devices.nicModel()))
                .windows(devices.windows())
                .secureBoot2023(devices.secureBoot2023() ? true : null)
                .passthrough(devices.passthrough().isEmpty() ? null : devices.passthrough());
    }
}
