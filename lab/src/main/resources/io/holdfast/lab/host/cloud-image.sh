#!/bin/bash
# cloud-image.sh TARGET: makes TARGET, a QCOW2 disk like the "genericcloud" image of Debian 13, from where this machine's
# apt fetches packages. It has Debian's cloud kernel, cloud-init, netplan, ssh and the guest agent, and no user. BIOS, UEFI
# and Secure Boot boot it. Emulation is slow, so it lacks what only takes time. Does nothing when TARGET is up to date.
set -euo pipefail
[ -n "${HOLDFAST_OWN_MOUNTS:-}" ] || HOLDFAST_OWN_MOUNTS=1 exec nice unshare --mount --propagation private bash "$0" "$@"
shopt -s nullglob
target=$(readlink -m "$1")
made_of=$(sha256sum <"$0")
mkdir -p "$(dirname "$target")"
exec {lock}>"$target.lock"
flock "$lock"
[ ! -s "$target" ] || [ "$(cat "$target.made-of" 2>/dev/null)" != "$made_of" ] || exit 0

# In memory: the packages' scripts flush whatever they write.
work=$(mktemp -d)
mount -t tmpfs -o mode=755 tmpfs "$work"
trap 'cd / && umount -l "$work" && rmdir "$work"' EXIT
cd "$work"
own=$(. /etc/os-release && echo "$VERSION_CODENAME")
mkdir sources
for file in /etc/apt/sources.list /etc/apt/sources.list.d/*.{list,sources}; do
  grep -qsE "(^|[[:space:]])$own(-updates|-security)?([[:space:]]|\$)" "$file" || continue
  sed -E "s/([[:space:]])$own(-updates|-security|[[:space:]]|\$)/\1trixie\2/g" "$file" >"sources/${file##*/}"
done
apt-config dump | grep -E '^Acquire::(http|https|Check-)' >apt.conf || true
packages=systemd-sysv,udev,dbus,iproute2,netplan.io,sudo,openssh-server,cloud-init,cloud-guest-utils,e2fsprogs
packages+=,qemu-guest-agent,linux-image-cloud-amd64,grub2-common,grub-pc-bin,grub-efi-amd64-signed,shim-signed
# The kernel's package demands a maker of initramfs, and this one takes no time.
packages+=,tiny-initramfs,busybox-static
mmdebstrap --mode=root --variant=minbase --format=directory --aptopt="$work/apt.conf" --include="$packages" \
  --dpkgopt='path-exclude=/usr/share/'{doc,man,info,locale}'/*' trixie root sources/*

uuid=$(cat /proc/sys/kernel/random/uuid)
kernel=$(basename root/boot/vmlinuz-*)
version=${kernel#vmlinuz-}
rm -f root/etc/ssh/ssh_host_* root/etc/resolv.conf root/etc/apt/apt.conf.d/99mmdebstrap
: >root/etc/machine-id
echo localhost >root/etc/hostname
echo '127.0.0.1 localhost' >root/etc/hosts
echo "UUID=$uuid / ext4 rw,discard,errors=remount-ro 0 1" >root/etc/fstab
chroot root systemctl enable --quiet systemd-networkd
chroot root systemctl mask --quiet {apt-daily,apt-daily-upgrade,dpkg-db-backup,e2scrub_all,fstrim}.timer \
  {e2scrub_reap,getty-static,getty@tty1,grub-common,ldconfig,serial-getty@ttyS0}.service \
  systemd-{binfmt,hwdb-update,journal-catalog-update,pstore,sysusers}.service \
  {dev-{hugepages,mqueue},sys-kernel-{config,debug,tracing}}.mount modprobe@.service
mkdir root/etc/systemd/system-generators
for generator in debug gpt-auto hibernate-resume rc-local run ssh system-update sysv; do
  ln -s /dev/null "root/etc/systemd/system-generators/systemd-$generator-generator"
done
mkdir root/etc/systemd/system/{service,systemd-udev-trigger.service}.d
printf '[Service]\nSystemCallFilter=\nSystemCallArchitectures=\nRestrictAddressFamilies=\n' >root/etc/systemd/system/service.d/lab.conf
printf '[Service]\nExecStart=\nExecStart=udevadm trigger --action=add %s\n' \
  "$(echo --subsystem-match={virtio,virtio-ports,block,net,acpi,input})" >root/etc/systemd/system/systemd-udev-trigger.service.d/lab.conf
# Cloud-init does without this, and it takes seconds to load.
rm -r root/usr/lib/python3/dist-packages/jsonschema
# With a single source before None, cloud-init runs also without data. That is the harder case for a copy.
cat >root/etc/cloud/cloud.cfg.d/90_lab.cfg <<X
datasource_list: [NoCloud, None]
ssh_genkeytypes: [ed25519]
cloud_config_modules: [set-passwords, runcmd]
cloud_final_modules: [scripts-user, final-message]
X

mkdir -p initrd/{bin,dev,proc,root}
cp root/usr/bin/busybox initrd/bin/
{
  echo '#!/bin/busybox sh'
  echo '/bin/busybox mount -t proc proc /proc && /bin/busybox --install -s /bin && mount -t devtmpfs dev /dev'
  chroot root modprobe -S "$version" -a --show-depends virtio_scsi sd_mod virtio_blk ahci virtio_net |
    awk '$1 == "insmod" && !seen[$2]++ { print $2 }' | while read -r module; do
    xz -dc "root$module" >"initrd/$(basename "$module" .xz)"
    echo "insmod /$(basename "$module" .xz)"
  done
  echo "until mount -t ext4 -o ro \"\$(findfs UUID=$uuid)\" /root; do sleep 0.2; done"
  echo 'umount /proc && mount --move /dev /root/dev && exec switch_root /root /sbin/init'
} >initrd/init
chmod +x initrd/init
(cd initrd && find . | busybox cpio -o -H newc) >"root/boot/initrd.img-$version"

mkdir -p root/boot/grub root/etc/default
echo LANG=C.UTF-8 >root/etc/default/locale
# The kernel's self-tests take a sixth of an emulated boot. Its test of the timer panics under load.
options='console=ttyS0,115200 quiet cryptomgr.notests no_timer_check mitigations=off'
options+=' norandmaps init_on_alloc=0 lsm=lockdown audit=0 fsck.mode=skip'
# Netplan waits only for adapters that have their names when systemd starts, and this initramfs has no udev.
options+=' net.ifnames=0'
printf 'GRUB_TIMEOUT=0\nGRUB_CMDLINE_LINUX="%s"\n' "$options" >root/etc/default/grub
cat >root/boot/grub/grub.cfg <<X
set timeout=0
menuentry Debian {
  search --fs-uuid --set=root $uuid
  linux /boot/$kernel root=UUID=$uuid ro $options
  initrd /boot/initrd.img-$version
}
X

# The system's partition is the last one, so that cloud-init can grow it.
bios=2048 efi=4096 system=69632 sectors=1048576
truncate -s $(((system + sectors + 2048) * 512)) disk
sfdisk -q disk <<X
label: gpt
disk14 : start=$bios, size=$((efi - bios)), type=21686148-6449-6E6F-744E-656564454649
disk15 : start=$efi, size=$((system - efi)), type=uefi
disk1 : start=$system, size=$sectors, type=linux
X
put() { dd of=disk bs=64K oflag=seek_bytes seek="$1" conv=notrunc status=none; }
sector() { printf '%b' "$(printf '\\x%02x\\x%02x' $(($1 % 256)) $(($1 / 256)))"; }

# grub-install wants a block device. So the two pointers are set here: to GRUB's first sector, and to its second one.
chroot root grub-mkimage -O i386-pc -p '(,gpt1)/boot/grub' biosdisk part_gpt ext2 >core.img
cp -r root/usr/lib/grub/i386-pc root/boot/grub/
head -c 440 root/usr/lib/grub/i386-pc/boot.img | put 0
put $((bios * 512)) <core.img
sector $bios | put $((0x5c))
sector $((bios + 1)) | put $((bios * 512 + 0x1f4))

mkdir -p EFI/{BOOT,debian}
cp root/usr/lib/shim/shimx64.efi.signed EFI/BOOT/BOOTX64.EFI
cp root/usr/lib/grub/x86_64-efi-signed/grubx64.efi.signed EFI/BOOT/grubx64.efi
printf 'search --fs-uuid --set=root %s\nconfigfile /boot/grub/grub.cfg\n' "$uuid" | tee EFI/BOOT/grub.cfg >EFI/debian/grub.cfg
truncate -s $(((system - efi) * 512)) esp
mformat -i esp -h 16 -s 32 -H $efi ::
mcopy -s -i esp EFI ::
put $((efi * 512)) <esp

rm -r root/usr/{lib/{grub/x86_64-efi*,shim,udev/hwdb.d},share/i18n}
mkfs.ext4 -q -F -U "$uuid" -d root -E offset=$((system * 512)),nodiscard disk $((sectors / 2))k
qemu-img convert -f raw -O qcow2 disk "$target.new"
mv "$target.new" "$target"
echo "$made_of" >"$target.made-of"
