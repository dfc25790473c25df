package io.holdfast.manager.compute.vms;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.VmId;
import io.holdfast.manager.compute.customization.GuestAddress;
import io.holdfast.manager.compute.customization.NewCustomization;
import io.holdfast.manager.frame.http.SecretVolumes;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.protocol.text.SavedText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What cloud-init in a new guest reads: its data source NoCloud, and its network configuration, version 2. All of it is
 * written as JSON, which YAML contains: nothing that somebody types can become another setting.
 */
public final class CloudInit {
    /** Of a seed: a floppy disk's. */
    public static final long SEED_BYTES = SecretVolumes.SEED_BYTES;

    private static final int MAX_HOST_NAME = 253;
    private static final String HOST_NAME = NewCustomization.LABEL + "([.]" + NewCustomization.LABEL + ")*";
    private static final String USER = "[a-z_][a-z0-9_-]{0,31}";
    private static final String PUBLIC_KEY = "(ssh|ecdsa|sk)-[a-z0-9@.-]+ [A-Za-z0-9+/=]+( .*)?";

    private CloudInit() {}

    /** The files of the seed, by their names. */
    static Map<String, String> contents(Fields fields, VmId id, String vmName, List<Nic> nics, Consumer<Words> warn) {
        Map<String, String> result = new LinkedHashMap<>();
        String hostName = fields.text("hostName", vmName.replace('_', '-'));
        if (hostName.length() > MAX_HOST_NAME || !hostName.matches(HOST_NAME)) {
            throw ProblemException.about(fields.path("hostName"), ProblemText.GUEST_NAME, hostName);
        }
        result.put("meta-data", metaData(id, hostName));
        result.put(
                "user-data",
                fields.has("userData")
                        ? UserData.checked(fields.path("userData"), fields.text("userData"), warn)
                        : userData(fields));
        GuestAddress address = GuestAddress.read(fields, nics);
        // Without a configuration, cloud-init asks by DHCP on one adapter.
        if (address != null || nics.size() > 1) {
            result.put("network-config", network(address, nics, hostName));
        }
        fields.end();
        return result;
    }

    /**
     * The files for a copy of a guest with new MAC addresses. Cloud-init sets the network up only for a new instance.
     * The accounts stay as they are, and the original's commands do not run again.
     */
    public static Map<String, String> contentsOfCopy(VmId id, String vmName, List<Nic> nics) {
        String hostName = vmName.replaceAll("[._]", "-");
        return Map.of(
                "meta-data", metaData(id, hostName),
                "user-data", "#cloud-config\n{\"users\":[]}\n",
                "network-config", network(null, nics, hostName));
    }

    /**
     * The files for a guest that is to stay as it is. Without any, a cloud-init that is set to run anyway would make
     * its default user and new SSH host keys, and replace the network settings by DHCP.
     */
    static Map<String, String> contentsThatKeep(VmId id) {
        ObjectNode config = object().put("preserve_hostname", true)
                .put("manage_etc_hosts", false)
                .put("ssh_deletekeys", false);
        config.putArray("users");
        return Map.of(
                "meta-data", object().put("instance-id", id.value()).toString(),
                "user-data", "#cloud-config\n" + config + "\n",
                "network-config", object().put("config", "disabled").toString());
    }

    private static String userData(Fields fields) {
        String user = fields.text("user");
        if (!user.matches(USER)) {
            throw ProblemException.about(fields.path("user"), ProblemText.GUEST_USER, user);
        }
        ObjectNode config = object().put("ssh_pwauth", false);
        ObjectNode account = config.putArray("users")
                .addObject()
                .put("name", user)
                // Else useradd refuses a name that a group has: "admin" on Ubuntu, "operator" on Debian.
                .put("primary_group", user)
                .put("groups", user)
                .put("shell", "/bin/bash")
                .put("sudo", "ALL=(ALL) NOPASSWD:ALL")
                .put("lock_passwd", true);
        var keys = account.putArray("ssh_authorized_keys");
        for (String pasted : fields.texts("sshKeys")) {
            String key = SavedText.plain(pasted).replaceAll("\\h+", " ").strip();
            // Never shown again: it may be the private one, by mistake.
            if (!key.matches(PUBLIC_KEY)) {
                throw ProblemException.about(fields.path("sshKeys"), ProblemText.PUBLIC_KEY);
            }
            keys.add(key);
        }
        if (keys.isEmpty()) {
            throw ProblemException.about(fields.path("sshKeys"), ProblemText.PUBLIC_KEY);
        }
        return "#cloud-config\n" + config + "\n";
    }

    /** As after a customization: the first adapter has the address, the others ask by DHCP and hold no boot up. */
    private static String network(@Nullable GuestAddress asked, List<Nic> nics, String hostName) {
        ObjectNode config = object().put("version", 2);
        ObjectNode cards = config.putObject("ethernets");
        for (int index = 0; index < nics.size(); index++) {
            ObjectNode card = cards.putObject("nic" + index);
            card.putObject("match").put("macaddress", nics.get(index).mac());
            if (index > 0 || !nics.get(index).connected()) {
                card.put("optional", true);
            }
            if (index > 0 || asked == null) {
                card.put("dhcp4", true).put("dhcp-identifier", "mac");
            } else {
                putAddress(card, asked, hostName);
            }
        }
        return config.toString();
    }

    private static void putAddress(ObjectNode card, GuestAddress asked, String hostName) {
        card.putArray("addresses").add(asked.address());
        if (!asked.gateway().isEmpty()) {
            card.putArray("routes")
                    .addObject()
                    .put("to", asked.ipv6() ? "::/0" : "0.0.0.0/0")
                    .put("via", asked.gateway());
        }
        if (!asked.nameServers().isEmpty()) {
            ObjectNode resolver = card.putObject("nameservers");
            asked.nameServers().forEach(resolver.putArray("addresses")::add);
            if (hostName.contains(".")) {
                resolver.putArray("search").add(hostName.substring(hostName.indexOf('.') + 1));
            }
        }
    }

    private static String metaData(VmId id, String hostName) {
        return object().put("instance-id", id.value())
                .put("local-hostname", hostName)
                .toString();
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
