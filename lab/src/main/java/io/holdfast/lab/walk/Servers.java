package io.holdfast.lab.walk;

import io.holdfast.lab.client.ManagerClient;
import java.nio.file.Path;
import java.util.List;

/**
 * The installed servers of a {@link FeatureWalk}. A shell returns what it has printed, and throws when a line fails.
 */
public interface Servers {
    /** The datastore of the installation page, and a second export with NFS 4.2. */
    List<String> DATASTORES = List.of("store", "more");

    /** A single server that manages itself. */
    interface OtherSite {
        String address();

        ManagerClient client();

        String type(String lines);

        void powerCut();
    }

    /** Of the manager. */
    String address();

    ManagerClient client();

    List<String> hosts();

    /** Root's shell on the management node. */
    String type(String lines);

    /** Root's shell where that host's libvirt runs. */
    String typeOnHypervisor(String host, String lines);

    /** The lab and the management nodes see it under the same path. */
    Path folder();

    /** The installation page's commands that make and start {@code web1} from {@code web1.qcow2}. */
    String firstVmCommands();

    /** Only after the page's commands, which expect a single datastore. */
    void addSecondDatastore();

    void powerCut(String host);

    /** Returns when the host may take VMs again. */
    void powerOn(String host);

    /** Gives each host Open vSwitch, and a free adapter of that name in the guests' network. */
    void addOpenVswitch(String adapter);

    /** Its datastore has the name of the first one here. */
    OtherSite otherSite();
}
