package io.holdfast.cli.walk;

import io.holdfast.core.decision.operations.VmOperation;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operations of the core's table that need neither a host device nor a second site, and the evacuation. */
public enum Operation {
    START(PowerOperations::start),
    STOP(PowerOperations::stop),
    RESTART(PowerOperations::restart),
    RESET(PowerOperations::reset),
    SUSPEND(PowerOperations::suspend),
    LIVE_MIGRATION(PowerOperations::migrateLive),
    COLD_MIGRATION(PowerOperations::migrateCold),
    CLUSTER_MIGRATION(PowerOperations::changeCluster),
    SNAPSHOT(SnapshotOperations::take),
    MEMORY_SNAPSHOT(SnapshotOperations::takeWithMemory),
    SNAPSHOT_PLAN(SnapshotOperations::plan),
    DELETE_SNAPSHOT(SnapshotOperations::delete),
    REVERT(SnapshotOperations::revert),
    CLONE(CopyOperations::cloneVm),
    TEMPLATE(CopyOperations::template),
    OVA_EXPORT(CopyOperations::exportOva),
    BACKUP(CopyOperations::backUp),
    DISK_EXPORT(CopyOperations::exportDisks),
    COPY_DISK(CopyOperations::copyDisk),
    DOWNLOAD_DISK(CopyOperations::downloadDisk),
    ADD_DISK(DeviceOperations::addDisk),
    ADD_ENCRYPTED_DISK(DeviceOperations::addEncryptedDisk),
    ADD_SHARED_DISK(DeviceOperations::addSharedDisk),
    REMOVE_DISK(DeviceOperations::removeDisk),
    RESIZE_DISK(DeviceOperations::resizeDisk),
    STORAGE_MIGRATION(DeviceOperations::migrateDisk),
    ADD_ADAPTER(DeviceOperations::addAdapter),
    REMOVE_ADAPTER(DeviceOperations::removeAdapter),
    ENCRYPT(DeviceOperations::encrypt),
    DELETE(PowerOperations::delete),
    EVACUATION(DeviceOperations::evacuate);

    private final Function<TestVm, Attempt> request;

    Operation(Function<TestVm, Attempt> request) {
        this.request = request;
    }

    /** @param codes as the API has them, with blanks between */
    static Set<Operation> named(String codes) {
        return Stream.of(codes.split(" "))
                .filter(code -> !code.isEmpty())
                .map(code -> valueOf(code.toUpperCase(Locale.ROOT).replace('-', '_')))
                .collect(Collectors.toUnmodifiableSet());
    }

    Attempt begin(TestVm vm) {
        return request.apply(vm);
    }

    boolean needsSnapshot() {
        return this == DELETE_SNAPSHOT || this == REVERT;
    }

    public String code() {
        return Factor.code(this);
    }

    public Bilingual title() {
        if (this == EVACUATION) {
            return Bilingual.of("evacuation");
        }
        VmOperation same = VmOperation.valueOf(name());
        return new Bilingual(same.english(), same.chinese());
    }
}
