package io.holdfast.agent.xml;

import static io.holdfast.agent.xml.Xml.element;

import java.util.List;

/** Arguments of QEMU for which libvirt has no element. It joins all that a domain has. */
public final class QemuArguments {
    private QemuArguments() {}

    public static Xml xml(List<String> words) {
        return element("qemu:commandline")
                .with("xmlns:qemu", "http://libvirt.org/schemas/domain/qemu/1.0")
                .add(Xml.each(words, word -> element("qemu:arg").with("value", word)));
    }
}
