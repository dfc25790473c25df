package io.holdfast.agent.system;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Keeps one file open beyond the death of this process, and hands it to the next one. */
interface DescriptorStore {
    /** What the former process has left. */
    OptionalInt inherited();

    /** False: there is no store. */
    boolean keep(int descriptor);

    void release();

    /** The store of this process's service, see sd_notify(3) and sd_listen_fds(3). */
    record Systemd(String name, Map<String, String> environment, long pid) implements DescriptorStore {
        private static final int FIRST_PASSED = 3;

        private static final class Library {
            static final MethodHandle NOTIFY = Foreign.handle(
                    Foreign.library("libsystemd.so.0", "libsystemd0"),
                    "sd_pid_notify_with_fds",
                    FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS, JAVA_INT));
        }

        Systemd(String name) {
            this(name, System.getenv(), ProcessHandle.current().pid());
        }

        @Override
        public OptionalInt inherited() {
            int index = List.of(environment.getOrDefault("LISTEN_FDNAMES", "").split(":", -1))
                    .indexOf(name);
            return index >= 0 && Long.toString(pid).equals(environment.get("LISTEN_PID"))
                    ? OptionalInt.of(FIRST_PASSED + index)
                    : OptionalInt.empty();
        }

        @Override
        public boolean keep(int descriptor) {
            return tell("FDSTORE=1\nFDPOLL=0\nFDNAME=" + name, descriptor);
        }

        @Override
        public void release() {
            tell("FDSTOREREMOVE=1\nFDNAME=" + name);
        }

        private boolean tell(String message, int... descriptors) {
            if (!environment.containsKey("NOTIFY_SOCKET")) {
                return false;
            }
            try (Arena call = Arena.ofConfined()) {
                return (int) Library.NOTIFY.invokeExact(
                                0,
                                0,
                                call.allocateFrom(message),
                                call.allocateFrom(JAVA_INT, descriptors),
                                descriptors.length)
                        > 0;
            } catch (Throwable e) {
                throw Foreign.broken(e);
            }
        }
    }
}
