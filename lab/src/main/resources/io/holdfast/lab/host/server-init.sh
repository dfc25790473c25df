#!/bin/bash
# server-init.sh N LAYERS ACCELERATOR: first process of a server with a Debian of its own: what LAYERS (overlay's lowerdir) hold, and what it has written
# before; then Debian's systemd. Its networks are set up as its administrator would have done before Holdfast comes.
# It takes the arguments of server-vm.sh, and has no use for the last.
set -e
n=$1 layers=$2 here=/run/lab/disks/server$1
[ "${4:-}" = inside ] || exec bash /run/lab/bin/own-cgroup.sh "$here/groups" bash "$0" "$@" inside
mkdir -p "$here"/{root,work,system}
mount -t overlay overlay -o "lowerdir=$layers,upperdir=$here/root,workdir=$here/work" "$here/system"
cd "$here/system"
mount -t proc proc proc
# These settings belong to the whole machine, and this systemd would change them.
for settings in proc/sys/{fs,vm}; do mount --bind -o ro "$settings" "$settings"; done
mount -t sysfs sysfs sys
mount -t cgroup2 none sys/fs/cgroup
mount -t tmpfs -o mode=755 tmpfs run
# The servers share one kernel, and with it one boot id. A server that gets power needs a new one.
cat /proc/sys/kernel/random/uuid >run/boot-id
mount --bind run/boot-id proc/sys/kernel/random/boot_id
mount -t tmpfs -o mode=1777 tmpfs tmp
mount -t tmpfs -o mode=755 tmpfs dev
for device in null:3 zero:5 full:7 random:8 urandom:9; do mknod -m 666 "dev/${device%:*}" c 1 "${device#*:}"; done
mknod -m 666 dev/tty c 5 0
mkdir dev/shm dev/pts dev/net run/old media/holdfast mnt/backup 2>/dev/null || true
mknod -m 666 dev/net/tun c 10 200
[ ! -e /dev/kvm ] || mknod -m 666 dev/kvm c 10 232
: >dev/watchdog
mount --bind "/run/lab/hosts/host$n/watchdog" dev/watchdog
# See DebianServer.connectBmc.
[ ! -e "/run/lab/bmc/host$n/ipmi-too" ] || mount --mkdir --bind "/run/lab/bmc/host$n" run/bmc
# Empty disks, where the lab has some for this server.
for name in sdb sdc sdd; do
  disk=$(cat "$here.$name.device" 2>/dev/null) || continue
  mknod -m 660 ".$disk" b 7 "$(cut -d: -f2 "sys/block/${disk##*/}/dev")"
  ln -s "${disk##*/}" "dev/$name"
done
mount -t devpts -o newinstance,ptmxmode=0666 devpts dev/pts
ln -s pts/ptmx dev/ptmx
mount -t tmpfs -o mode=1777 tmpfs dev/shm
ln -s /proc/self/fd dev/fd
# The stick with the packages.
mount --bind /run/lab/packages media/holdfast
# Another machine's disk.
mount --bind /run/lab/backup mnt/backup
pivot_root . run/old
umount -l /run/old
# As systemd does on a real server. Without it, a service does not see its credentials.
mount --make-shared /run

hostname "server$n"
echo "server$n" >/etc/hostname
[ -s /etc/machine-id ] || tr -d - </proc/sys/kernel/random/uuid >/etc/machine-id
ip link set lo up
for cable in m0 s0 b0; do while ! ip link show $cable >/dev/null 2>&1; do sleep 0.01; done; done
ip -batch - <<NETWORK
link set m0 name eno1
link set s0 name eno2
link set b0 name eno3
NETWORK
# See InstallerNetworks.
[ -e /etc/lab-networkd ] || ip -batch - <<NETWORK
addr add 10.77.1.$((10 + n))/24 dev eno1
link set eno1 up
addr add 10.77.2.$((10 + n))/24 dev eno2
link set eno2 up
link add vmbr0 type bridge forward_delay 0 stp_state 0
link set eno3 master vmbr0
link set eno3 up
link set vmbr0 up
NETWORK
# The lab also reads the consoles of encrypted guests from outside, and after a power cut.
mkdir -p /run/libvirt
ln -sfn /var/log/libvirt/qemu /run/libvirt/holdfast-consoles
# This kernel has no IP_VS.
mkdir -p /run/systemd/system/keepalived.service.d
printf '[Service]\nExecStart=\nExecStart=/usr/sbin/keepalived --dont-fork -P\n' >/run/systemd/system/keepalived.service.d/lab.conf
# The clock belongs to the whole machine, so chrony only tracks it.
mkdir -p /run/systemd/system/chrony.service.d
printf '[Service]\nExecStart=\nExecStart=!/usr/sbin/chronyd -n -x\nType=simple\n' >/run/systemd/system/chrony.service.d/lab.conf
exec env -i container=holdfast-lab PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
  /lib/systemd/systemd --unit=multi-user.target --show-status=no </dev/null
