package io.holdfast.core.passthrough;

import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A PCI or USB device, as its host reports it.
 *
 * @param address such as {@code 0000:01:10.0}, or {@code usb-1-2.3} for a USB port
 * @param iommuGroup empty: it has none
 * @param physicalFunction the address of the card of a virtual function; empty: it is none
 * @param networkFunction it is a virtual function of a network card, and takes a MAC address and a VLAN
 * @param obstacle null: a guest can get it
 * @param vm the id of the VM whose {@code run} has it or its IOMMU group; empty: none
 */
public record HostDevice(
        String address,
        String vendorId,
        String productId,
        String name,
        String iommuGroup,
        String physicalFunction,
        boolean networkFunction,
        @Nullable Obstacle obstacle,
        String obstacleDetail,
        String vm,
        long run) {
    /** Why no guest can get a device. */
    public enum Obstacle {
        NO_IOMMU(Phrase.DEVICE_NO_IOMMU),
        STORAGE(Phrase.DEVICE_STORAGE),
        HOST_NETWORK(Phrase.DEVICE_HOST_NETWORK),
        HAS_FUNCTIONS(Phrase.DEVICE_HAS_FUNCTIONS),
        BOOT_DISPLAY(Phrase.DEVICE_BOOT_DISPLAY),
        PLATFORM(Phrase.DEVICE_PLATFORM),
        RDMA(Phrase.DEVICE_RDMA),
        GROUP(Phrase.DEVICE_GROUP),
        IN_USE(Phrase.DEVICE_IN_USE),
        HOST_DRIVER(Phrase.DEVICE_HOST_DRIVER),
        PARENT_DOWN(Phrase.DEVICE_PARENT_DOWN),
        /** Of a newer agent. */
        OTHER(Phrase.DEVICE_OTHER);

        private final Phrase phrase;

        Obstacle(Phrase phrase) {
            this.phrase = phrase;
        }

        public Sentence sentence(String detail) {
            return detail.isEmpty()
                    ? new Sentence(phrase, List.of())
                    : new Sentence(Phrase.DEVICE_DETAIL, List.of(phrase.asArgument(), detail));
        }
    }
}
