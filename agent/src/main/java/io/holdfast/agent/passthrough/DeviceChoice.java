package io.holdfast.agent.passthrough;

import io.holdfast.protocol.agent.DeviceCandidate;
import io.holdfast.protocol.agent.DeviceClaim;
import io.holdfast.protocol.agent.HostDevice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Chooses the devices of a run. A label may be months old, so each candidate is judged as it is now. */
public final class DeviceChoice {
    private static final int MOST_REASONS = 4;

    /** No candidate of a claim will do. */
    public static final class NoDevice extends Exception {
        NoDevice(String message) {
            super(message);
        }
    }

    private final Map<String, Device> present = new HashMap<>();
    private final Set<String> taken = new HashSet<>();
    private final Set<String> needed = new HashSet<>();

    /** @param held the addresses that other runs have */
    public DeviceChoice(List<Device> devices, Set<String> held) {
        taken.addAll(held);
        for (Device device : devices) {
            present.put(device.facts().getAddress(), device);
            if (held.contains(device.facts().getAddress())) {
                needed.addAll(device.needs());
            }
        }
    }

    /** One device for each claim, in their order. */
    public List<GivenDevice> choose(List<DeviceClaim> claims) throws NoDevice {
        List<GivenDevice> given = new ArrayList<>();
        for (DeviceClaim claim : claims) {
            Device device = first(claim);
            taken.addAll(device.parts());
            needed.addAll(device.needs());
            given.add(new GivenDevice(device, claim.getMac(), claim.getVlan()));
        }
        return given;
    }

    private Device first(DeviceClaim claim) throws NoDevice {
        StringBuilder reasons = new StringBuilder();
        int told = 0;
        for (DeviceCandidate candidate : claim.getCandidatesList()) {
            Device device = present.get(candidate.getAddress());
            String flaw = device == null ? "is missing" : flaw(device, candidate, claim);
            if (device != null && flaw.isEmpty()) {
                return device;
            }
            if (told++ < MOST_REASONS) {
                reasons.append("; ").append(candidate.getAddress()).append(' ').append(flaw);
            }
        }
        throw new NoDevice("no device with the label " + claim.getLabel() + " is free" + reasons);
    }

    /** Empty: none. */
    private String flaw(Device device, DeviceCandidate candidate, DeviceClaim claim) {
        HostDevice facts = device.facts();
        if (!facts.getVendorId().equals(candidate.getVendorId())
                || !facts.getProductId().equals(candidate.getProductId())) {
            return "is another product now (" + facts.getVendorId() + ":" + facts.getProductId() + ")";
        }
        if (!Collections.disjoint(taken, device.needs()) || !Collections.disjoint(needed, device.parts())) {
            return "is used by a VM";
        }
        if (claim.getVlan() != 0 && !facts.getNetworkFunction()) {
            return "can't be kept in a VLAN";
        }
        return new Obstacle(facts.getObstacle(), facts.getObstacleDetail()).text();
    }
}
