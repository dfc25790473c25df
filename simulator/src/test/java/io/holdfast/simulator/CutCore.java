package io.holdfast.simulator;

import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.decision.Core;
import io.holdfast.simulator.world.ProductRules;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;

/**
 * A second copy of the core's decisions, with some calls cut out. It breaks rules that no false report can reach. The
 * core's values are the shipped ones. The core's own tests can be loaded here too, and then run against the copy.
 */
final class CutCore extends ClassLoader {
    private static final String DECISIONS = Core.class.getPackageName() + ".";
    private static final Path CORE_TESTS = Path.of("../core/target/test-classes");

    private final List<Cut> cuts;

    CutCore(Cut... cuts) {
        super(CutCore.class.getClassLoader());
        this.cuts = List.of(cuts);
    }

    /** The product's rules, with this copy as the decider. */
    @SuppressWarnings("unchecked")
    ProductRules rules() {
        try {
            BiFunction<State, Event, Step> step = MethodHandleProxies.asInterfaceInstance(
                    BiFunction.class,
                    MethodHandles.publicLookup()
                            .findStatic(
                                    loadClass(Core.class.getName()),
                                    "step",
                                    MethodType.methodType(Step.class, State.class, Event.class)));
            return new ProductRules() {
                @Override
                public Step step(State state, Event event) {
                    return step.apply(state, event);
                }
            };
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (findLoadedClass(name) instanceof Class<?> loaded) {
            return loaded;
        }
        String file = name.replace('.', '/') + ".class";
        Path test = CORE_TESTS.resolve(file);
        if (!name.startsWith(DECISIONS) && !Files.exists(test)) {
            return super.loadClass(name, resolve);
        }
        try (InputStream in = Files.exists(test) ? Files.newInputStream(test) : getResourceAsStream(file)) {
            byte[] compiled = in.readAllBytes();
            for (Cut cut : cuts) {
                compiled = name.endsWith("." + cut.type()) ? cut.appliedTo(compiled) : compiled;
            }
            return defineClass(name, compiled, 0, compiled.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
