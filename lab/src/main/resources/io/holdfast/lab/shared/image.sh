#!/bin/bash
# image.sh TARGET: makes TARGET/vmlinux and TARGET/initrd, a guest with OCFS2 and fence_scsi. It takes Debian's generic
# kernel, because the cloud kernel lacks OCFS2. Does nothing when TARGET is already made of the same parts.
set -euo pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
source=$(dirname "$(readlink -f "$0")") target=$(readlink -m "$1")
made_of=$(cat "$source"/* | sha256sum)
[ "$(cat "$target/made-of" 2>/dev/null)" != "$made_of" ] || exit 0
mkdir -p "$target"
cd "$target"
rm -rf made-of root new

if [ ! -d packages ]; then
  mkdir new
  cd new
  # Installed, ocfs2-tools would add services to this machine.
  download() {
    apt-get -q -o APT::Sandbox::User=root download ocfs2-tools libdlm3 \
      "$(apt-cache depends linux-image-amd64 | awk '/Depends: linux-image/ { print $2 }')"
  }
  download || { apt-get -q update || true; download; }
  for package in ocfs2-tools_*.deb libdlm3_*.deb; do dpkg-deb -x "$package" .; done
  dpkg-deb --fsys-tarfile linux-image-*.deb | tar -x --transform 's,^\./usr/lib/,./lib/,' --wildcards \
    '*/vmlinuz-*' '*/modules.*' '*/virtio*' '*failover.ko*' '*/drivers/scsi/s*' '*/kernel/'{block,crypto,lib}'/*' \
    '*/fs/'{ocfs2,configfs,jbd2,quota}'/*'
  rm ./*.deb
  cd ..
  mv new packages
fi

# An emulated guest would take seconds to decompress its kernel.
image=$(echo packages/boot/vmlinuz-*) version=$(ls packages/lib/modules)
start=$(grep -aboP '\xfd7zXZ\x00' "$image" | sed -n '1s/:.*//p' | tr -cd 0-9) || true
xz -dc --single-stream <(tail -c +$((start + 1)) "$image") >vmlinux || cp "$image" vmlinux

mkdir -p root/{bin,sbin,dev,etc,proc,sys,data,var/run}
depmod -b packages "$version"
modprobe -d "$PWD/packages" -S "$version" --show-depends -a virtio_pci virtio_net virtio_scsi sd_mod ocfs2_stack_o2cb ocfs2 |
  awk '$1 == "insmod" && !seen[$2]++ { print $2 }' |
  while read -r module; do cp "$module" root/ && echo "/${module##*/}"; done >root/order

find packages -type f \( -name 'mkfs.ocfs2' -o -name 'mount.ocfs2' -o -name 'fsck.ocfs2' -o -name ocfs2_hb_ctl \) \
  -exec cp -t root/sbin {} +
cp --parents -t root /bin/busybox /usr/sbin/fence_scsi /usr/bin/{python3,sg_persist,sg_turs}
# Of Python, only what fence_scsi imports.
python3 -I - <<'X' | cpio -pdmL --quiet root
import encodings.ascii, os, runpy, sys
runpy.run_path("/usr/sbin/fence_scsi")
files = {getattr(module, name, None) for module in list(sys.modules.values()) for name in ("__file__", "__cached__")}
print(*filter(os.path.isfile, filter(None, files)), sep="\n")
X
mkdir -p root/lib
find packages -name 'libdlm_lt.so.3' -exec cp -t root/lib {} +
find root -type f \( -path 'root/sbin/*' -o -path 'root/usr/bin/*' -o -name '*.so' \) -exec ldd {} + |
  grep -oP '\s\K/\S+' | sort -u | xargs cp --parents -t root
gcc -O2 -o root/bin/writer "$source/writer.c"
install "$source/init.sh" root/init
install "$source/member.sh" root/bin/member
(cd root && find . | cpio -o -H newc --quiet) >initrd
rm -r root
echo "$made_of" >made-of
