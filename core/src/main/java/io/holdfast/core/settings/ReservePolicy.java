package io.holdfast.core.settings;

/**
 * The failures for which a cluster keeps room. vSphere calls this admission control.
 *
 * @param hosts so many hosts may fail together, 0..{@value #MOST_HOSTS}
 * @param rack all hosts of any one rack may fail together
 * @param site all hosts of any one site may fail together
 * @param admission what happens to a person's start after which the reserve would not hold
 */
public record ReservePolicy(int hosts, boolean rack, boolean site, Admission admission) {
    /** Every combination is checked, and 50 hosts have 19,600 combinations of three. */
    public static final int MOST_HOSTS = 3;

    /** One host may fail, and no start is refused. */
    public static final ReservePolicy DEFAULT = new ReservePolicy(1, false, Admission.WARN);

    /** Without room for the loss of a site. */
    public ReservePolicy(int hosts, boolean rack, Admission admission) {
        this(hosts, rack, false, admission);
    }

    /** Neither choice holds up a restart by HA: the reserve is kept for such restarts. */
    public enum Admission {
        WARN,
        REFUSE
    }

    /** The cluster keeps room for some failure. */
    public boolean wanted() {
        return hosts > 0 || rack || site;
    }
}
