#!/bin/bash
# host-init.sh N: first process of lab host N at power-on: private mounts, then busybox init.
# Everything of the machine that a hypervisor writes to is replaced by the host's own: /etc and /var by overlays, libvirt's
# folders by empty ones (no domain of the machine may show up here), /run, /dev and /tmp by fresh ones.
# If the file /run/lab/bin/system names a Debian, the host has its programs, and runs QEMU as that Debian does.
set -e
n=$1 H=/run/lab/hosts/host$1
[ "${2:-}" = inside ] || exec bash /run/lab/bin/own-cgroup.sh "$H/groups" bash "$0" "$n" inside
mount --make-rprivate /
mount -t proc proc /proc
mount -t sysfs sysfs /sys
# The lease keeper parks guests with its freezer. This group has no controllers, so libvirt leaves it alone.
mount -t cgroup2 none /sys/fs/cgroup
mkdir -p "$H"/{libvirt/{etc,lib,cache,log/qemu},fresh} /run/lab/mounts
system=
[ ! -e /run/lab/bin/system ] || system=$(</run/lab/bin/system)
# shellcheck source=/dev/null
. /run/lab/bin/programs
if ! bash /run/lab/bin/use-system.sh "${system:-/}" "$H" "${FOLDERS[@]}"; then
  # The lab's folder lies on a file system that can't carry an overlay (a container's own): memory does, and the host forgets at power-off what it wrote.
  mount -t tmpfs tmpfs "$H/fresh"
  bash /run/lab/bin/use-system.sh "${system:-/}" "$H/fresh" "${FOLDERS[@]}"
fi

mkdir -p /etc/libvirt /var/lib/libvirt /var/cache/libvirt /var/log/libvirt /var/lib/holdfast /etc/holdfast
mount --bind "$H/libvirt/etc" /etc/libvirt
mount --bind "$H/libvirt/lib" /var/lib/libvirt
mount --bind "$H/libvirt/cache" /var/cache/libvirt
mount --bind "$H/libvirt/log" /var/log/libvirt

mount -t tmpfs -o mode=755 tmpfs "$H/fresh"
mkdir -p "$H"/fresh/{lock,libvirt,lab,holdfast,tmp}
# The lab also reads the consoles of encrypted guests from outside, and after a power cut.
mkdir -p /var/log/libvirt/qemu
ln -s /var/log/libvirt/qemu "$H/fresh/libvirt/holdfast-consoles"
mount --bind /run/lab "$H/fresh/lab"
mount --rbind /run/lab/mounts "$H/fresh/lab/mounts"
mount -n --move "$H/fresh" /run
cat /proc/sys/kernel/random/uuid >/run/boot-id

dev=$(mktemp -d /run/dev.XXXX)
mount -t tmpfs -o mode=755 tmpfs "$dev"
mkdir -p "$dev"/{pts,shm,net}
for node in null zero full random urandom tty kvm fuse net/tun; do
  [ -e /dev/$node ] || continue
  # Nodes of its own, since libvirt copies them for each QEMU and changes their owners.
  cp -a /dev/$node "$dev/$node"
done
[ ! -e /dev/kvm ] || [ -z "$system" ] || { chgrp kvm "$dev/kvm" && chmod 660 "$dev/kvm"; }
ln -s /proc/self/fd "$dev/fd"
ln -s pts/ptmx "$dev/ptmx"
: >"$dev/watchdog"
mount --bind "$H/watchdog" "$dev/watchdog"
ln -s "$H/ipmi" "$dev/ipmi0"
mount -t devpts -o newinstance,ptmxmode=0666 devpts "$dev/pts"
mount -t tmpfs tmpfs "$dev/shm"
# Libvirt expects to find each mount that the kernel lists below /dev.
umount -n --lazy /dev
mount -n --move "$dev" /dev

hostname "host$n"
echo "host$n" >/etc/hostname
# The number that its BMC tells, too. The firmware's own would be the same for all hosts of a lab.
printf 'a123456789abcdefa123456789abcd%02x\n' "$n" >"$H/machine-id"
[ ! -e /sys/class/dmi/id/product_uuid ] || mount --bind /dev/null /sys/class/dmi/id/product_uuid
cat "$H/machine-id" >/etc/machine-id
echo "127.0.0.1 localhost" >/etc/hosts
cat >/etc/libvirt/libvirtd.conf <<X
listen_tls = 0
listen_tcp = 0
auth_unix_rw = "none"
host_uuid = "$(sed 's/^\(........\)\(....\)\(....\)\(....\)/\1-\2-\3-\4-/' "$H/machine-id")"
log_outputs = "2:file:/var/log/libvirt/libvirtd.log"
X
cat >/etc/libvirt/qemu.conf <<X
# All hosts share one kernel: its AppArmor profiles, its controllers, and the boot time by which libvirt forgets owners.
security_driver = "none"
cgroup_controllers = []
remember_owner = 0
# A container may not raise this limit.
max_core = 0
X
[ -n "$system" ] || cat >>/etc/libvirt/qemu.conf <<X
user = "root"
group = "root"
dynamic_ownership = 0
namespaces = []
X
# As systemd does: later mounts reach the namespace of each QEMU.
[ -z "$system" ] || mount --make-rshared /
# tini reaps each QEMU at once, as systemd does. Busybox sleeps for a second after each process that it has reaped, and
# libvirt and the agent wait until a QEMU is gone.
cat >/etc/inittab <<X
::sysinit:/bin/bash /run/lab/bin/host-boot.sh $n
::respawn:/usr/sbin/virtlogd
::respawn:/usr/bin/tini -s -- /bin/bash /run/lab/bin/keep-alive.sh libvirtd
::respawn:/bin/bash /run/lab/bin/keep-alive.sh agent
::respawn:/bin/bash /run/lab/bin/keep-alive.sh keeper
X
exec -a init /bin/busybox init
