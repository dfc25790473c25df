#!/bin/sh
# host.sh N VLAN: prepares a host as docs/guides/passthrough.md says. No udev runs here that would load the drivers.
set -e
modprobe -a igb igbvf xhci_pci ftdi_sio vfio_pci vfio_iommu_type1 8021q
echo 2 >/sys/class/net/eth3/device/sriov_numvfs
ip link set eth3 up
# A function is refused until its card has a link.
until grep -q 1 /sys/class/net/eth3/carrier; do sleep 0.1; done

# The lab pings from here, because its own kernel may lack VLANs.
ip link add tagged link eth2 up type vlan id "$2"
ip addr add "10.77.$2.$1/24" dev tagged
until [ -e /dev/ttyUSB0 ] && [ -e /sys/bus/usb/devices/2-2:1.0 ]; do sleep 0.5; done
