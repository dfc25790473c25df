package io.holdfast.lab;

import java.nio.file.Path;
import java.util.stream.Stream;

/** {@code ./holdfast lab}, for tests that begin outside of a lab. */
final class LabCommand {
    private LabCommand() {}

    /** Prints what it says, and returns it. @throws LabException unless it ends with code 0 */
    static String run(Path home, Stream<String> arguments) {
        Stream<String> launcher = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dholdfast.home=" + home,
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                LabLauncher.class.getName());
        String said = Shell.patiently(Stream.concat(launcher, arguments).toList());
        System.out.println(said);
        return said;
    }
}
