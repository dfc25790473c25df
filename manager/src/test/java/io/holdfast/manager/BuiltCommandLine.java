package io.holdfast.manager;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The command {@code holdfast} in this process, from its own jars and with none of the manager's. */
final class BuiltCommandLine implements AutoCloseable {
    private static final Path TARGET = Path.of("../cli/target");

    private final URLClassLoader loader;

    record Said(int code, String out, String err) {}

    BuiltCommandLine() throws IOException {
        List<URL> jars = new ArrayList<>();
        try (Stream<Path> own = Files.list(TARGET);
                Stream<Path> libraries = Files.list(TARGET.resolve("lib"))) {
            Path newest = own.filter(file -> file.toString().endsWith(".jar"))
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .orElseThrow(() -> new IOException("the command line is not built: ./holdfast build cli"));
            for (Path jar : Stream.concat(Stream.of(newest), libraries).toList()) {
                jars.add(jar.toUri().toURL());
            }
        }
        loader = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** From picocli's tree. */
    List<String> commands() throws ReflectiveOperationException {
        List<?> all = (List<?>) type("Main").getMethod("everyCommand").invoke(null);
        return all.stream().map(String::valueOf).toList();
    }

    /** @param clock the manager's. It skips ahead, and a signature by any other would soon be too old */
    Said run(TestClock clock, Map<String, String> variables, List<String> arguments)
            throws ReflectiveOperationException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Object terminal = type("output.Terminal")
                .getMethod("plain", PrintStream.class)
                .invoke(null, new PrintStream(out, true, StandardCharsets.UTF_8));
        Object environment = Proxy.newProxyInstance(
                loader,
                new Class<?>[] {type("client.Environment")},
                (self, method, asked) -> method.getName().equals("wallMillis")
                        ? clock.trueWallMillis()
                        : variables.getOrDefault((String) asked[0], ""));
        int code = (Integer) type("Main")
                .getMethod(
                        "run", type("output.Terminal"), PrintStream.class, type("client.Environment"), String[].class)
                .invoke(
                        null,
                        terminal,
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        environment,
                        arguments.toArray(String[]::new));
        return new Said(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private Class<?> type(String name) throws ClassNotFoundException {
        return loader.loadClass("io.holdfast.cli." + name);
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
