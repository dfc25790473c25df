#!/bin/bash
# san-host.sh N PACKAGES iscsi|nfs|kvm [listen]: makes the small VM a hypervisor host with two iSCSI paths, as docs/guides/san.md describes
# one, or with an NFS client and Debian's own qemu.conf. A host of the kind kvm has /dev/kvm, leaves iSCSI to QEMU, and
# logs to /run/out. With listen, libvirt takes connections from the lab's networks.
# PACKAGES is a folder with Debian's packages unpacked that this machine should not install.
# MORE_PORTALS names the addresses of a second array.
set -e
n=$1
[ "$3" = kvm ] || tar -C "$2" -c . | tar -C / -x --keep-directory-symlink
mkdir -p /dev/{pts,shm} /run/lock/iscsi /etc/{holdfast,libvirt,iscsi} /var/lib/{holdfast,libvirt} /var/log/libvirt/qemu /run/tmp
mount -t devpts devpts /dev/pts
# The lease keeper parks guests with its freezer.
mount -t cgroup2 none /sys/fs/cgroup
# An upload waits here, and wants much free room.
mount -t tmpfs -o size=4g tmpfs /var/lib/holdfast
cp /etc/libvirt/qemu.conf /run/
# So does the scratch space of a backup.
for folder in /etc/libvirt /var/lib/libvirt; do mount -t tmpfs -o size=4g tmpfs $folder; done
hostname "host$n"
printf 'b123456789abcdefb123456789abcd%02x\n' "$n" >/etc/machine-id
if [ "$3" = kvm ]; then
  if grep -qw vmx /proc/cpuinfo; then kvm=kvm_intel; else kvm=kvm_amd; fi
  modprobe -a virtio_net $kvm vhost_net
  # What a guest has acknowledged on its console must outlast the host's power.
  mkdir -p /run/out/libvirt/log/qemu
  mount --bind /run/out/libvirt/log /var/log/libvirt
  ln -s out/programs.log /run/agent.log
  printf '127.0.0.1 localhost\n10.77.1.11 host1\n10.77.1.12 host2\n' >/etc/hosts
  # Libvirt would ask it too what it can do.
  rm -f /usr/bin/qemu-system-i386
else
  modprobe -a virtio_net sd_mod iscsi_tcp crc32c_generic dm_multipath dm_round_robin softdog
fi
for card in 0 1 2; do
  ip addr add "10.77.$((card + 1)).$((10 + n))/24" dev eth$card
  ip link set eth$card up
done

# For guests with a card. It leads nowhere.
modprobe -a bridge tun
ip link add vmbr0 up type bridge

echo "InitiatorName=iqn.2026-11.com.example:host$n" >/etc/iscsi/initiatorname.iscsi
echo 'node.conn[0].timeo.login_timeout = 3' >/etc/iscsi/iscsid.conf
# Every second request takes each path, so that the guest meets the dead one. The times are Debian's, and requests
# queue as with many arrays: the agent has to change both.
cat >/etc/multipath.conf <<X
defaults {
  find_multipaths no
  path_grouping_policy multibus
  path_selector "round-robin 0"
  polling_interval 2
  no_path_retry queue
}
X
install -D -t /etc/udev/rules.d "$(dirname "$0")/../../../packaging/debian/57-holdfast.rules"
if [ "$3" = iscsi ]; then
  /lib/systemd/systemd-udevd --daemon
  iscsid
  multipathd
  for portal in 10.77.2.2 10.77.3.2 ${MORE_PORTALS:-}; do iscsiadm -m discovery -t sendtargets -p $portal; done
  iscsiadm -m node --login
  udevadm settle
fi
if [ "$3" = nfs ]; then
  cp /run/qemu.conf /etc/libvirt/
else
  cat >/etc/libvirt/qemu.conf <<X
user = "root"
group = "root"
dynamic_ownership = 0
remember_owner = 0
security_driver = "none"
namespaces = []
cgroup_controllers = []
X
fi
echo 'auth_unix_rw = "none"' >/etc/libvirt/libvirtd.conf
[ "$3" != kvm ] || echo 'log_outputs = "3:file:/var/log/libvirt/libvirtd.log"' >>/etc/libvirt/libvirtd.conf
# The lab also reads the consoles of encrypted guests from outside, and after a power cut.
mkdir -p /run/libvirt
ln -sfn /var/log/libvirt/qemu /run/libvirt/holdfast-consoles
virtlogd --daemon
[ -z "$4" ] || printf 'listen_tls = 0\nlisten_tcp = 1\nauth_tcp = "none"\n' >>/etc/libvirt/libvirtd.conf
libvirtd --daemon ${4:+--listen}
virsh -q domcapabilities >/dev/null
