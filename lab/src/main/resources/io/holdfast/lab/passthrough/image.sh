#!/bin/bash
# image.sh TARGET: makes a GUEST for small-vm.sh whose kernel can pass devices through, and TARGET/initrd, with which the
# same kernel is the guest that uses them. Does nothing when TARGET is already made of the same parts.
set -euo pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
source=$(dirname "$(readlink -f "$0")") target=$(readlink -m "$1")
drivers=(virtio_pci virtio_blk igbvf xhci_pci ftdi_sio)
made_of=$(cat "$source"/{image,init}.sh "$source"/../guest/{init.c,server-kernel.sh} | sha256sum)
[ "$(cat "$target/made-of" 2>/dev/null)" != "$made_of" ] || exit 0
kernel() { sh "$source/../guest/server-kernel.sh" "$target" "${drivers[*]} kvm_amd kvm_intel vhost_net 8021q igb vfio_pci vfio_iommu_type1"; }
kernel || { apt-get -q update || true; kernel; }
cd "$target"
rm -rf made-of root kernel

# A guest in an emulated host would take long to decompress its kernel.
if [ "$(head -c 4 vmlinux | tail -c 3 | tr -cd '[:upper:]')" != ELF ]; then
  start=$(grep -aboP '\xfd7zXZ\x00' vmlinux | sed -n '1s/:.*//p' | tr -cd 0-9) || true
  if xz -dc --single-stream <(tail -c +$((start + 1)) vmlinux) >plain; then mv plain vmlinux; fi
fi

mkdir -p root/{bin,dev,proc,sys}
dpkg-deb -x "$target.deb" kernel
version=$(ls kernel/lib/modules)
depmod -b kernel "$version"
modprobe -d "$PWD/kernel" -S "$version" --show-depends -a "${drivers[@]}" |
  awk '$1 == "insmod" && !seen[$2]++ { print $2 }' |
  while read -r module; do cp "$module" root/ && echo "/${module##*/}"; done >root/order
cp /bin/busybox root/bin/
gcc -O2 -static -o root/bin/journal "$source/../guest/init.c"
install "$source/init.sh" root/init
(cd root && find . | cpio -o -H newc --quiet) >initrd
rm -r root kernel
echo "$made_of" >made-of
