package io.holdfast.manager.interchange.appliances;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The PCI and SCSI controllers of a libvirt domain, which say where its guest saw a device. */
final class LibvirtControllers {
    private static final int MOST_BUSES = 256;

    /** Each by its index. */
    private final Map<Integer, Node> pci = new TreeMap<>();

    private final Map<Integer, String> scsiModels = new TreeMap<>();

    /** The indexes of the PCI controllers, by the numbers of their buses in the guest. */
    private final List<Integer> buses = new ArrayList<>();

    LibvirtControllers(Node devices) {
        for (Node controller : devices.all("controller")) {
            int index = number(controller.attribute("index"));
            if (controller.attribute("type").equals("scsi")) {
                scsiModels.putIfAbsent(index, controller.attribute("model"));
            } else if (controller.attribute("type").equals("pci") && index < MOST_BUSES) {
                pci.put(index, controller);
            }
        }
        count(0);
    }

    /** The firmware numbers the buses depth first, in the order of their addresses. */
    private void count(int parent) {
        buses.add(parent);
        pci.entrySet().stream()
                .filter(each -> each.getKey() > parent
                        && each.getValue().child("address").isPresent()
                        && address(each.getValue(), "bus") == parent)
                .sorted(Map.Entry.comparingByValue(Comparator.<Node>comparingInt(each -> address(each, "slot"))
                        .thenComparingInt(each -> address(each, "function"))))
                .forEach(each -> count(each.getKey()));
    }

    KvmDevices.Address addressOf(Node card) {
        int index = address(card, "bus");
        return new KvmDevices.Address(
                buses.contains(index) ? buses.indexOf(index) : index,
                address(card, "function") == 0 ? address(card, "slot") : -1,
                pci.get(index) instanceof Node bridge
                        && bridge.attribute("model").equals("pci-bridge"));
    }

    /** The word for it here, or else libvirt's model. Without a model, libvirt takes LSI's chip. */
    String scsiBusOf(Node drive) {
        String model = scsiModels.getOrDefault(address(drive, "controller"), "");
        return switch (model) {
            case "", "auto", "lsilogic" -> "lsi";
            case "lsisas1078" -> "megasas";
            case "lsisas1068" -> "mptsas";
            case "vmpvscsi" -> "pvscsi";
            default -> model.startsWith("virtio") ? KvmDevices.VIRTIO_SCSI : model;
        };
    }

    private static int address(Node device, String part) {
        return number(device.attribute("address", part));
    }

    private static int number(String text) {
        return text.matches("0x\\p{XDigit}{1,4}|[1-9]\\d{0,3}") ? Integer.decode(text) : 0;
    }
}
