package io.holdfast.agent.libvirt;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.holdfast.agent.system.Foreign;
import io.holdfast.protocol.agent.MemoryCopy;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.Optional;

/** The signatures of libvirt (9.0, libvirt.so.0, LGPL-2.1, linked at run time) that the agent needs. */
final class LibVirt {
    static final int EVENT_LIFECYCLE = 0;
    static final int SHUTDOWN_ACPI = 1;
    static final int START_PAUSED = 1;
    static final int UUID_TEXT_BYTES = 37;
    static final int AGENT_SECONDS = 2;
    static final int XML_MIGRATABLE = 8;
    static final int BASELINE_EXPANDED_MIGRATABLE = 1 | 2;
    static final int AFFECT_LIVE = 1;
    static final int MODIFY_FORCE = 4;
    /** Size of virDomainJobInfo, whose first int is the job's type, 0: none. */
    static final int JOB_INFO_BYTES = 96;
    /** Offset of memTotal in it; memProcessed and memRemaining follow. */
    static final int JOB_MEMORY = 48;
    /**
     * Peer to peer, paused at the target, broken off on an I/O error. Whether the hosts share the disks is not
     * libvirt's to guess by the kind of file system: they have proven it, and no disk is cached.
     */
    static final int MIGRATE_FLAGS = 2 | 32 | 1 << 9 | 1 << 12;
    /** The guest runs while its memory is copied, slowed until that converges. */
    static final int MIGRATE_LIVE_FLAGS = 1 | 1 << 13;

    static final int MIGRATE_PARALLEL = 1 << 17;

    static final String MIGRATE_STREAMS = "parallel.connections";
    static final String MIGRATE_DEFINITION = "destination_xml";
    static final String MIGRATE_NAME = "destination_name";
    static final String MIGRATE_MEMORY = "migrate_uri";
    static final String MIGRATE_LISTEN = "listen_address";

    private static final SymbolLookup LIBRARY = Foreign.library("libvirt.so.0", "libvirt0");

    private static final SymbolLookup QEMU_LIBRARY = Foreign.library("libvirt-qemu.so.0", "libvirt0");

    static final MethodHandle SET_ERROR_FUNCTION = procedure("virSetErrorFunc", ADDRESS, ADDRESS);
    static final MethodHandle LAST_ERROR_MESSAGE =
            Foreign.handle(LIBRARY, "virGetLastErrorMessage", FunctionDescriptor.of(ADDRESS));
    static final MethodHandle EVENT_REGISTER = integer("virEventRegisterDefaultImpl");
    static final MethodHandle EVENT_RUN = integer("virEventRunDefaultImpl");
    static final MethodHandle OPEN = pointer("virConnectOpen", ADDRESS);
    static final MethodHandle REF = integer("virConnectRef", ADDRESS);
    static final MethodHandle CLOSE = integer("virConnectClose", ADDRESS);
    static final MethodHandle IS_ALIVE = integer("virConnectIsAlive", ADDRESS);
    static final MethodHandle SET_KEEPALIVE = integer("virConnectSetKeepAlive", ADDRESS, JAVA_INT, JAVA_INT);
    static final MethodHandle REGISTER_CLOSE =
            integer("virConnectRegisterCloseCallback", ADDRESS, ADDRESS, ADDRESS, ADDRESS);
    static final MethodHandle UNREGISTER_CLOSE = integer("virConnectUnregisterCloseCallback", ADDRESS, ADDRESS);
    static final MethodHandle REGISTER_EVENT =
            integer("virConnectDomainEventRegisterAny", ADDRESS, ADDRESS, JAVA_INT, ADDRESS, ADDRESS, ADDRESS);
    static final MethodHandle DEREGISTER_EVENT = integer("virConnectDomainEventDeregisterAny", ADDRESS, JAVA_INT);
    static final MethodHandle LIST_DOMAINS = integer("virConnectListAllDomains", ADDRESS, ADDRESS, JAVA_INT);
    static final MethodHandle QEMU_VERSION = integer("virConnectGetVersion", ADDRESS, ADDRESS);
    static final MethodHandle LIBVIRT_VERSION = integer("virConnectGetLibVersion", ADDRESS, ADDRESS);
    static final MethodHandle CAPABILITIES =
            pointer("virConnectGetDomainCapabilities", ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS, JAVA_INT);
    static final MethodHandle BASELINE = pointer(
            "virConnectBaselineHypervisorCPU",
            ADDRESS,
            ADDRESS,
            ADDRESS,
            ADDRESS,
            ADDRESS,
            ADDRESS,
            JAVA_INT,
            JAVA_INT);
    static final MethodHandle CREATE = pointer("virDomainCreateXML", ADDRESS, ADDRESS, JAVA_INT);
    static final MethodHandle DEFINE_SECRET = pointer("virSecretDefineXML", ADDRESS, ADDRESS, JAVA_INT);
    static final MethodHandle SET_SECRET = integer("virSecretSetValue", ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT);
    static final MethodHandle FREE_SECRET = integer("virSecretFree", ADDRESS);
    static final MethodHandle LOOKUP = pointer("virDomainLookupByUUIDString", ADDRESS, ADDRESS);
    static final MethodHandle SHUTDOWN = integer("virDomainShutdownFlags", ADDRESS, JAVA_INT);
    static final MethodHandle MIGRATE =
            integer("virDomainMigrateToURI3", ADDRESS, ADDRESS, ADDRESS, JAVA_INT, JAVA_INT);
    static final MethodHandle LIMIT_LAST_COPY = integer("virDomainMigrateSetMaxDowntime", ADDRESS, JAVA_LONG, JAVA_INT);
    static final MethodHandle ADD_STRING =
            integer("virTypedParamsAddString", ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS);
    static final MethodHandle ADD_INT = integer("virTypedParamsAddInt", ADDRESS, ADDRESS, ADDRESS, ADDRESS, JAVA_INT);
    static final MethodHandle FREE_PARAMETERS =
            Foreign.handle(LIBRARY, "virTypedParamsFree", FunctionDescriptor.ofVoid(ADDRESS, JAVA_INT));
    static final MethodHandle ABORT_JOB = integer("virDomainAbortJob", ADDRESS);
    static final MethodHandle JOB = integer("virDomainGetJobInfo", ADDRESS, ADDRESS);
    static final MethodHandle RESET = integer("virDomainReset", ADDRESS, JAVA_INT);
    static final MethodHandle SUSPEND = integer("virDomainSuspend", ADDRESS);
    static final MethodHandle RESUME = integer("virDomainResume", ADDRESS);
    static final MethodHandle UPDATE_DEVICE = integer("virDomainUpdateDeviceFlags", ADDRESS, ADDRESS, JAVA_INT);
    static final MethodHandle ATTACH_DEVICE = integer("virDomainAttachDeviceFlags", ADDRESS, ADDRESS, JAVA_INT);
    static final MethodHandle DETACH_DEVICE = integer("virDomainDetachDeviceFlags", ADDRESS, ADDRESS, JAVA_INT);
    static final MethodHandle STATE = integer("virDomainGetState", ADDRESS, ADDRESS, ADDRESS, JAVA_INT);
    static final MethodHandle UUID = integer("virDomainGetUUIDString", ADDRESS, ADDRESS);
    static final MethodHandle NAME = pointer("virDomainGetName", ADDRESS);
    static final MethodHandle FREE_DOMAIN = integer("virDomainFree", ADDRESS);
    static final MethodHandle XML = pointer("virDomainGetXMLDesc", ADDRESS, JAVA_INT);
    static final MethodHandle AGENT_COMMAND = Foreign.handle(
            QEMU_LIBRARY,
            "virDomainQemuAgentCommand",
            FunctionDescriptor.of(ADDRESS, ADDRESS, ADDRESS, JAVA_INT, JAVA_INT));
    static final MethodHandle MONITOR_COMMAND = Foreign.handle(
            QEMU_LIBRARY,
            "virDomainQemuMonitorCommand",
            FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_INT));
    /** Of the C library: the list of domains and texts are allocated by libvirt. */
    static final MethodHandle FREE =
            Foreign.handle(Foreign.LINKER.defaultLookup(), "free", FunctionDescriptor.ofVoid(ADDRESS));

    private LibVirt() {}

    static MethodHandle integer(String name, MemoryLayout... arguments) {
        return Foreign.handle(LIBRARY, name, FunctionDescriptor.of(JAVA_INT, arguments));
    }

    private static MethodHandle pointer(String name, MemoryLayout... arguments) {
        return Foreign.handle(LIBRARY, name, FunctionDescriptor.of(ADDRESS, arguments));
    }

    private static MethodHandle procedure(String name, MemoryLayout... arguments) {
        return Foreign.handle(LIBRARY, name, FunctionDescriptor.ofVoid(arguments));
    }

    /** What a virDomainJobInfo says of the guest's memory; empty: nothing. */
    static Optional<MemoryCopy> memoryCopy(MemorySegment job) {
        return Optional.of(MemoryCopy.newBuilder()
                        .setTotalBytes(job.get(JAVA_LONG, JOB_MEMORY))
                        .setRemainingBytes(job.get(JAVA_LONG, JOB_MEMORY + 2 * Long.BYTES))
                        .build())
                .filter(copy -> copy.getTotalBytes() > 0);
    }

    /** Error of the last call on this thread. */
    static String lastError() {
        try {
            return Foreign.string((MemorySegment) LAST_ERROR_MESSAGE.invokeExact());
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }
}
