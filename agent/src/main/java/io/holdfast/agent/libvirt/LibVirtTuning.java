package io.holdfast.agent.libvirt;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.holdfast.agent.vm.Hypervisor.Failure;
import io.holdfast.agent.vm.live.LiveTuning;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.Map;

/** Libvirt's calls for the cores and the limits of a guest that runs. */
public record LibVirtTuning(LibVirtConnection libvirt) implements LiveTuning.Knobs {
    private static final MethodHandle SET_CORE =
            LibVirt.integer("virDomainSetVcpu", ADDRESS, ADDRESS, JAVA_INT, JAVA_INT);
    private static final MethodHandle LIMIT_DISK =
            LibVirt.integer("virDomainSetBlockIoTune", ADDRESS, ADDRESS, ADDRESS, JAVA_INT, JAVA_INT);
    private static final MethodHandle LIMIT_CARD =
            LibVirt.integer("virDomainSetInterfaceParameters", ADDRESS, ADDRESS, ADDRESS, JAVA_INT, JAVA_INT);

    /** It names no device, so that argument is dropped. */
    private static final MethodHandle SCHEDULE = MethodHandles.dropArguments(
            LibVirt.integer("virDomainSetSchedulerParametersFlags", ADDRESS, ADDRESS, JAVA_INT, JAVA_INT),
            1,
            MemorySegment.class);

    private static final MethodHandle ADD_TEXT_AS =
            LibVirt.integer("virTypedParamsAddFromString", ADDRESS, ADDRESS, ADDRESS, ADDRESS, JAVA_INT, ADDRESS);

    /** Of virTypedParameterType. */
    private static final int UINT = 2;

    private static final int ULLONG = 4;

    @Override
    public void addCore(String uuid, int id) throws Failure {
        libvirt.useDomain("change", uuid, (connection, domain, arena) -> {
            int result =
                    (int) SET_CORE.invokeExact(domain, arena.allocateFrom(String.valueOf(id)), 1, LibVirt.AFFECT_LIVE);
            LibVirtConnection.check(result, "give the VM a core", connection);
            return true;
        });
    }

    @Override
    public void limitDisk(String uuid, String target, long operations, long bytes) throws Failure {
        limit(LIMIT_DISK, uuid, target, ULLONG, Map.of("total_iops_sec", operations, "total_bytes_sec", bytes));
    }

    @Override
    public void limitCard(String uuid, String mac, long kilobytes) throws Failure {
        limit(LIMIT_CARD, uuid, mac, UINT, Map.of("inbound.average", kilobytes, "outbound.average", kilobytes));
    }

    @Override
    public void weigh(String uuid, int weight) throws Failure {
        limit(SCHEDULE, uuid, "the CPU", ULLONG, Map.of("cpu_shares", (long) weight));
    }

    private void limit(MethodHandle call, String uuid, String device, int type, Map<String, Long> values)
            throws Failure {
        libvirt.useDomain("change", uuid, (connection, domain, arena) -> {
            MemorySegment list = arena.allocate(ADDRESS);
            MemorySegment count = arena.allocate(JAVA_INT);
            MemorySegment room = arena.allocate(JAVA_INT);
            try {
                for (Map.Entry<String, Long> value : values.entrySet()) {
                    MemorySegment text = arena.allocateFrom(value.getValue().toString());
                    int added = (int)
                            ADD_TEXT_AS.invokeExact(list, count, room, arena.allocateFrom(value.getKey()), type, text);
                    LibVirtConnection.check(added, "take " + value.getKey(), connection);
                }
                int result = (int) call.invokeExact(
                        domain,
                        arena.allocateFrom(device),
                        list.get(ADDRESS, 0),
                        count.get(JAVA_INT, 0),
                        LibVirt.AFFECT_LIVE);
                LibVirtConnection.check(result, "limit " + device, connection);
                return true;
            } finally {
                LibVirt.FREE_PARAMETERS.invokeExact(list.get(ADDRESS, 0), count.get(JAVA_INT, 0));
            }
        });
    }
}
