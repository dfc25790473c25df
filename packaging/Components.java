import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes the list of parts of a distribution, as CycloneDX 1.6: every jar, what the console is made of, and the Java
 * runtime, each with its licence. Fails for a jar that stands in no line of packaging/libraries.txt.
 *
 * <p>Arguments: the distribution's tree, the repository, the version. Jackson is on the class path.
 */
final class Components {
    private static final Pattern JAR = Pattern.compile("(.+?)-(\\d.*)\\.jar");
    private static final JsonMapper JSON = new JsonMapper();

    private record Library(String jar, String group, String licence) {}

    private Components() {}

    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        Path tree = Path.of(arguments[0]);
        Path home = Path.of(arguments[1]);
        ObjectNode list = JSON.createObjectNode();
        list.put("bomFormat", "CycloneDX").put("specVersion", "1.6").put("version", 1);
        list.putObject("metadata")
                .putObject("component")
                .put("type", "application")
                .put("name", "holdfast")
                .put("version", arguments[2]);
        ArrayNode parts = list.putArray("components");
        jars(parts, tree.resolve("lib"), libraries(home.resolve("packaging/libraries.txt")));
        console(parts, home.resolve("console/package-lock.json"));
        add(
                parts,
                "platform",
                "",
                "openjdk",
                runtimeVersion(tree),
                "GPL-2.0-only WITH Classpath-exception-2.0",
                "pkg:generic/openjdk");
        Files.writeString(
                tree.resolve("components.cdx.json"),
                JSON.writerWithDefaultPrettyPrinter().writeValueAsString(list) + "\n");
    }

    private static String runtimeVersion(Path tree) throws IOException {
        return Files.readAllLines(tree.resolve("java/release")).stream()
                .filter(line -> line.startsWith("JAVA_VERSION="))
                .map(line -> line.split("\"")[1])
                .findFirst()
                .orElseThrow();
    }

    private static List<Library> libraries(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" \\| "))
                .map(columns -> new Library(columns[0], columns[1], columns[2]))
                .toList();
    }

    private static void jars(ArrayNode parts, Path folder, List<Library> libraries)
            throws IOException, GeneralSecurityException {
        Map<String, Path> jars = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            files.filter(file -> file.toString().endsWith(".jar"))
                    .filter(file -> !file.getFileName().toString().startsWith("holdfast-"))
                    .forEach(file -> jars.put(file.getFileName().toString(), file));
        }
        for (Map.Entry<String, Path> jar : jars.entrySet()) {
            Library library = libraries.stream()
                    .filter(known -> jar.getKey().startsWith(known.jar()))
                    .max(Comparator.comparingInt(known -> known.jar().length()))
                    .orElseThrow(
                            () -> new IllegalStateException(
                                    jar.getKey()
                                            + " stands in no line of packaging/libraries.txt: add it with its licence, and name it in NOTICE"));
            Matcher name = JAR.matcher(jar.getKey());
            if (!name.matches()) {
                throw new IllegalStateException(jar.getKey() + " has no version in its name");
            }
            String purl = "pkg:maven/" + library.group() + "/" + name.group(1);
            ObjectNode part =
                    add(parts, "library", library.group(), name.group(1), name.group(2), library.licence(), purl);
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar.getValue()));
            part.putArray("hashes")
                    .addObject()
                    .put("alg", "SHA-256")
                    .put("content", HexFormat.of().formatHex(hash));
        }
    }

    /** What is only used to build it is left out; some packages lie in several folders. */
    private static void console(ArrayNode parts, Path lock) throws IOException {
        Set<String> listed = new HashSet<>();
        for (Map.Entry<String, JsonNode> found :
                JSON.readTree(lock.toFile()).path("packages").properties()) {
            String name = found.getKey().replaceFirst(".*node_modules/", "");
            JsonNode npm = found.getValue();
            String version = npm.path("version").asText();
            boolean shipped = !found.getKey().isEmpty()
                    && !npm.path("dev").asBoolean()
                    && !npm.path("peer").asBoolean();
            if (shipped && listed.add(name + "@" + version)) {
                add(
                        parts,
                        "library",
                        "",
                        name,
                        version,
                        npm.path("license").asText(),
                        "pkg:npm/" + name.replace("@", "%40"));
            }
        }
    }

    private static ObjectNode add(
            ArrayNode parts, String type, String group, String name, String version, String licence, String purl) {
        ObjectNode part = parts.addObject().put("type", type).put("name", name).put("version", version);
        if (!group.isEmpty()) {
            part.put("group", group);
        }
        part.put("purl", purl + "@" + version).put("bom-ref", purl + "@" + version);
        part.putArray("licenses").addObject().put("expression", licence);
        return part;
    }
}
