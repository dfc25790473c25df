package io.holdfast.lab.walk;

import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.system.LabException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Installed servers as the site of a walk. Each look at their QEMU processes also checks their confinement. */
record ConfinedSite(Servers servers) implements Site {
    static final String BRIDGE = "vmbr0";

    private static final String UPLINK = "eno4";
    private static final int PORT = 7480;

    static URI uri(String scheme, String address) {
        return URI.create(scheme + "://" + address + ":" + PORT);
    }

    @Override
    public Storage storage() {
        return Storage.DIRECTORY;
    }

    @Override
    public String network() {
        return BRIDGE;
    }

    @Override
    public List<String> datastores() {
        return Servers.DATASTORES;
    }

    @Override
    public ManagerClient client() {
        return servers.client();
    }

    @Override
    public URI sockets() {
        return uri("wss", servers.address());
    }

    @Override
    public void type(String command) {
        answer(command);
    }

    /** What the installed command line prints. It would follow a stuck task for ever. */
    String answer(String command) {
        return servers.type("timeout " + patienceMillis() / 1000 + " holdfast " + command);
    }

    @Override
    public List<String> hosts() {
        return servers.hosts();
    }

    @Override
    public List<String> qemus(String host) {
        return Confinement.commandLines(servers.typeOnHypervisor(host, Confinement.LIST_QEMUS));
    }

    @Override
    public void powerCut(String host) {
        servers.powerCut(host);
    }

    @Override
    public void powerOn(String host) {
        servers.powerOn(host);
    }

    @Override
    public void addSwitch() {
        if (client().items(SWITCHES).isEmpty()) {
            servers.addOpenVswitch(UPLINK);
            client().put(
                            SWITCHES + "/" + SWITCH,
                            Map.of(
                                    "uplinks",
                                    List.of(UPLINK),
                                    "portGroups",
                                    List.of(Map.of("name", PORT_GROUP, "antiSpoofing", true))));
        }
    }

    @Override
    public Mistakes mistakes() {
        throw new LabException("an operator's slips need the hosts of 'lab walk'");
    }

    @Override
    public void play(String tasks) {
        throw new LabException("playbooks need the hosts of 'lab walk'");
    }

    @Override
    public Path folder() {
        return servers.folder();
    }

    @Override
    public long patienceMillis() {
        return 180_000;
    }
}
