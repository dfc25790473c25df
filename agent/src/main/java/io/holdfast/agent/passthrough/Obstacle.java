package io.holdfast.agent.passthrough;

import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_BOOT_DISPLAY;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_GROUP;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_HAS_FUNCTIONS;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_HOST_DRIVER;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_HOST_NETWORK;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_IN_USE;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_NONE;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_NO_IOMMU;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_PARENT_DOWN;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_PLATFORM;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_RDMA;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_STORAGE;

import io.holdfast.protocol.agent.DeviceObstacle;
import io.holdfast.protocol.agent.HostDevice;

/**
 * Why no guest can get a device.
 *
 * @param detail a name or an address
 */
record Obstacle(DeviceObstacle kind, String detail) {
    static final Obstacle NONE = new Obstacle(OBSTACLE_NONE, "");

    boolean exists() {
        return kind != OBSTACLE_NONE;
    }

    Obstacle or(Obstacle next) {
        return exists() ? this : next;
    }

    HostDevice of(HostDevice.Builder device) {
        return device.setObstacle(kind).setObstacleDetail(detail).build();
    }

    String text() {
        String why = switch (kind) {
            case OBSTACLE_NO_IOMMU -> "is behind no IOMMU";
            case OBSTACLE_STORAGE -> "leads to storage";
            case OBSTACLE_HOST_NETWORK -> "is a network card of the host";
            case OBSTACLE_HAS_FUNCTIONS -> "has virtual functions";
            case OBSTACLE_BOOT_DISPLAY -> "is the host's display";
            case OBSTACLE_PLATFORM -> "is needed by the host";
            case OBSTACLE_RDMA -> "is an InfiniBand or fabric adapter";
            case OBSTACLE_GROUP -> "shares its IOMMU group";
            case OBSTACLE_IN_USE -> "is used by a program";
            case OBSTACLE_HOST_DRIVER -> "is bound to a driver of the host";
            case OBSTACLE_PARENT_DOWN -> "belongs to a card that is down";
            case OBSTACLE_NONE, UNRECOGNIZED -> "";
        };
        return detail.isEmpty() ? why : why + " (" + detail + ")";
    }
}
