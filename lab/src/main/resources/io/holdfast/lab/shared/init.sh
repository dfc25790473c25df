#!/bin/busybox sh
# shellcheck shell=dash
# Init of a guest with a shared disk. The kernel's command line gives ADDRESS, where the guest then takes orders.
/bin/busybox --install -s /bin
export PATH=/sbin:/usr/sbin:/bin:/usr/bin
mount -t devtmpfs dev /dev
mount -t proc proc /proc
mount -t sysfs sysfs /sys
ln -s /proc/mounts /etc/mtab
while read -r module; do insmod "$module"; done </order
until [ -e /dev/sda ]; do sleep 0.1; done
ip link set lo up
ip addr add "$ADDRESS/24" dev eth0
ip link set eth0 up

# fence_scsi asks for "preempt and abort", which tgt lacks.
cat >/bin/plain-preempt <<'X'
#!/bin/sh
words=$*
exec sg_persist ${words/ -A / -P }
X
chmod +x /bin/plain-preempt
nc -ll -p 7000 -e /bin/member &
wait
