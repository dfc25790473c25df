package io.holdfast.agent.passthrough;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.HostDevice;
import java.util.List;
import java.util.function.IntFunction;
import org.w3c.dom.Element;

/**
 * A device in a domain. Libvirt takes it from the host's driver, and gives it back.
 *
 * @param vlan 0: untagged
 */
public record GivenDevice(Device device, String mac, int vlan) {
    /** Of all that a run holds. */
    public static List<String> addresses(List<GivenDevice> given) {
        return given.stream().flatMap(each -> each.device.parts().stream()).toList();
    }

    /** Whether an {@code interface} of a domain is a virtual function. It has no tap, no limit and no stored slot. */
    public static boolean is(Element card) {
        return card.getAttribute("type").equals("hostdev");
    }

    /** Whether libvirt's complaint about a start is that it has not taken a device back from another domain. */
    public static boolean notReleased(String complaint) {
        return complaint.contains(" is in use by driver ");
    }

    /** @param place by the number of a function, its PCI address in the guest */
    public Xml xml(IntFunction<Xml> place) {
        if (device.usb()) {
            return usb();
        }
        if (device.facts().getNetworkFunction()) {
            return element("interface")
                    .with("type", "hostdev")
                    .with("managed", "yes")
                    .add(element("mac").with("address", mac).onlyIf(!mac.isEmpty()))
                    .add(vfio(
                            element("address").with("type", "pci"),
                            device.facts().getAddress()))
                    .add(element("vlan").add(element("tag").with("id", vlan)).onlyIf(vlan != 0))
                    .add(place.apply(0));
        }
        List<String> parts = device.parts();
        return Xml.each(
                parts, part -> hostdev("pci").add(vfio(element("address"), part), place.apply(parts.indexOf(part))));
    }

    private static Xml vfio(Xml element, String address) {
        String[] numbers = address.split("[:.]", -1);
        Xml source = element.with("domain", "0x" + numbers[0])
                .with("bus", "0x" + numbers[1])
                .with("slot", "0x" + numbers[2])
                .with("function", "0x" + numbers[3]);
        return Xml.all(element("driver").with("name", "vfio"), element("source").add(source));
    }

    /** With both product and number, libvirt takes neither a twin nor a successor in the port. */
    private Xml usb() {
        HostDevice facts = device.facts();
        return hostdev("usb")
                .add(element("source")
                        .add(element("vendor").with("id", "0x" + facts.getVendorId()))
                        .add(element("product").with("id", "0x" + facts.getProductId()))
                        .add(element("address")
                                .with("bus", facts.getAddress().split("-", -1)[1])
                                .with("device", device.usbNumber())));
    }

    private static Xml hostdev(String type) {
        return element("hostdev").with("mode", "subsystem").with("type", type).with("managed", "yes");
    }
}
