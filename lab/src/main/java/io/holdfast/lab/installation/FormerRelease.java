package io.holdfast.lab.installation;

import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The packages and the manual of a former commit, for the stories that upgrade from it. */
public final class FormerRelease {
    /** Holds {@code packages}, with this build's in {@code packages/next}, and the former commit's {@code docs}. */
    public static final String FOLDER = "target/upgrade";

    private FormerRelease() {}

    /** The commit of the newest recorded release with a lower version than this checkout's. */
    public static String last(Path home) {
        Version own =
                release(Shell.run("bash", home.resolve("packaging/version.sh").toString()));
        Path records = home.resolve("compatibility/releases");
        try (Stream<Path> folders = Files.list(records)) {
            return folders.map(folder -> folder.getFileName().toString())
                    .filter(name -> release(name).compareTo(own) < 0)
                    .max(Comparator.comparing(FormerRelease::release))
                    .map(name -> name.substring(name.indexOf('-') + 1))
                    .orElseThrow(() -> new LabException(records + " has no release before " + own));
        } catch (IOException unreadable) {
            throw new LabException(records + " cannot be read", unreadable);
        }
    }

    /** Of {@code VERSION-COMMIT} or {@code VERSION+BUILD}. */
    private static Version release(String name) {
        return Version.parse(name.split("[-+]", 2)[0]);
    }

    /** Fills {@link #FOLDER} with what {@link #build} makes of a commit. This build's packages are in {@code next}. */
    public static void prepare(Programs programs, String commit, Path next) {
        Path built = build(programs, commit);
        script("""
                rm -rf "$0" && mkdir -p "$0/packages/next"
                cp -r "$1/docs" "$1/packages" "$0/"
                cp "$2"/*.deb "$0/packages/next/"
                """, programs.home().resolve(FOLDER).toString(), built.toString(), next.toString());
    }

    /** Builds a commit by its own launcher, once, and gives the folder with its packages and its manual. */
    public static Path build(Programs programs, String commit) {
        String home = programs.home().toString();
        String id;
        try {
            id = Shell.run("git", "-C", home, "rev-parse", "--verify", "--end-of-options", commit + "^{commit}")
                    .strip();
            Shell.run("git", "-C", home, "cat-file", "-e", id + ":packaging/debian/install");
        } catch (LabException unknown) {
            throw new LabException(
                    "--from " + commit + ": this checkout has no such commit with Debian packages", unknown);
        }
        Path built = cache().resolve("releases").resolve(id);
        if (!Files.exists(built)) {
            script("""
                    unset HOLDFAST_{AGENT,CLI,MANAGER,SUPERVISOR}_{LIB,CACHE}
                    work=$0/.tools/lab/release
                    rm -rf "$work" "$2.new" && mkdir -p "$work/.tools" "$2.new"
                    git -C "$0" archive "$1" | tar -x -C "$work"
                    cp -a "$0"/.tools/apache-maven-* "$work/.tools/" || true
                    # Training runs have time limits. So this gives way to those of this build, but not to debian-base.sh.
                    nice -n 5 "$work/holdfast" package
                    mv "$work/docs" "$work/target/packages" "$2.new/"
                    mv "$2.new" "$2" && rm -rf "$work"
                    """, home, id, built.toString());
        }
        return built;
    }

    /** Outside the checkout: a commit never changes, and CI has a new checkout each time. */
    private static Path cache() {
        String named = System.getenv("XDG_CACHE_HOME");
        return (named == null || named.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(named))
                .resolve("holdfast");
    }

    private static void script(String text, String first, String second, String third) {
        Shell.patiently(List.of(
                "env", "JAVA_HOME=" + System.getProperty("java.home"), "bash", "-ec", text, first, second, third));
    }
}
