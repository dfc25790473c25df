#!/bin/bash
# bootable.sh GUEST TARGET: makes TARGET, a QCOW2 disk that a BIOS boots, of the guest's kernel and init in GUEST: a small system on the first
# partition, its journal on the second one, which begins at sector 98304.
set -euo pipefail
guest=$1 target=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
truncate -s 64M disk
printf 'label: dos\n2048 96256 6 *\n98304 - 83\n' | sfdisk -q disk
dd if=/usr/lib/syslinux/mbr/mbr.bin of=disk bs=440 count=1 conv=notrunc status=none
truncate -s $((96256 * 512)) system
mformat -i system -h 16 -s 63 -H 2048 ::
printf 'DEFAULT guest\nLABEL guest\n KERNEL vmlinuz\n INITRD initrd\n APPEND console=ttyS0 quiet no_timer_check holdfast.vm=web1 holdfast.disk=/dev/vda2\n' >syslinux.cfg
mcopy -i system "$guest/vmlinuz" "$guest/initrd" syslinux.cfg ::
syslinux --install system
dd if=system of=disk bs=512 seek=2048 conv=notrunc status=none
qemu-img convert -f raw -O qcow2 disk "$target.new"
mv "$target.new" "$target"
