package io.holdfast.lab.walk;

import io.holdfast.lab.system.LabException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads from a host's kernel how it confines QEMU, and what AppArmor has denied. */
final class Confinement {
    /** Prints profile, user, cgroup and command line of each QEMU. One that ends meanwhile has no command line. */
    static final String LIST_QEMUS = """
            set +e
            for name in $(grep -ls ^qemu-system /proc/[0-9]*/comm); do
              process=${name%/comm}
              read -r profile <$process/attr/current
              read -r group <$process/cgroup
              user=$(stat -c %U $process)
              echo "$profile|$user|$group|$(tr '\\0' ' ' <$process/cmdline)"
            done 2>/dev/null
            """;

    private static final Pattern CONFINED = Pattern.compile(
            "libvirt-(\\S+) \\(enforce\\)\\|libvirt-qemu\\|0::/machine[^|]*qemu[^|]*\\|(.* -uuid \\1 .*)");

    private Confinement() {}

    /**
     * The command lines of the guests' QEMUs.
     *
     * @param listed by {@link #LIST_QEMUS}
     * @throws LabException when one lacks its own enforced profile, its user or its cgroup of version 2
     */
    static List<String> commandLines(String listed) {
        return listed.lines()
                .filter(line -> line.contains(" -name guest="))
                .map(line -> {
                    Matcher confined = CONFINED.matcher(line);
                    if (!confined.matches()) {
                        throw new LabException("a QEMU is not confined: " + line.split(",", 2)[0]);
                    }
                    return confined.group(2);
                })
                .toList();
    }

    static List<String> denials(String kernelLog) {
        return kernelLog
                .lines()
                .filter(line -> line.contains("apparmor=\"DENIED\""))
                .map(line -> line.substring(line.indexOf("apparmor=")).replaceAll(" pid=\\d+", ""))
                .distinct()
                .toList();
    }

    /** QEMU and libvirt's helpers try to read facts about the host on any Debian, and go on without them. */
    static boolean matters(String denial) {
        return !denial.matches(".* name=\"/(sys|proc)/.* denied_mask=\"r\".*");
    }
}
