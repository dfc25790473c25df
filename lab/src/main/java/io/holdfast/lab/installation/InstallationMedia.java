package io.holdfast.lab.installation;

import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Makes what installed servers begin with: the packages of Holdfast, and a clean Debian. */
public final class InstallationMedia {
    /** What the packages depend on: the first server installs it as it says, the others have it already. */
    private static final List<String> DEPENDENCIES = List.of(
            "libvirt-daemon-system",
            "qemu-system-x86",
            "qemu-utils",
            "qemu-block-extra",
            "ovmf",
            "swtpm",
            "swtpm-tools",
            "mtools",
            "cryptsetup-bin",
            "gpg",
            "gpg-agent",
            "osinfo-db",
            "galera-arbitrator-4",
            "ipmitool",
            // For a pair of management nodes.
            "mariadb-server",
            "mariadb-backup",
            "galera-4",
            "keepalived");

    /** A package's name has the version, which stands for the sources. */
    private static final String UNCHANGED = """
        cd "$0"
        [ -e target/packages.made ] && [ -e "target/packages/holdfast-cli_$(packaging/version.sh)_amd64.deb" ] || exit 0
        [ -n "$(find target/packages {agent,cli,manager,supervisor}/target/*.jar -newer target/packages.made)" ] ||
          echo unchanged
        """;

    private InstallationMedia() {}

    /** Makes target/packages of this build, unless they are there and no story has changed them. */
    public static void makePackages(Programs programs) {
        String home = programs.home().toString();
        if (!Shell.run("bash", "-ec", UNCHANGED, home).contains("unchanged")) {
            make(programs, "", "target", "");
            Shell.run("touch", home + "/target/packages.made");
        }
    }

    /** The same build once more, as a later version, where the servers find it beside the first. */
    public static void makeNext(Programs programs) {
        make(programs, "", "target/next", Installation.NEXT_VERSION);
        String target = programs.home().resolve("target").toString();
        Shell.run("bash", "-c", "mkdir -p $0/packages/next && mv $0/next/packages/*.deb $0/packages/next/", target);
    }

    /** @param options of distribution.sh */
    public static void make(Programs programs, String options, String folder, String version) {
        Shell.patiently(List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "bash",
                "-ec",
                // The version is read once, because an edit of the checkout changes it.
                "cd \"$0\"; set -- \"$1\" \"${2:-$(packaging/version.sh)}\";"
                        + " bash packaging/distribution.sh --no-archive " + options
                        + " \"$@\"; bash packaging/debian.sh \"$@\"",
                programs.home().toString(),
                folder,
                version));
    }

    /** Makes the clean system of a release, unless it is there already. */
    public static void makeDebian(Programs programs, String release, List<Path> then) {
        List<String> more = new ArrayList<>();
        more.addAll(then.contains(InstalledCeph.PAGE) ? InstalledCeph.PACKAGES : List.of());
        more.addAll(then.contains(InstalledSan.PAGE) ? InstalledSan.PACKAGES : List.of());
        makeDebian(programs, release, Installation.base(programs, release, then), more);
    }

    /** The same in that folder, with these packages beside Holdfast's dependencies. */
    public static void makeDebian(Programs programs, String release, Path base, List<String> more) {
        List<String> command = new ArrayList<>(List.of(
                "bash",
                programs.home()
                        .resolve("lab/src/main/resources/io/holdfast/lab/host/debian-base.sh")
                        .toString(),
                release,
                base.toString()));
        command.addAll(DEPENDENCIES);
        command.addAll(more);
        Shell.patiently(command);
    }
}
