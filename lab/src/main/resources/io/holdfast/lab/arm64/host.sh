#!/bin/bash
# host.sh IMAGE PACKAGES FOLDER TAP,MAC...: boots the server of image.sh, with the folder PACKAGES as /media/holdfast.
# Its disks and its log lie in FOLDER. Standard input and output are a shell there.
set -euo pipefail
image=$1 cards=()
mkdir -p "$3"
cd "$3"
qemu-img create -q -f qcow2 -F raw -b "$image/disk" system.qcow2
/sbin/mkfs.ext4 -qF -d "$2" packages.raw 1G >/dev/null
for card in "${@:4}"; do
  tap=${card%,*}
  cards+=(-netdev "tap,id=$tap,ifname=$tap,script=no,downscript=no" -device "virtio-net-pci,netdev=$tap,mac=${card#*,},romfile=")
done
# The host needs both cores, also on a busy machine.
session=(setsid sh -c '(echo -10 >/proc/self/autogroup) 2>/dev/null; exec "$@"' sh)
# This CPU has no pointer authentication, which is slow to emulate.
exec "${session[@]}" setpriv --pdeathsig KILL "$image/qemu-system-aarch64" -machine virt,virtualization=on,gic-version=3 -accel tcg \
  -cpu cortex-a72 -smp 2 -m 3G -nodefaults -display none -no-reboot "${cards[@]}" \
  -drive if=virtio,file=system.qcow2,cache=unsafe -drive if=virtio,file=packages.raw,format=raw \
  -kernel "$image/kernel" -initrd "$image/initrd" \
  -append 'console=ttyAMA0 quiet net.ifnames=0 cryptomgr.notests mitigations=off init_on_alloc=0 norandmaps panic=-1 systemd.default_timeout_start_sec=600 systemd.journald.forward_to_console' \
  -chardev stdio,id=shell -device virtio-serial-pci -device virtserialport,chardev=shell -serial file:journal.log
