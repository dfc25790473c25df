#!/bin/busybox sh
# shellcheck shell=dash
# The init of the ARM64 guest. Each second it writes "MACHINE FIRMWARE COUNT" to the first sector of its second disk.
/bin/busybox --install -s /bin
mount -t devtmpfs dev /dev
mount -t sysfs sys /sys
for module in /*.ko; do insmod "$module"; done
ip addr add 10.77.3.50/24 dev eth0
ip link set eth0 up
until [ -b /dev/vdb ]; do sleep 1; done
firmware=none
[ ! -d /sys/firmware/efi ] || firmware=uefi
machine=$(uname -m) count=0
while sleep 1; do
  count=$((count + 1))
  echo "$machine $firmware $count" | dd of=/dev/vdb bs=4096 conv=sync,fsync status=none
done
