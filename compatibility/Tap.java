import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.Base64;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;

/** A Java agent for link.sh: copies what the programs of a lab receive from the peer site, after TLS has decrypted it. */
public final class Tap implements ClassFileTransformer {
    private static final Path FOLDER = Path.of("/run/lab/tap");
    private static final Set<String> MESSAGES = Set.of(
            "io/holdfast/protocol/peersite/SiteQuestion",
            "io/holdfast/protocol/peersite/SiteWord",
            "io/holdfast/protocol/replica/ToReplica",
            "io/holdfast/protocol/replica/FromReplica");
    private static final String LINE = "io/holdfast/agent/replication/SiteLine";
    private static final ClassDesc SELF = ClassDesc.of("Tap");
    private static final MethodTypeDesc HOOK = MethodTypeDesc.of(CD_void, CD_Object, CD_Object);

    private static final Set<String> seen = new HashSet<>();
    private static final Map<Object, String> streams = new WeakHashMap<>();

    public static void premain(String options, Instrumentation instrumentation) {
        instrumentation.addTransformer(new Tap());
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> again, ProtectionDomain domain, byte[] bytes) {
        if (LINE.equals(name)) {
            return beforeReturn(
                    loader, bytes, "fill(", code -> code.aload(0).aload(1).invokestatic(SELF, "stream", HOOK));
        }
        if (name != null && MESSAGES.contains(name)) {
            return beforeReturn(
                    loader, bytes, "parseFrom([B)", code -> code.dup().aload(0).invokestatic(SELF, "message", HOOK));
        }
        return null;
    }

    private static byte[] beforeReturn(ClassLoader loader, byte[] bytes, String signature, Consumer<CodeBuilder> call) {
        ClassFile files =
                ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(loader)));
        return files.transformClass(
                files.parse(bytes),
                ClassTransform.transformingMethodBodies(
                        method -> (method.methodName().stringValue() + method.methodType()).startsWith(signature),
                        (code, element) -> {
                            if (element instanceof ReturnInstruction) {
                                call.accept(code);
                            }
                            code.with(element);
                        }));
    }

    /** Appends a line with the message's type, its bytes, and its fields as this release names them. */
    public static synchronized void message(Object message, Object bytes) throws IOException {
        Base64.Encoder base64 = Base64.getEncoder();
        String line = "%s\t%s\t%s\n"
                .formatted(
                        message.getClass().getSimpleName(),
                        base64.encodeToString((byte[]) bytes),
                        message.toString().strip().replaceAll("\n *", " "));
        // A manager's command line names its state folder, and so its site.
        String site = System.getProperty("sun.java.command").replaceFirst(".*/(\\w+)/state.*|.*", "$1");
        if (seen.add(line)) {
            append((site.isEmpty() ? "hosts" : site) + ".tsv", line.getBytes());
        }
    }

    /** Each connection between two hosts has a file at each end. Their names sort by time. */
    public static synchronized void stream(Object line, Object received) throws IOException {
        append(
                streams.computeIfAbsent(line, _ -> "%019d.stream".formatted(System.nanoTime())),
                ((MemorySegment) received).toArray(ValueLayout.JAVA_BYTE));
    }

    private static void append(String file, byte[] bytes) throws IOException {
        Files.write(Files.createDirectories(FOLDER).resolve(file), bytes, CREATE, APPEND);
    }
}
