package io.holdfast.manager.store;

import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;

/**
 * Gives the same object for an id that was seen lately. A large site reads each id thousands of times, and equal
 * objects take no further memory and compare at once. Any thread may use it: a race costs one more object.
 */
public final class Ids<T> {
    public static final Ids<HostId> HOSTS = new Ids<>(1 << 14, HostId::new);
    public static final Ids<VmId> VMS = new Ids<>(1 << 16, VmId::new);
    public static final Ids<DatastoreId> DATASTORES = new Ids<>(1 << 10, DatastoreId::new);

    /** An agent may say anything, and nothing longer is kept. */
    private static final int LONGEST = 64;

    private final AtomicReferenceArray<T> recent;
    private final Function<String, T> make;

    private Ids(int places, Function<String, T> make) {
        recent = new AtomicReferenceArray<>(places);
        this.make = make;
    }

    public T of(String text) {
        T id = make.apply(text);
        int place = Math.floorMod(text.hashCode(), recent.length());
        T known = recent.get(place);
        if (known != null && known.equals(id)) {
            return known;
        }
        if (text.length() <= LONGEST) {
            recent.set(place, id);
        }
        return id;
    }
}
