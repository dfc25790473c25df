package io.holdfast.agent.vm;

import io.holdfast.agent.encryption.CoreDumps;
import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.encryption.VolumeKeys;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.Login;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.system.Program;
import io.holdfast.agent.xml.Dom;
import io.holdfast.protocol.agent.Datastore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Hands the {@link Login}s of datastores and the keys of volumes to libvirt and to QEMU's tools. */
public final class StorageLogin {
    private StorageLogin() {}

    /** Libvirtd keeps the passwords in memory only, so it is told before each use. */
    public static void tell(Hypervisor hypervisor, Collection<String> ids, Map<String, Datastore> datastores)
            throws Hypervisor.Failure {
        for (String id : ids) {
            Login login = Drivers.of(id, datastores).login().orElse(null);
            if (login != null) {
                hypervisor.setSecret(
                        login.definition().toString(), login.secret().get());
            }
        }
    }

    /** The same for the key of this volume, if it has one. */
    public static void tellKey(Hypervisor hypervisor, String volume) throws Hypervisor.Failure {
        if (Encryption.of(volume)) {
            try {
                hypervisor.setSecret(
                        Encryption.secret(volume).toString(),
                        VolumeKeys.passphrase(volume).getBytes(StandardCharsets.US_ASCII));
                CoreDumps.omitMemoryOfLibvirtd();
            } catch (IOException missing) {
                throw new Hypervisor.Failure(String.valueOf(missing.getMessage()), false, false);
            }
        }
    }

    /** The same for a QEMU that runs already, and may have had no key so far. */
    public static void tellKey(Hypervisor hypervisor, String volume, LocalRun run) throws Hypervisor.Failure {
        if (Encryption.of(volume)) {
            CoreDumps.omitMemory(run.pid());
        }
        tellKey(hypervisor, volume);
    }

    /** The target of a live move knows the present passwords only, so the domain must name the present users. */
    public static void renew(Element domain, Collection<Datastore> datastores) {
        for (Element secret : Dom.elements(domain, "secret")) {
            for (Datastore datastore : datastores) {
                if (Login.uuid(datastore).toString().equals(secret.getAttribute("uuid"))
                        && secret.getParentNode() instanceof Element auth) {
                    Drivers.of(datastore)
                            .login()
                            .ifPresentOrElse(
                                    login -> auth.setAttribute("username", login.user()),
                                    () -> auth.getParentNode().removeChild(auth));
                }
            }
        }
    }

    /** See {@link DiskTools#withLogins}. */
    public static Program tool(Program tool, Datastore... datastores) {
        return DiskTools.withLogins(tool, Stream.of(datastores).map(Drivers::of).toList());
    }
}
