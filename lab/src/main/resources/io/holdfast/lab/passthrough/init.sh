#!/bin/busybox sh
# shellcheck shell=dash
# Init of a guest with a virtual function and a serial adapter on USB. The kernel's command line gives ADDRESS, where it
# answers pings. It writes the id of its boot to the adapter, and then keeps the lab's journal.
/bin/busybox --install -s /bin
mount -t devtmpfs dev /dev
mount -t proc proc /proc
mount -t sysfs sysfs /sys
while read -r module; do insmod "$module"; done </order
ip addr add "$ADDRESS/24" dev eth0
ip link set eth0 up
until [ -e /dev/ttyUSB0 ]; do sleep 1; done
cat /proc/sys/kernel/random/boot_id >/dev/ttyUSB0
exec /bin/journal
