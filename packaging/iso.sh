#!/usr/bin/env bash
# iso.sh PACKAGES FILE: makes the installer ISO of an offline folder (offline.sh), and of nothing else. It needs root.
# The system on the ISO runs the installer, and is also what gets installed: docs/decisions/iso.md.
set -euo pipefail
if [ "${HOLDFAST_OWN_MOUNTS:-}" != 1 ]; then HOLDFAST_OWN_MOUNTS=1 exec unshare --mount --propagation private bash "$0" "$@"; fi
home=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
parts=$home/packaging/iso
packages=$(readlink -f "$1")
iso=$(readlink -m "$2")
version=$(dpkg-deb --field "$packages"/holdfast-cli_*_amd64.deb Version)
label=HOLDFAST-$(sha256sum <"$packages/InRelease" | cut -c1-8 | tr a-f A-F)
work=$(mktemp -d "${iso%/*}/iso.XXXXXX")
trap 'umount --recursive --quiet "$work" || true; rm -rf "$work"' EXIT
# In memory, where there is enough: the packages' scripts flush whatever they write.
if [ "$(awk '$1 == "MemAvailable:" { print $2 }' /proc/meminfo)" -gt 8000000 ]; then
  mount -t tmpfs -o mode=755,size=6G tmpfs "$work"
else
  mount --bind "$work" "$work"
fi
system=$work/system medium=$work/medium
inside() { chroot "$system" "$@"; }

echo "installing Debian and Holdfast"
# The initramfs is made once, below.
mmdebstrap --quiet --mode=root --variant=apt --format=directory --architectures=amd64 \
  --include="$(xargs <"$parts/packages.txt") holdfast-host" \
  --essential-hook='chroot "$1" dpkg-divert --quiet --rename /usr/sbin/update-initramfs; ln -s /bin/true "$1/usr/sbin/update-initramfs"' \
  --customize-hook='rm "$1/usr/sbin/update-initramfs"; chroot "$1" dpkg-divert --quiet --rename --remove /usr/sbin/update-initramfs' \
  stable "$system" "deb [trusted=yes] copy://$packages/debian ./" "deb [trusted=yes] copy://$packages ./"
mount -t proc proc "$system/proc"
mount --bind "$packages" "$system/mnt"
: >"$system/etc/apt/sources.list"
inside holdfast-packages use /mnt

echo "adding the installer"
install -D -m 644 -t "$system/usr/lib/holdfast-installer" "$parts"/installer/*.py \
  "$home/cli/src/main/resources/io/holdfast/cli/ceph/ceph-host.sh"
install -m 755 -t "$system/usr/lib/holdfast-installer" "$parts/init" "$parts/installer/install.py"
install -m 644 "$packages"/holdfast-manager_*_amd64.deb "$system/usr/lib/holdfast-installer/holdfast-manager.deb"
install -m 644 -t "$system/etc/systemd/system" "$parts/holdfast-first-boot.service"
install -m 644 "$parts/initramfs-boot.sh" "$system/etc/initramfs-tools/scripts/holdfast"
printf '%s\n' isofs loop squashfs overlay >>"$system/etc/initramfs-tools/modules"
echo RESUME=none >"$system/etc/initramfs-tools/conf.d/resume"
install -D -m 644 /dev/stdin "$system/etc/default/grub.d/holdfast.cfg" \
  <<<'GRUB_CMDLINE_LINUX="$GRUB_CMDLINE_LINUX console=ttyS0,115200 console=tty0"'
# Its hook would look at the processor of the machine that makes the ISO.
echo AMD64UCODE_INITRAMFS=early >>"$system/etc/default/amd64-microcode"
inside systemctl enable --quiet systemd-networkd holdfast-first-boot
inside update-initramfs -c -k all
# Or the first boot would make the caches of libraries and of the journal's texts again.
inside ldconfig
inside journalctl --update-catalog
inside /usr/lib/systemd/systemd-update-done
umount "$system/proc" "$system/mnt"
# What no two servers may share. The installer makes the keys anew.
rm -f "$system"/etc/ssh/ssh_host_* "$system"/var/lib/{dbus/machine-id,systemd/{random-seed,credential.secret}} \
  "$system"/etc/libvirt/qemu/networks/{,autostart/}default.xml
: >"$system/etc/machine-id"
: >"$system/etc/resolv.conf"
echo installer >"$system/etc/hostname"
sed -i 's/^manager.id=.*/manager.id=installer/' "$system/etc/holdfast/manager.properties"

echo "packing"
mkdir -p "$medium"/{.disk,boot/grub,installer} "$medium/EFI/BOOT"
mksquashfs "$system" "$medium/system.squashfs" -quiet -no-progress -comp lz4
cksum <"$medium/system.squashfs" >"$medium/system.cksum"
cp "$system"/boot/vmlinuz-* "$medium/vmlinuz"
cp "$system"/boot/initrd.img-* "$medium/initrd.img"
cp "$parts"/installer/*.py "$medium/installer/"
sed "s/@LABEL@/$label/; s/@VERSION@/$version/" "$parts/grub.cfg" >"$medium/boot/grub/grub.cfg"
# Debian's signed GRUB for discs finds its medium by this file.
echo "Holdfast $version" >"$medium/.disk/info"
cp "$system/usr/lib/shim/shimx64.efi.signed" "$medium/EFI/BOOT/BOOTX64.EFI"
cp "$system/usr/lib/grub/x86_64-efi-signed/gcdx64.efi.signed" "$medium/EFI/BOOT/grubx64.efi"
truncate -s 8M "$work/efi.img"
mformat -i "$work/efi.img" ::
mcopy -s -i "$work/efi.img" "$medium/EFI" ::
xorriso -as mkisofs -quiet -iso-level 3 -r -J -V "$label" -append_partition 2 0xef "$work/efi.img" \
  -e --interval:appended_partition_2:all:: -no-emul-boot -o "$iso.new" "$medium"
mv "$iso.new" "$iso"
