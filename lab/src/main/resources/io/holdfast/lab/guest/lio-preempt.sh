#!/bin/bash
# lio-preempt.sh PACKAGES: whether Linux' target LIO ends a host's write at PREEMPT AND ABORT (docs/decisions/san.md).
# Type it into a small-vm.sh whose GUEST is from
#   server-kernel.sh GUEST "target_core_mod iscsi_target_mod target_core_iblock dm_delay brd configfs"
# PACKAGES is a folder with open-iscsi, sg3-utils and their libraries unpacked.
grep -qw norandmaps /proc/cmdline || { echo "this changes the system, so it runs only in a small VM" >&2 && exit 2; }
tar -C "${1:?}" -c . | tar -C / -x --keep-directory-symlink
modprobe -a configfs sd_mod iscsi_tcp crc32c_generic dm_multipath dm_round_robin dm_delay target_core_iblock iscsi_target_mod
modprobe brd rd_nr=1 rd_size=16384
mount -t configfs none /sys/kernel/config
mkdir -p /run/lock/iscsi /etc/iscsi

# The array's disk has two ways inside, and the first one holds a write for 6 s.
export DM_DISABLE_UDEV=1
dmsetup create slow --table '0 32768 delay /dev/ram0 0 0 /dev/ram0 0 6000'
dmsetup create quick --table '0 32768 linear /dev/ram0 0'
dmsetup create disk --table '0 32768 multipath 2 queue_mode bio 0 2 2 round-robin 0 1 1 /dev/mapper/slow 1 round-robin 0 1 1 /dev/mapper/quick 1'

name=iqn.2026-11.com.example
disk=/sys/kernel/config/target/core/iblock_0/disk
group=/sys/kernel/config/target/iscsi/$name:lio/tpgt_1
mkdir -p $disk
echo udev_path=/dev/mapper/disk >$disk/control
echo 1 >$disk/enable
mkdir -p $group/lun/lun_0 $group/np/127.0.0.1:3260
ln -s $disk $group/lun/lun_0/disk
for setting in authentication=0 generate_node_acls=1 cache_dynamic_acls=1 demo_mode_write_protect=0; do
  echo "${setting#*=}" >"$group/attrib/${setting%=*}"
done
echo 1 >$group/enable

# The hosts a, b and c have the disks sda, sdb and sdc, and their letter as their key.
echo "InitiatorName=$name:none" >/etc/iscsi/initiatorname.iscsi
: >/etc/iscsi/iscsid.conf
iscsid
for host in a b c; do
  iscsiadm -m iface -I $host -o new
  iscsiadm -m iface -I $host -o update -n iface.initiatorname -v $name:$host
  iscsiadm -m node -T $name:lio -p 127.0.0.1 -I $host -o new
  iscsiadm -m node -T $name:lio -I $host --login
  until [ -b /dev/sd$host ]; do sleep 0.2; done
done >/dev/null

say() { echo "$(cut -d' ' -f1 /proc/uptime) $*"; }
take_attentions() { for host in a b c a b c; do sg_turs /dev/sd$host; done >/dev/null 2>&1; }
# put HOST TEXT BLOCK
put() {
  printf %-512s "$2" | dd "of=/dev/sd$1" bs=512 "seek=$3" iflag=fullblock oflag=direct status=none
  say "the write $2 of $1 has ended with status $?"
}
for holder in a c b; do
  say "$holder holds the reservation, and a locks b out"
  take_attentions
  for host in a b c; do sg_persist -n -o -I -S $host /dev/sd$host; done
  sg_persist -n -o -R -K $holder -T 5 /dev/sd$holder
  dmsetup message disk 0 switch_group 1
  put b OLD 100 &
  put c OTHER 200 &
  sleep 1
  dmsetup message disk 0 switch_group 2
  say "preempt and abort"
  sg_persist -n -o -A -K a -S b -T 5 /dev/sda
  say "answered with status $?"
  put a NEW 100
  sleep 6
  wait
  say "the block holds $(dd if=/dev/ram0 bs=512 skip=100 count=1 iflag=direct status=none | tr -d ' ')"
  put b LATER 100
  take_attentions
  sg_persist -n -o -C -K a /dev/sda
done
