package io.holdfast.lab.walk;

import io.holdfast.lab.client.ManagerClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/** The cluster that is walked on. It has two datastores, the network {@link #NETWORK}, and no VM of the walk yet. */
public interface Site {
    String NETWORK = "business";
    List<String> DATASTORES = List.of("one", "two");
    String REPOSITORY = "walk";
    String SWITCHES = "/clusters/default/switches";
    String SWITCH = "walk";
    String PORT_GROUP = "guarded";

    /** Two addresses of a neighbour that all guests ping. A guest's firewall rule forbids the second. */
    String OPEN = "10.80.0.1";

    String GUARDED = "10.80.0.2";

    /** The kind of the first datastore. Beside Ceph, the second is a directory; beside a thin SAN, a thick one. */
    enum Storage {
        DIRECTORY,
        CEPH,
        /** The second is a pool of Ceph too. */
        CEPH_ONLY,
        SAN;

        boolean isDirectory(int datastore) {
            return this == DIRECTORY || (this == CEPH && datastore == 1);
        }
    }

    interface Mistakes {
        /** The bridge of {@link #NETWORK} on each host. */
        String BRIDGE = "vmbr0";

        /**
         * Copies a datastore that is a directory. Returns when the copy is old: each host has renewed its lease since.
         */
        void copy(String datastore);

        /** That host finds the copy at the datastore's path. */
        void mountCopy(String host, String datastore);

        void unmountCopy(String host, String datastore);

        /** Deletes the host's bridge, if it has one. Then makes a new one if so asked, with its uplink if so asked. */
        void restartNetworking(String host, boolean bridge, boolean uplink);

        /** The manager's wall clock is wrong by so many days from now on. No other clock is. */
        void setClock(int days);

        /** Returns when all hosts are connected again. */
        void restartManager();

        /** The same. */
        void restartAgent(String host);
    }

    Storage storage();

    default String network() {
        return NETWORK;
    }

    default List<String> datastores() {
        return DATASTORES;
    }

    /** The names of volumes on those datastores that the walk leaves alone. */
    default List<String> otherVolumes() {
        return List.of();
    }

    ManagerClient client();

    /** Where the manager takes WebSockets. */
    URI sockets();

    /** Types a command of the real command line. @throws io.holdfast.lab.LabException when it fails */
    void type(String command);

    List<String> hosts();

    /** The command lines of the QEMU processes on that host, by its kernel's word. */
    List<String> qemus(String host);

    void powerCut(String host);

    /** Returns when the host may take VMs again. */
    void powerOn(String host);

    /** What an operator gets wrong here. */
    Mistakes mistakes();

    /** Gives the hosts {@link #SWITCH} with {@link #PORT_GROUP}, unless they have it. */
    void addSwitch();

    /** Runs these tasks with the real Ansible and the collection. @throws io.holdfast.lab.LabException one fails */
    void play(String tasks);

    /** For the walk's own files. */
    Path folder();

    /** How long anything may take before it counts as stuck. */
    long patienceMillis();
}
