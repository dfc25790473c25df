package io.holdfast.agent.storage.san;

import io.holdfast.agent.storage.iscsi.IscsiSession;
import io.holdfast.agent.system.MultipathDevice;
import io.holdfast.protocol.agent.Iscsi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How the kernel has logged in for one path of a LUN. A further session with these values reaches the same LUN. */
record IscsiLogin(Iscsi target, int lun, String initiator) {
    /** A healthy array needs milliseconds. The leader asks another host after 6 s. */
    private static final int RESET_SECONDS = 2;

    /** The end of a SCSI device's name. libiscsi takes only LUNs of 16 bits. */
    private static final Pattern LUN = Pattern.compile(":([0-9]{1,5})$");

    /**
     * @param device the real folder of the path's SCSI device in /sys
     * @param classes /sys/class
     * @throws IOException it is no path of iSCSI
     */
    static IscsiLogin of(Path device, Path classes) throws IOException {
        Matcher iscsi = LunPaths.ISCSI.matcher(device.toString());
        Matcher lun = LUN.matcher(device.toString());
        if (!iscsi.find() || !lun.find() || Integer.parseInt(lun.group(1)) > 0xffff) {
            throw new IOException("only a LUN of iSCSI can be reset without stopping this host's paths");
        }
        Path session = classes.resolve("iscsi_session/session" + iscsi.group(2));
        Path connection = classes.resolve("iscsi_connection/connection" + iscsi.group(2) + ":0");
        String address = text(connection, "persistent_address");
        Iscsi target = Iscsi.newBuilder()
                .setPortal((address.contains(":") ? "[" + address + "]" : address) + ":"
                        + text(connection, "persistent_port"))
                .setTarget(text(session, "targetname"))
                .setChapUser(text(session, "username"))
                .setChapPassword(text(session, "password"))
                .build();
        return new IscsiLogin(target, Integer.parseInt(lun.group(1)), text(session, "initiatorname"));
    }

    IscsiSession open() throws IOException {
        IscsiSession session = new IscsiSession(target, lun, initiator, RESET_SECONDS);
        session.connect();
        return session;
    }

    /** The kernel shows a value that was never set as "(null)". */
    private static String text(Path folder, String attribute) {
        String value = MultipathDevice.attribute(folder.resolve(attribute));
        return value.equals("(null)") ? "" : value;
    }
}
