package io.holdfast.core.passthrough;

/**
 * The label that an administrator has given to a device of a host. It remembers the product, because another card may
 * get the address.
 *
 * @param vlan of a network function; 0: untagged
 */
public record DeviceLabel(
        String name, String address, String vendorId, String productId, boolean networkFunction, int vlan) {
    public static DeviceLabel of(String name, HostDevice device, int vlan) {
        return new DeviceLabel(
                name, device.address(), device.vendorId(), device.productId(), device.networkFunction(), vlan);
    }

    public boolean fits(HostDevice device) {
        return equals(of(name, device, vlan));
    }
}
