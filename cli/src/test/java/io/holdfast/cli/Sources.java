package io.holdfast.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Texts of this repository, for tests that look at all modules. */
final class Sources {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private Sources() {}

    /** Every Java file of the product. */
    static List<String> main() {
        return java("src/main/java");
    }

    /** Every Java file, also the tests and the generated types of the API. */
    static List<String> all() {
        return Stream.of(main(), java("src/test/java"), java("target/generated-sources/api"))
                .flatMap(List::stream)
                .toList();
    }

    private static List<String> java(String folder) {
        try (Stream<Path> modules = Files.list(ROOT)) {
            return modules.map(module -> module.resolve(folder))
                    .filter(Files::isDirectory)
                    .flatMap(Sources::under)
                    .filter(file -> file.toString().endsWith(".java"))
                    .map(Sources::text)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** README and pages by their path. */
    static TreeMap<String, String> documents() {
        TreeMap<String, String> result = new TreeMap<>();
        Stream.concat(Stream.of(ROOT.resolve("README.md"), ROOT.resolve("README.zh.md")), under(ROOT.resolve("docs")))
                .filter(file -> file.toString().endsWith(".md") && Files.exists(file))
                .forEach(file -> result.put(ROOT.relativize(file).toString(), text(file)));
        return result;
    }

    private static Stream<Path> under(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
