package io.holdfast.manager;

import io.holdfast.protocol.agent.DeviceObstacle;
import io.holdfast.protocol.agent.HostDevice;
import io.holdfast.protocol.agent.HostDevices;

/** For {@link EveryCommandTest}: passthrough devices. */
final class DeviceTrials {
    static final String FUNCTION = "0000:01:10.0";
    static final String GPU = "0000:3b:00.0";
    private static final String NVME = "0000:5e:00.0";

    private DeviceTrials() {}

    static void equip(TwinHost host) {
        host.hardware = host.hardware.toBuilder()
                .setDevices(HostDevices.newBuilder()
                        .addDevices(device(FUNCTION, "82576 VF", "7")
                                .setPhysicalFunction("0000:01:00.0")
                                .setNetworkFunction(true))
                        .addDevices(device(GPU, "Flex 140", "8"))
                        .addDevices(device(NVME, "Optane", "9").setObstacle(DeviceObstacle.OBSTACLE_STORAGE)))
                .build();
    }

    private static HostDevice.Builder device(String address, String name, String group) {
        return HostDevice.newBuilder()
                .setAddress(address)
                .setName(name)
                .setIommuGroup(group)
                .setVendorId("8086")
                .setProductId("000" + group);
    }

    static void add(Trials trials) {
        trials.then(typist -> equip(typist.cluster.host("host1")));
        trials.await("/devices", "/items/0/state", "free");
        trials.type("device label gpu host1 " + GPU, "gpu");
        trials.type("device label trading host1 " + FUNCTION + " --vlan 30", FUNCTION);
        trials.type("device label disk host1 " + NVME, NVME).exits(4);
        trials.type("device list --host host1", "trading", "0000:01:00.0", "--all");
        trials.type("device list --all", "Optane");
        trials.type("device labels", "trading", "30");
        trials.type("folder create Research --device-labels gpu", "Research");
        trials.type("vm create quotes --memory 64MiB --disk shared:16MiB --device trading,gpu", "quotes");
        trials.type("vm show quotes", "gpu + trading", " 06:");
        trials.type("vm set quotes --folder Research", "trading").exits(4);
        trials.type("vm set quotes --device none", "quotes");
        trials.await("/vms/quotes", "/devices/0/label", "");
        trials.type("vm delete quotes --disks", "quotes").untilTaken();
        trials.type("folder delete Research", "Research");
        trials.type("device unlabel host1 " + GPU + " " + FUNCTION, GPU);
    }
}
