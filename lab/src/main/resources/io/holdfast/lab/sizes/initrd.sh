#!/bin/bash
# initrd.sh FOLDER DEB: makes FOLDER/initrd of FOLDER/guest.c, with modules of the kernel's package DEB.
# Does nothing when it is already made of the same parts.
set -euo pipefail
cd "$1"
made_of=$(cat guest.c initrd.sh "$2" | sha256sum)
[ "$(cat made-of 2>/dev/null)" != "$made_of" ] || exit 0
export PATH=$PATH:/usr/sbin:/sbin
rm -rf kernel root
mkdir -p root/dev
dpkg-deb -x "$2" kernel
version=$(ls kernel/lib/modules)
depmod -b kernel "$version"
modprobe -d "$PWD/kernel" -S "$version" --show-depends -a virtio_pci virtio_blk virtio_scsi sd_mod virtio_net virtio_balloon |
  awk '$1 == "insmod" && !seen[$2]++ { print $2 }' |
  while read -r module; do cp "$module" root/ && echo "/${module##*/}"; done >root/order
gcc -O2 -static -pthread -o root/init guest.c
(cd root && find . | cpio -o -H newc --quiet) >initrd
rm -rf kernel root
echo "$made_of" >made-of
