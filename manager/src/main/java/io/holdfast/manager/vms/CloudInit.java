package io.holdfast.manager.vms;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.VmId;
import io.holdfast.manager.customization.GuestAddress;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.ProblemText;
import io.holdfast.manager.problem.Words;
import io.holdfast.manager.view.Fields;
import io.holdfast.protocol.text.SavedText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What cloud-init in a new guest reads: its data source NoCloud, and its network configuration, version 2. All of it is
 * written as JSON, which YAML contains: nothing that somebody types can become another setting.
 */
final class CloudInit {
    /** Of a seed: a floppy disk's. */
    static final long SEED_BYTES = 2880 * 1024;

    private static final String USER = "[a-z_][a-z0-9_-]{0,31}";
    private static final String PUBLIC_KEY = "(ssh|ecdsa|sk)-[a-z0-9@.-]+ [A-Za-z0-9+/=]+( .*)?";

    private CloudInit() {}

    /** The files of the seed, by their names. */
    static Map<String, String> contents(Fields fields, VmId id, String vmName, List<Nic> nics, Consumer<Words> warn) {
        Map<String, String> result = new LinkedHashMap<>();
        String hostName = fields.text("hostName", vmName);
        if (!hostName.matches("[A-Za-z0-9]([A-Za-z0-9.-]{0,251}[A-Za-z0-9])?")) {
            throw ProblemException.about(fields.path("hostName"), ProblemText.GUEST_NAME, hostName);
        }
        result.put(
                "meta-data",
                object().put("instance-id", id.value())
                        .put("local-hostname", hostName)
                        .toString());
        result.put(
                "user-data",
                fields.has("userData")
                        ? UserData.checked(fields.path("userData"), fields.text("userData"), warn)
                        : userData(fields));
        Fields address = fields.object("network");
        if (address != null) {
            result.put("network-config", network(address, nics));
        }
        fields.end();
        return result;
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

    /** Of the first network card; cloud-init asks by DHCP where nothing is said. */
    private static String network(Fields fields, List<Nic> nics) {
        if (nics.isEmpty()) {
            throw ProblemException.about("nics", ProblemText.ADDRESS_WITHOUT_ADAPTER);
        }
        ObjectNode config = object().put("version", 2);
        ObjectNode card = config.putObject("ethernets").putObject("nic0");
        card.putObject("match").put("macaddress", nics.getFirst().mac());
        GuestAddress asked = GuestAddress.of(fields);
        card.putArray("addresses").add(asked.address());
        if (!asked.gateway().isEmpty()) {
            card.putArray("routes")
                    .addObject()
                    .put("to", asked.gateway().contains(":") ? "::/0" : "0.0.0.0/0")
                    .put("via", asked.gateway());
        }
        if (fields.has("nameServers")) {
            asked.nameServers().forEach(card.putObject("nameservers").putArray("addresses")::add);
        }
        return config.toString();
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
