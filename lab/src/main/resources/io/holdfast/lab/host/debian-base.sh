#!/bin/bash
# debian-base.sh RELEASE TARGET PACKAGE…: makes of Debian's packages, fetched from where this machine's apt fetches its own,
#   TARGET/clean   a system as freshly installed, with systemd and ssh; its apt has the archives of the PACKAGEs and of what they need at hand
#   TARGET/ready   a layer over it in which they are installed
# Does nothing when TARGET is already made of the same parts.
set -euo pipefail
# It gives way to the training runs of start-up caches, which have time limits.
if [ "${HOLDFAST_OWN_MOUNTS:-}" != 1 ]; then HOLDFAST_OWN_MOUNTS=1 exec nice unshare --mount --propagation private bash "$0" "$@"; fi
shopt -s nullglob
release=$1 target=$(readlink -m "$2") script=$(readlink -f "$0")
shift 2
made_of=$(printf '%s\n' "$release" "$@" | cat - "$0" | sha256sum)
mkdir -p "$target"
exec {lock}>"$target/lock"
flock "$lock"
[ "$(cat "$target/made-of" 2>/dev/null)" != "$made_of" ] || exit 0
rm -rf "$target/clean" "$target/ready" "$target/made-of"

# In memory: the packages' scripts flush whatever they write.
work=$(mktemp -d)
mount -t tmpfs -o mode=755 tmpfs "$work"
own=$(. /etc/os-release && echo "$VERSION_CODENAME")
suite="(^|[[:space:]])$own(-updates|-security)?([[:space:]]|\$)"
for sources in /etc/apt/sources.list /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources; do
  if grep -qsE "$suite" "$sources"; then sed -E "s/([[:space:]])$own(-updates|-security|[[:space:]]|\$)/\1$release\2/g" "$sources" >"$work/${sources##*/}"; fi
done
apt-config dump | grep -E '^Acquire::(http|https|Check-)' >"$work/apt.conf" || true
cd "$work"
# The systems of one folder share this step, while its lists of packages are fresh.
minimal=${target%/*}/$release-minimal.tar
exec {turn}>"$minimal.lock"
flock "$turn"
if [ -n "$(find "$minimal" -mmin -60 -newer "$script" 2>/dev/null)" ]; then
  tar --xattrs --xattrs-include='*' --numeric-owner -xf "$minimal"
else
  mmdebstrap --mode=root --variant=minbase --format=directory --skip=cleanup/apt/lists,check/empty --aptopt="$work/apt.conf" \
    --include=systemd-sysv,udev,dbus,iproute2,openssh-server,openssh-client,ca-certificates "$release" "$work/clean" "$work"/*.{list,sources}
  tar --xattrs --numeric-owner -cf "$minimal.new" clean
  mv "$minimal.new" "$minimal"
fi
exec {turn}>&-
cp /etc/resolv.conf clean/etc/
mount -t proc proc clean/proc
chroot clean apt-get -qq -y --no-install-recommends --download-only install "$@"
# Root of each of these servers may log in to the others.
mkdir -p clean/root/.ssh
chmod 700 clean/root/.ssh
ssh-keygen -q -t ed25519 -N '' -f clean/root/.ssh/id_ed25519
cp clean/root/.ssh/id_ed25519.pub clean/root/.ssh/authorized_keys
echo 'StrictHostKeyChecking accept-new' >clean/root/.ssh/config
for n in 1 2 3; do echo "10.77.1.1$n server$n"; done >>clean/etc/hosts
: >clean/etc/machine-id
umount clean/proc

mkdir ready layer both
mount -t overlay overlay -o lowerdir=clean,upperdir=ready,workdir=layer both
mount -t proc proc both/proc
printf '#!/bin/sh\nexit 101\n' >both/usr/sbin/policy-rc.d
chmod 755 both/usr/sbin/policy-rc.d
DEBIAN_FRONTEND=noninteractive chroot both apt-get -qq -y --no-install-recommends install "$@" >"$target/log" 2>&1
rm both/usr/sbin/policy-rc.d
# Whoever makes a pair of management nodes starts these.
for unit in mariadb keepalived; do [ ! -e "both/lib/systemd/system/$unit.service" ] || chroot both systemctl disable --quiet "$unit"; done
umount both/proc both
cp -a clean ready "$target/"
echo "$made_of" >"$target/made-of"
