package io.holdfast.protocol.disk;

import java.util.regex.Pattern;

/** VMware's format for disks. */
public final class Vmdk {
    public static final int SECTOR = 512;

    /** With this begins a sparse extent. */
    public static final String SPARSE_MARK = "KDMV";

    /** With this begins a descriptor that is a file of its own. */
    public static final String DESCRIPTOR_MARK = "# Disk DescriptorFile";

    /** A link to a parent, as VMware and QEMU write it, and as VirtualBox does. */
    private static final Pattern PARENT = Pattern.compile(
            "^\\h*(parentCID\\h*=\\h*+(?!f{8}|0+\\b)\\w|parentFileNameHint\\h*=\\h*\"[^\"]|ddb\\.uuid\\.parent\\h*=\\h*\"[0-]*[1-9a-f])",
            Pattern.MULTILINE | Pattern.CASE_INSENSITIVE);

    private Vmdk() {}

    /** Whether the disk of this descriptor is a snapshot. */
    public static boolean hasParent(String descriptor) {
        // What follows its end may be left of a former text.
        return PARENT.matcher(descriptor.split("\0", 2)[0]).find();
    }
}
