package io.holdfast.agent.vm;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.xml.Xml;

/** The two ways in which the number of a slot stands for a PCI address. */
enum PciBus {
    /** Slots 3 to 31 of the first bus, then slots 1 to 31 of each bridge. */
    PC,
    /** One device behind each root port. The machine virt has the same. */
    Q35;

    private static final int SLOTS = 32;

    /** The index of the PCI controller that has this slot, in a domain that this agent has defined. */
    int bus(int pci) {
        return this == Q35 ? pci : pci < SLOTS ? 0 : 1 + (pci - SLOTS) / (SLOTS - 1);
    }

    /** The XML of a slot's address on this controller. */
    Xml address(int bus, int pci) {
        return address(bus, pci, 0);
    }

    Xml address(int bus, int pci, int function) {
        int slot = this == Q35 ? 0 : pci < SLOTS ? pci : 1 + (pci - SLOTS) % (SLOTS - 1);
        return element("address")
                .with("type", "pci")
                .with("domain", 0)
                .with("bus", bus)
                .with("slot", slot)
                .with("function", function);
    }

    /** The number of an address on a PC. */
    static int ofPc(int bus, int slot) {
        return bus == 0 ? slot : SLOTS + (bus - 1) * (SLOTS - 1) + slot - 1;
    }
}
