package io.holdfast.cli.upgrade;

import io.holdfast.cli.client.RootShell;
import io.holdfast.cli.output.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Debian packages of one version, as {@code ./holdfast package} makes them.
 *
 * @param files by Debian's name of their architecture
 */
record UpgradePackages(String version, Map<String, List<Path>> files) {

    private static final Pattern NAME =
            Pattern.compile("holdfast-(cli|host|manager)_([0-9A-Za-z.+~-]+)_(amd64|arm64)\\.deb");
    private static final List<String> KINDS = List.of("cli", "host", "manager");

    /**
     * Those in this folder, and in its folder {@code arm64}.
     *
     * @throws IOException they are not there, or of several versions; the text says so
     */
    static UpgradePackages in(Path folder) throws IOException {
        TreeSet<String> versions = new TreeSet<>();
        Map<String, List<Path>> files = new TreeMap<>();
        Map<String, List<String>> kinds = new TreeMap<>();
        List<Path> all = new ArrayList<>(list(folder));
        if (Files.isDirectory(folder.resolve("arm64"))) {
            all.addAll(list(folder.resolve("arm64")));
        }
        for (Path file : all) {
            Matcher name = NAME.matcher(file.getFileName().toString());
            if (name.matches()) {
                versions.add(name.group(2));
                kinds.computeIfAbsent(name.group(3), _ -> new ArrayList<>()).add(name.group(1));
                files.computeIfAbsent(name.group(3), _ -> new ArrayList<>()).add(file);
            }
        }
        if (versions.size() != 1 || !kinds.values().stream().allMatch(KINDS::equals)) {
            throw new Failure(
                    "upgrade.wrongPackages",
                    folder,
                    files.values().stream()
                            .flatMap(List::stream)
                            .map(folder::relativize)
                            .toList());
        }
        return new UpgradePackages(versions.first(), files);
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.sorted().toList();
        }
    }

    /** Debian's name for the architecture of that machine. */
    static String architecture(RootShell shell) throws IOException {
        // ssh may add a banner or a warning.
        return shell.run("uname -m").lines().anyMatch("aarch64"::equals) ? "arm64" : "amd64";
    }

    private List<Path> filesFor(RootShell shell) throws IOException {
        String architecture = architecture(shell);
        List<Path> fitting = files.get(architecture);
        if (fitting == null) {
            throw new Failure("upgrade.noArchitecture", architecture);
        }
        return fitting;
    }

    /**
     * The archive of the same version, which a pair of management nodes is upgraded with: made of the packages, in a
     * folder that only root can write to.
     */
    Path archive() throws IOException {
        Path archive = Path.of("/var/cache/holdfast-upgrade/holdfast-" + version + ".tar.gz");
        RootShell here = RootShell.here(name -> "");
        Path cli = filesFor(here).stream()
                .filter(file -> file.getFileName().toString().startsWith("holdfast-cli_"))
                .findFirst()
                .orElseThrow();
        here.run(ARCHIVE.replace("@PACKAGE@", cli.toAbsolutePath().toString().replace("'", "'\\''"))
                .replace("@VERSION@", version)
                .replace("@ARCHIVE@", archive.toString()));
        return archive;
    }

    /** Sorted, the archive has VERSION and SCHEMA before the programs, so reading those two unpacks little. */
    private static final String ARCHIVE = """
            set -eu
            umask 022
            rm -rf /var/cache/holdfast-upgrade
            mkdir -p /var/cache/holdfast-upgrade/usr/share/holdfast
            cd /var/cache/holdfast-upgrade
            dpkg-deb --fsys-tarfile '@PACKAGE@' | tar -x ./usr/share/holdfast/@VERSION@
            mv usr/share/holdfast/@VERSION@ holdfast-@VERSION@
            tar --sort=name -c holdfast-@VERSION@ | gzip -1 >@ARCHIVE@
            rm -rf usr holdfast-@VERSION@
            """;

    /** Brings them to a machine, and installs those of which it has an older version. */
    void installOn(RootShell shell) throws IOException {
        List<Path> fitting = filesFor(shell);
        // Its own: what a killed command has left running there still cleans up after itself.
        String folder = "/var/cache/holdfast-upgrade/" + UUID.randomUUID();
        shell.run("mkdir -p " + folder);
        shell.bring(fitting, folder + "/");
        shell.run((INSTALL + asUnit("install -y")).replace("@FOLDER@", folder).replace("@VERSION@", version));
    }

    private static final String INSTALL = """
            set -eu
            cd @FOLDER@
            while systemctl --quiet is-active holdfast-upgrade.service; do sleep 1; done
            set --
            for package in holdfast-cli holdfast-manager holdfast-host; do
              case $(dpkg-query --show --showformat='${db:Status-Status}' $package 2>/dev/null || true) in
                '' | not-installed | config-files) ;;
                *) set -- "$@" @FOLDER@/${package}_@VERSION@_*.deb ;;
              esac
            done
            [ $# -gt 0 ] || { echo "no package of Holdfast is installed here: it was installed in another way"; exit 1; }
            """;

    /**
     * Runs apt with the script's arguments, as a unit of its own: a connection that breaks does not leave packages half
     * installed, and who comes back waits for the end.
     */
    static String asUnit(String verb) {
        return UNIT.replace("@VERB@", verb);
    }

    private static final String UNIT = """
            apt=apt-get
            ! command -v holdfast-packages >/dev/null || apt="holdfast-packages apt"
            log=@FOLDER@/log code=@FOLDER@/code
            systemd-run --quiet --unit=holdfast-upgrade --setenv=DEBIAN_FRONTEND=noninteractive \\
              --property=StandardOutput=truncate:$log --property=StandardError=append:$log \\
              sh -c '(dpkg --configure -a && '"$apt"' @VERB@ --no-install-recommends -o Dpkg::Options::=--force-confold "$@"); echo $? >@FOLDER@/new; mv @FOLDER@/new @FOLDER@/code' \\
              sh "$@" </dev/null
            runs() { systemctl --quiet is-active holdfast-upgrade.service; }
            while [ ! -e $code ] && { runs || { sleep 3 && runs; }; }; do sleep 1; done
            [ "$(cat $code)" = 0 ] || { tail -n 12 $log; exit 1; }
            cd / && rm -rf @FOLDER@ && rmdir --ignore-fail-on-non-empty /var/cache/holdfast-upgrade
            """;
}
