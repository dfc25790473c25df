package io.holdfast.testkit.contract;

/**
 * A command about the contract's one VM.
 *
 * @param host 0 or 1; in a live migration the other one is its partner
 * @param operation the same number again means the same operation, sent again
 */
public record Order(Kind kind, int host, long operation, long epoch, long run, long generation) {
    public static final String VM = "6f9619ff-8b86-4d01-b42d-00c04fc964ff";
    public static final String DATASTORE = "san-1";

    /** A stop is forced. */
    public enum Kind {
        START,
        STOP,
        ACKNOWLEDGE,
        WAKE,
        PREPARE,
        MIGRATE,
        RESUME,
        CANCEL
    }

    public int partner() {
        return 1 - host;
    }

    /** What the run becomes at the target of a live migration. */
    public long targetRun() {
        return run + 1;
    }

    Order inEpoch(long other) {
        return new Order(kind, host, operation, other, run, generation);
    }

    Order under(long other) {
        return new Order(kind, host, operation, epoch, run, other);
    }

    /** The id of a host in {@link #protoText}. */
    public static String hostId(int host) {
        return "host-" + (host + 1);
    }

    /** The {@code Command} of agent.proto in protobuf's text format, because this module can't depend on protocol. */
    public String protoText() {
        String ofRun = "vm_id: '%s' run: %d ".formatted(VM, run);
        String leased = ofRun + "generations { datastore_id: '%s' generation: %d } ".formatted(DATASTORE, generation);
        String vm = leased + "vm_name: 'vm1' cpu_cores: 1 memory_bytes: 33554432 "
                + "disks { disk_id: 'disk-1' datastore_id: '%s' volume: '1' }".formatted(DATASTORE);
        String command = switch (kind) {
            case START -> "start_vm { %s }".formatted(vm);
            case STOP -> "stop_vm { %s force: true }".formatted(ofRun);
            case ACKNOWLEDGE -> "acknowledge_ended { %s }".formatted(ofRun);
            case WAKE -> "wake_vm { %s }".formatted(leased);
            case PREPARE -> "prepare_incoming { vm { %s } source_host_id: '%s' }".formatted(vm, hostId(partner()));
            case MIGRATE ->
                "migrate_vm { %s target_run: %d target_host_id: '%s' target_address: '10.99.1.1%d' }"
                        .formatted(leased, targetRun(), hostId(partner()), partner() + 1);
            case RESUME -> "resume_vm { %s }".formatted(leased);
            case CANCEL -> "cancel_migration { %s target_run: %d }".formatted(ofRun, targetRun());
        };
        return "operation_id: 'contract-%d' epoch: %d %s".formatted(operation, epoch, command);
    }
}
