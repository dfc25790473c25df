#!/bin/bash
# agent-image.sh GUEST: makes GUEST/agent-initrd, a guest with Debian's qemu-guest-agent that keeps writing files to
# ext4 and never flushes them. GUEST is the target of guest-image.sh.
set -euo pipefail
export PATH=$PATH:/usr/sbin:/sbin
guest=$(readlink -f "$1")
[ ! "$guest/agent-initrd" -nt "$guest/vmlinux" ] || exit 0
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# apt's own download user must be able to write here.
chmod 755 "$work"
cd "$work"
apt-get -q download qemu-guest-agent
dpkg-deb -x qemu-guest-agent_*.deb agent
dpkg-deb -x "$guest.deb" kernel
mkdir -p root/{bin,dev,proc,sys,data,var/run}
cp /bin/busybox root/bin/
for program in agent/usr/sbin/qemu-ga "$(command -v mke2fs)"; do
  cp "$program" root/
  ldd "$program" | grep -o '/[^ ]*' | xargs cp --parents -t root
done
modules="virtio_ring virtio virtio_pci_legacy_dev virtio_pci_modern_dev virtio_pci virtio_blk virtio_console"
for module in $modules; do
  find kernel -name "$module.ko*" -exec cp {} root/ \; -printf '%f\n'
done >root/order
cat >root/init <<'X'
#!/bin/busybox sh
/bin/busybox --install -s /bin
mount -t devtmpfs dev /dev
mount -t proc proc /proc
mount -t sysfs sysfs /sys
for module in $(cat /order); do insmod "/$module"; done
until [ -e /dev/vda ] && [ -e /dev/vport*p1 ]; do sleep 0.1; done
mount -t ext4 /dev/vda /data || { /mke2fs -q -O has_journal,extent /dev/vda && mount -t ext4 /dev/vda /data; }
/qemu-ga --path /dev/vport*p1 &
number=0
while sleep 0.2; do
  number=$((number + 1))
  echo "$number" >"/data/$number" && echo "WROTE $number"
done
X
chmod 755 root/init
(cd root && find . | cpio -o -H newc --quiet) >initrd
mv initrd "$guest/agent-initrd"
