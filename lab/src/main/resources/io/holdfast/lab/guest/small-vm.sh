#!/bin/bash
# small-vm.sh GUEST [MEBIBYTES [TAP,MAC | DRIVE | OPTION...]]: a VM for the parts of Linux that this machine's kernel may lack, such as bonding.
# GUEST is the target of guest-image.sh. The VM has a network card for each TAP. It sees this machine's programs, and
# what it writes stays in its memory. A DRIVE is as for QEMU's -drive, and begins with "if=".
#   cpus=N        that many cores
#   cpu=MODEL     as for QEMU's -cpu, in place of max
#   nice=N        the VM is a session of its own, with this priority among the machine's sessions
#   out=FOLDER    the VM writes to this folder as /run/out
#   root=LAYERS   it sees these folders, as overlayfs takes them, in place of this machine's system
#   show=FOLDER   and this folder of the machine in them
#   qemu=LAYERS   the QEMU of that system runs the VM
#   iommu         the VM has an IOMMU
#   -NAME=VALUE   an option of QEMU
# SMALL_VM_ACCELERATOR=kvm runs it by KVM. Else it is emulated.
# Standard input and output are a shell in the VM; "exit" ends it. Keep the input open.
set -euo pipefail
network=--net
[ $# -le 2 ] || network=
[ -n "${SMALL_VM_INSIDE:-}" ] || SMALL_VM_INSIDE=1 exec setpriv --pdeathsig KILL \
  unshare --mount --pid $network --fork --kill-child=KILL --mount-proc bash "$0" "$@"
export PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/lib/qemu:/usr/libexec
guest=$(readlink -f "$1") memory=${2:-384}M
cards=() shown=() out='' root='' cpu=max session=() qemu='' enter=() iommu=()
for card in "${@:3}"; do
  if [[ $card == if=* ]]; then cards+=(-drive "$card") && continue; fi
  if [[ $card == cpus=* ]]; then cards+=(-smp "$card") && continue; fi
  if [[ $card == cpu=* ]]; then cpu=${card#*=} && continue; fi
  if [[ $card == nice=* ]]; then
    session=(setsid -w sh -c "(echo ${card#*=} >/proc/self/autogroup) 2>/dev/null; exec \"\$@\"" sh)
    continue
  fi
  if [[ $card == out=* ]]; then out=${card#*=} && continue; fi
  if [[ $card == root=* ]]; then root=${card#*=} && continue; fi
  if [[ $card == show=* ]]; then shown+=("${card#*=}") && continue; fi
  if [[ $card == qemu=* ]]; then qemu=${card#*=} && continue; fi
  if [[ $card == iommu ]]; then
    iommu=(-machine kernel-irqchip=split -device 'intel-iommu,intremap=on,caching-mode=on')
    continue
  fi
  if [[ $card == -*=* ]]; then cards+=("${card%%=*}" "${card#*=}") && continue; fi
  tap=${card%,*}
  cards+=(-netdev "tap,id=$tap,ifname=$tap,script=no,downscript=no")
  cards+=(-device "virtio-net-pci,netdev=$tap,mac=${card#*,},romfile=")
done
# It may lie below /run.
[ -z "$out" ] || exec 8<"$out"
mount -t tmpfs tmpfs /run
mkdir -p /run/{share,boot/{bin,dev,ro,rw,new}}
cd /run
dpkg-deb -x "$guest.deb" kernel
version=$(ls kernel/lib/modules)
depmod -b kernel "$version"

# The initial file system carries the few modules that reach this machine's files.
cp /bin/busybox boot/bin/
modules=$(modprobe -d /run/kernel -S "$version" --show-depends -a virtio_pci virtio_console virtiofs overlay |
  awk '$1 == "insmod" && !seen[$2]++ { print $2 }')
for module in $modules; do cp "$module" boot/ && basename "$module"; done >boot/order
cat >boot/init <<'X'
#!/bin/busybox sh
set -e
/bin/busybox --install -s /bin
for module in $(cat /order); do insmod "/$module"; done
mount -t virtiofs machine /ro
mount -t tmpfs tmpfs /rw
mkdir /rw/upper /rw/work
mount -t overlay -o lowerdir=/ro,upperdir=/rw/upper,workdir=/rw/work overlay /new
mkdir -p /new/lib/modules
mount --bind /ro/run/lib/modules /new/usr/lib/modules
mount -t devtmpfs dev /new/dev
mount -t proc proc /new/proc
mount -t sysfs sysfs /new/sys
mount -t tmpfs tmpfs /new/run
if [ -e /has-out ]; then mkdir /new/run/out && mount -t virtiofs out /new/run/out; fi
ln -s /proc/self/fd /new/dev/fd
until [ -e /new/dev/vport*p1 ]; do sleep 0.1; done
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
exec switch_root /new /bin/bash -c 'ip link set lo up; sh <>"$(echo /dev/vport*p1)" >&0 2>&0; busybox poweroff -f'
X
chmod 755 boot/init
[ -z "$out" ] || touch boot/has-out
(cd boot && find . | cpio -o -H newc --quiet) >initrd

if [ -z "$root" ]; then
  mount --bind -o ro / share
else
  for folder in "${shown[@]}" /usr/{,s}bin; do mkdir -p "top$folder"; done
  cp /bin/busybox top/usr/bin/
  ln -s ../bin/busybox top/usr/sbin/modprobe
  mount -t overlay -o "lowerdir=/run/top:$root" overlay share
  for folder in "${shown[@]}"; do mount --bind -o ro "$folder" "share$folder"; done
fi
mount --bind -o ro kernel share/run
# serve TAG FOLDER CACHE
serve() {
  virtiofsd "--socket-path=/run/$1.socket" -o "source=$2" -o "cache=$3" -o sandbox=chroot </dev/null 2>>virtiofsd.log &
  until [ -S "$1.socket" ]; do kill -0 $! && sleep 0.05 || exit; done
  cards+=(-chardev "socket,id=$1,path=$1.socket" -device "vhost-user-fs-pci,chardev=$1,tag=$1")
}
serve machine /run/share always
if [ -n "$out" ]; then
  mkdir out
  mount --no-canonicalize --bind /proc/self/fd/8 out
  serve out /run/out auto
fi
image=$guest/vmlinux
if [ -n "$qemu" ]; then
  cp "$image" vmlinux
  image=vmlinux
  mkdir qemu
  mount -t overlay -o "lowerdir=$qemu" overlay qemu
  for folder in dev proc run; do mount --rbind "/$folder" "qemu/$folder"; done
  enter=(unshare --root=qemu --wd=/run)
fi
# Without norandmaps, QEMU translates a program anew at each start, and short ones take twice as long.
"${session[@]}" "${enter[@]}" qemu-system-x86_64 -machine q35,memory-backend=memory -accel "${SMALL_VM_ACCELERATOR:-tcg}" -cpu "$cpu" \
  -nodefaults -display none -no-reboot -global ICH9-LPC.noreboot=false "${iommu[@]}" "${cards[@]}" \
  -m "$memory" -object "memory-backend-memfd,id=memory,size=$memory,share=on" \
  -kernel "$image" -initrd initrd \
  -append "console=ttyS0 quiet cryptomgr.notests no_timer_check mitigations=off norandmaps panic=-1${iommu:+ intel_iommu=on iommu=pt}" \
  -chardev stdio,id=shell -device virtio-serial-pci -device virtserialport,chardev=shell -serial file:console
cat virtiofsd.log console >&2
