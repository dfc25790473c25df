package io.holdfast.manager;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Commands to type, in order, and what happens between them. {@code $name} in a command, a path or a word stands for a
 * value of the {@link Typist}. Single quotes keep words together.
 */
final class Trials {
    final List<Step> steps = new ArrayList<>();

    interface Step {
        void take(Typist typist) throws Exception;
    }

    /** One command, and what must come of it. */
    static final class Command implements Step {
        final String line;
        final List<String> words;
        List<Integer> codes = List.of(0);

        @Nullable
        String input;

        boolean translated = true;
        boolean speaksJson = true;
        boolean repeated;

        private Command(String line, List<String> words) {
            this.line = line;
            this.words = words;
        }

        Command exits(Integer... allowed) {
            codes = List.of(allowed);
            return this;
        }

        Command reads(String standardInput) {
            input = standardInput;
            return this;
        }

        /** It prints data, which is the same in every language. */
        Command untranslated() {
            translated = false;
            return this;
        }

        /** It passes text through, also with {@code --json}. */
        Command verbatim() {
            speaksJson = false;
            return untranslated();
        }

        /** The manager refuses it until the hosts have reported something. */
        Command untilTaken() {
            repeated = true;
            return this;
        }

        @Override
        public void take(Typist typist) throws Exception {
            typist.type(this);
        }
    }

    /** @param words what its text shows in both languages */
    Command type(String line, String... words) {
        Command command = new Command(line, List.of(words));
        steps.add(command);
        return command;
    }

    /** Waits until REST has this value there. */
    void await(String path, String pointer, String value) {
        steps.add(typist -> typist.read(path, pointer, found -> found.equals(typist.filled(value))));
    }

    void awaitVm(String vm, String state) {
        await("/vms/" + vm, "/state", state);
    }

    /** Waits until REST has a value there, and calls it {@code $name}. */
    void keep(String name, String path, String pointer) {
        steps.add(typist -> typist.values.put(name, typist.read(path, pointer, value -> !value.isEmpty())));
    }

    void then(Step step) {
        steps.add(step);
    }

    List<String> lines() {
        return steps.stream()
                .filter(Command.class::isInstance)
                .map(step -> ((Command) step).line)
                .toList();
    }
}
