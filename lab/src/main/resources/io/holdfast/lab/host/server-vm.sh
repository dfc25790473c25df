#!/bin/bash
# server-vm.sh N LAYERS kvm|tcg: boots the disk that server-init.sh has left as a virtual machine, with the kernel that is
# installed there. So it has a device mapper, iSCSI, udev and AppArmor, and is many times slower when emulated.
set -e
n=$1 layers=$2 here=/run/lab/disks/server$1
mount --make-rprivate /
if [ ! -e "$here/disk" ]; then
  mount -t overlay overlay -o "lowerdir=$layers,upperdir=$here/root,workdir=$here/work" "$here/system"
  cd "$here/system"
  cp boot/vmlinuz-* "$here/kernel"
  cp boot/initrd.img-* "$here/initrd"
  rm -f var/cache/apt/archives/*.deb
  # The servers share the layer in which open-iscsi has made up its name.
  echo "InitiatorName=iqn.2026-11.com.example:server$n" >etc/iscsi/initiatorname.iscsi
  echo softdog >etc/modules-load.d/softdog.conf
  cat >etc/lab-network <<X
link set eth0 name eno1
link set eth1 name eno2
link set eth2 name eno3
addr add 10.77.1.$((10 + n))/24 dev eno1
addr add 10.77.2.$((10 + n))/24 dev eno2
link add vmbr0 type bridge forward_delay 0 stp_state 0
link set eno3 master vmbr0
addr add 10.77.3.$((10 + n))/24 dev vmbr0
$(printf 'link set %s up\n' eno1 eno2 eno3 vmbr0)
X
  cat >etc/systemd/system/lab-network.service <<'X'
[Unit]
DefaultDependencies=no
Before=network.target network-online.target
[Service]
Type=oneshot
ExecStart=/sbin/ip -batch /etc/lab-network
X
  mkdir -p etc/systemd/system/sysinit.target.wants
  ln -s ../lab-network.service etc/systemd/system/sysinit.target.wants/
  cd /
  mkfs.ext4 -q -d "$here/system" "$here/disk" 12G
  umount "$here/system"
fi

cards=()
for cable in m0 s0 b0; do
  until address=$(ip -br link show $cable 2>/dev/null); do sleep 0.01; done
  read -r _ _ address _ <<<"$address"
  # The VM takes over the cable's hardware address, which the other machines know.
  ip -batch - <<X
link set $cable address 06${address#??}
link add to$cable type bridge forward_delay 0 stp_state 0
tuntap add tap$cable mode tap
link set $cable master to$cable up
link set tap$cable master to$cable up
link set to$cable up
X
  cards+=(-netdev "tap,id=$cable,ifname=tap$cable,script=no,downscript=no")
  cards+=(-device "virtio-net-pci,netdev=$cable,mac=$address,romfile=")
done
exec qemu-system-x86_64 -machine q35 -accel "$3" -cpu max -m 2G -nodefaults -display none -serial stdio "${cards[@]}" \
  -device virtio-rng-pci -drive "file=$here/disk,format=raw,if=virtio" -kernel "$here/kernel" -initrd "$here/initrd" \
  -append 'root=/dev/vda rw console=ttyS0 quiet net.ifnames=0 cryptomgr.notests no_timer_check mitigations=off norandmaps' </dev/null
