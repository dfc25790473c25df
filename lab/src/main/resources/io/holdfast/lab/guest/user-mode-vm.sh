#!/bin/bash
# user-mode-vm.sh PACKAGE CORE MEBIBYTES [TAP,MAC | disk=FILE...]: as small-vm.sh, but with User-Mode Linux. Its programs are not emulated.
# PACKAGE is a folder with Debian's user-mode-linux unpacked. CORE counts among the processors that this script may use.
set -euo pipefail
network=--net
[ $# -le 3 ] || network=
[ -n "${SMALL_VM_INSIDE:-}" ] || SMALL_VM_INSIDE=1 exec setpriv --pdeathsig KILL \
  unshare --mount --pid $network --fork --kill-child=KILL --mount-proc bash "$0" "$@"
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
package=$(readlink -f "$1")
mapfile -t cores < <(taskset --cpu-list --pid $$ | sed 's/.* //; s/,/\n/g' | awk -F- '{ for (n = $1; n <= $NF; n++) print n }')
cards=()
disk=()
for card in "${@:4}"; do
  if [[ $card == disk=* ]]; then
    # It may lie below /run.
    exec 6<>"${card#*=}"
    disk=(ubd0=/proc/self/fd/6)
  else
    cards+=("eth${#cards[@]}=tuntap,$card")
  fi
done
mount -t tmpfs tmpfs /run
mkdir -p /run/{share,boot/{bin,dev,ro,rw,new}}
cd /run

cp /bin/busybox boot/bin/
cp "$package"/usr/lib/uml/modules/*/kernel/fs/overlayfs/overlay.ko* boot/
cat >boot/init <<'X'
#!/bin/busybox sh
set -e
/bin/busybox --install -s /bin
insmod /overlay.ko*
mount -t hostfs -o ro machine /ro
mount -t tmpfs tmpfs /rw
mkdir /rw/upper /rw/work
mount -t overlay -o lowerdir=/ro,upperdir=/rw/upper,workdir=/rw/work overlay /new
mkdir -p /new/lib/modules
mount --bind /ro/run /new/usr/lib/modules
mount -t devtmpfs dev /new/dev
mount -t proc proc /new/proc
mount -t sysfs sysfs /new/sys
mount -t tmpfs tmpfs /new/run
ln -s /proc/self/fd /new/dev/fd
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
exec switch_root /new /bin/bash -c 'ip link set lo up; exec 3<>/dev/tty1; stty raw -echo <&3; echo shell-ready
  cat <&3 | sh 2>&1 | cat >&3; busybox poweroff -f'
X
chmod 755 boot/init
(cd boot && find . | cpio -o -H newc --quiet) >initrd
mount --bind -o ro / share
mount --bind -o ro "$package/usr/lib/uml/modules" share/run

# Input waits until the terminal no longer echoes. Without its initial file system, a VM that is reset ends.
feed() {
  until grep -qs shell-ready console; do sleep 0.1; done
  rm initrd
  exec cat
}
exec 5<&0
# Each system call passes between two processes, which takes twice as long between two cores.
# The kernel's own watchdog needs a helper outside, and would take the place of softdog.
TMPDIR=/run HOME=/run taskset --cpu-list "${cores[$2 % ${#cores[@]}]}" "$package/usr/bin/linux.uml" "mem=$3M" initrd=initrd \
  hostfs=/run/share "${cards[@]}" "${disk[@]}" initcall_blacklist=harddog_miscdev_init quiet con=null ssl=null con0=null,fd:2 con1=fd:3,fd:4 \
  3< <(feed <&5) 4>&1 </dev/null >console 2>&1 || true
cat console >&2
