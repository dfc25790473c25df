#!/bin/bash
# image.sh FOLDER GUEST: makes FOLDER/linux.qcow2, from which a BIOS boots Debian's kernel with qemu-guest-agent and
# FOLDER/init.sh. GUEST is the target of guest-image.sh. Does nothing when the disk is already made of the same parts.
set -euo pipefail
export PATH=$PATH:/usr/sbin:/sbin
guest=$2 agent=$(command -v qemu-ga)
cd "$1"
made_of=$(cat init.sh image.sh "$guest/vmlinuz" "$agent" | sha256sum)
[ "$(cat made-of 2>/dev/null)" != "$made_of" ] || exit 0
rm -rf made-of kernel root disk
mkdir -p root/{bin,dev,proc,sys,tmp,var/{log,run},etc/acpi/PWRF,etc/network/if-{pre-up,up,down,post-down}.d}
dpkg-deb -x "$guest.deb" kernel
version=$(ls kernel/lib/modules)
depmod -b kernel "$version"
modprobe -d "$PWD/kernel" -S "$version" --show-depends -a virtio_pci virtio_scsi sd_mod virtio_net virtio_console evdev button |
  awk '$1 == "insmod" && !seen[$2]++ { print $2 }' |
  while read -r module; do cp "$module" root/ && echo "/${module##*/}"; done >root/order
cp /bin/busybox "$agent" root/bin/
ldd "$agent" | grep -o '/[^ ]*' | xargs cp --parents -t root
install init.sh root/init
(cd root && find . | cpio -o -H newc --quiet) >initrd

# The kernel's self-tests take a sixth of an emulated boot. Its test of the timer panics under load.
# An emulated boot on two CPUs can hang, with a timer interrupt that stays in service for ever.
echo 'DEFAULT vmlinuz initrd=initrd console=ttyS0 quiet cryptomgr.notests no_timer_check maxcpus=1' >syslinux.cfg
truncate -s 48M disk
mformat -i disk -h 16 -s 32 ::
mcopy -i disk "$guest/vmlinuz" initrd syslinux.cfg ::
syslinux --install disk
truncate -s 64M disk
qemu-img convert -f raw -O qcow2 disk linux.qcow2
rm -rf kernel root disk initrd
echo "$made_of" >made-of
