package io.holdfast.protocol.release;

import java.lang.module.ModuleDescriptor.Version;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Only the previous release may share a cluster or a site link with this one, and only during an upgrade. */
public final class Releases {
    /** The packages check it too: {@code packaging/debian.sh} reads this line. */
    public static final String PREVIOUS = "0.4.0";

    /** What an agent of this release tells in {@code Hello.level}. The core's {@code AgentLevels} says who needs it. */
    public static final int AGENT_LEVEL = 1;

    private static final Pattern RELEASE = Pattern.compile("\\d{1,9}(\\.\\d{1,9})+");

    private Releases() {}

    /**
     * Whether a program of this version is older than the previous release. A version without a number, such as that of
     * a program which was started without its script, is not.
     */
    public static boolean isTooOld(String version) {
        Matcher release = RELEASE.matcher(version);
        return release.lookingAt() && Version.parse(release.group()).compareTo(Version.parse(PREVIOUS)) < 0;
    }
}
