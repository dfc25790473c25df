package io.holdfast.agent.vm;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.xml.Xml;

/** The two ways in which the number of a slot stands for a PCI address. */
enum PciBus {
    /** Slots 3 to 31 of the first bus, then slots 1 to 31 of each bridge. */
    PC,
    /** One device behind each root port. The machine virt has the same. */
    Q35;

    /** The slot of a bridge in the place of a root port, which has a PCI bridge behind it. */
    static final String DMI_BRIDGE = "dmi";

    /** Added to the slot of a card behind the bridge of a Q35. */
    static final int BRIDGED = 512;

    private static final int SLOTS = 32;

    /** Libvirt puts root ports on the root bus from this slot on, one on each function. */
    private static final int FIRST_PORT_SLOT = 2;

    private static final int FUNCTIONS = 8;

    boolean isBridged(int pci) {
        return this == Q35 && pci > BRIDGED;
    }

    static Xml addressOfPort(int port) {
        return addressOf(0, FIRST_PORT_SLOT + (port - 1) / FUNCTIONS, (port - 1) % FUNCTIONS);
    }

    /** The number of the root port at this address of the root bus. */
    static int ofPort(int slot, int function) {
        return (slot - FIRST_PORT_SLOT) * FUNCTIONS + function + 1;
    }

    /** The index of the PCI controller that has this slot, in a domain that this agent has defined. */
    int bus(int pci) {
        return this == Q35 ? pci : pci < SLOTS ? 0 : 1 + (pci - SLOTS) / (SLOTS - 1);
    }

    /** The XML of a slot's address on this controller. */
    Xml address(int bus, int pci) {
        return address(bus, pci, 0);
    }

    Xml address(int bus, int pci, int function) {
        int slot = this == Q35 ? Math.max(0, pci - BRIDGED) : pci < SLOTS ? pci : 1 + (pci - SLOTS) % (SLOTS - 1);
        return addressOf(bus, slot, function);
    }

    static Xml addressOf(int bus, int slot, int function) {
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
