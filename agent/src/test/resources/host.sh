#!/bin/bash
# host.sh DIR [N]: process 1 of a test host in namespaces of its own (the caller made them with unshare). Storage server, libvirtd and the way
# to the manager run below it, so that killing it ends everything. DIR holds disk.img (LUN 1), leases.img (LUN 2), manager.sock, cache/.
# With N it is host N of several: the storage server is elsewhere, and the test puts in the cables s0 (storage) and m0 (management).
# Commands come as lines on standard input: cut, join (the storage cable), libvirtd-stop, libvirtd-start, link-stop, link-start,
# freezer (lets the keeper park guests), copy, original (where new connections to the storage lead).
# If the file DIR/cpu-group names a control group, libvirt has the CPU controller there, and sees no other group.
set -e
dir=$1 n=${2:-}
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
mount --make-rprivate /
mount -t proc proc /proc
controllers=
if [ -e "$dir/cpu-group" ]; then
  mount --bind --mkdir "$(<"$dir/cpu-group")" "$dir/groups"
  umount --lazy /sys/fs/cgroup
  controllers='"cpu"'
fi
mount -t sysfs sysfs /sys
mkdir -p "$dir/cache"
if [ -n "${HOLDFAST_TEST_QEMU_USER:-}" ]; then
  # Under host-jvm these folders are mounts, which an overlay would hide.
  home=$(readlink -f "$(dirname "$0")/../../../..")
  bash "$home/lab/src/main/resources/io/holdfast/lab/host/use-system.sh" / "$dir" "$home" "${JAVA_HOME:-/}" "${HOME:-/root}" /var/tmp
else
  mkdir -p "$dir"/etc{,.work} "$dir"/var{,.work}
  mount -t overlay overlay -o "lowerdir=/etc,upperdir=$dir/etc,workdir=$dir/etc.work" /etc
  mount -t overlay overlay -o "lowerdir=/var,upperdir=$dir/var,workdir=$dir/var.work" /var
fi
mount -t tmpfs tmpfs /run
mkdir -p /run/lock /run/libvirt /run/netns /var/cache/libvirt /var/log/libvirt/qemu /etc/libvirt/qemu
mount --bind "$dir/cache" /var/cache/libvirt
rm -rf /etc/libvirt/qemu/networks/autostart /var/log/libvirt/qemu/*
cat >/etc/libvirt/libvirtd.conf <<X
auth_unix_rw = "none"
auth_unix_ro = "none"
log_outputs = "2:file:/var/log/libvirt/libvirtd.log"
host_uuid = "0c9a4a9e-1f0e-4d7b-8f57-3a1b5c6d7e0${n:-0}"
X
user=${HOLDFAST_TEST_QEMU_USER:-root} ownership=0
if [ "$user" != root ]; then
  ownership=1
  # JUnit's temporary folders let only their owner in.
  [[ ! $dir =~ ^.*/junit[-0-9]+ ]] || chmod a+x "${BASH_REMATCH[0]}"
  # The group kvm has another number on each system.
  [ ! -e /dev/kvm ] || { cp -a /dev/kvm /run/kvm && chown "$user" /run/kvm && mount --bind /run/kvm /dev/kvm; }
fi
cat >/etc/libvirt/qemu.conf <<X
user = "$user"
group = "$user"
dynamic_ownership = $ownership
remember_owner = 0
max_core = 0
security_driver = "none"
namespaces = []
cgroup_controllers = [$controllers]
stdio_handler = "file"
X
hostname "test-host$n"
ip link set lo up
ip link add vmbr0 type bridge
ip link set vmbr0 up
if [ -n "$n" ]; then
  while ! ip addr add "10.99.2.1$n/24" dev s0 2>/dev/null; do sleep 0.01; done
  while ! ip addr add "10.99.1.1$n/24" dev m0 2>/dev/null; do sleep 0.01; done
  ip link set s0 up
  ip link set m0 up
else
  # The storage server has a network of its own at the other end of one cable.
  unshare --net sleep infinity &
  storage=$!
  while [ "$(readlink /proc/$storage/ns/net)" = "$(readlink /proc/self/ns/net)" ]; do sleep 0.01; done
  ip link add s0 type veth peer name t0 netns "$storage"
  ip addr add 10.99.2.1/24 dev s0
  ip link set s0 up
  nsenter -t "$storage" -n ip addr add 10.99.2.2/24 dev t0
  nsenter -t "$storage" -n ip link set t0 up
  nsenter -t "$storage" -n tgtd -f </dev/null >"$dir/tgtd.log" 2>&1 &
  until tgtadm --lld iscsi --mode sys --op show >/dev/null 2>&1; do sleep 0.02; done
  tgtadm --lld iscsi --mode target --op new --tid 1 --targetname iqn.2026-01.test:san
  tgtadm --lld iscsi --mode logicalunit --op new --tid 1 --lun 1 --backing-store "$dir/disk.img"
  tgtadm --lld iscsi --mode logicalunit --op new --tid 1 --lun 2 --backing-store "$dir/leases.img"
  tgtadm --lld iscsi --mode target --op bind --tid 1 --initiator-address ALL
fi
libvirtd_start() { "$@" /usr/sbin/libvirtd </dev/null >"$dir/libvirtd.log" 2>&1 & libvirtd=$!; }
link_start() { setsid socat TCP-LISTEN:7443,bind=127.0.0.1,fork,reuseaddr "UNIX-CONNECT:$dir/manager.sock" </dev/null 2>/dev/null & link=$!; }
libvirtd_start
link_start
until [ -S /run/libvirt/libvirt-sock ]; do sleep 0.02; done
echo ready
while read -r command; do
  case $command in
    cut) nsenter -t "$storage" -n ip link set t0 down ;;
    cut-arp) # Every packet for the storage waits for its address, until the next join.
      echo 1000 >/proc/sys/net/ipv4/neigh/s0/mcast_solicit
      echo 10000000 >/proc/sys/net/ipv4/neigh/s0/unres_qlen_bytes
      read -r _ _ mac _ < <(ip -brief link show s0)
      nsenter -t "$storage" -n ip neighbour replace 10.99.2.1 lladdr "$mac" dev t0
      nsenter -t "$storage" -n sh -c 'echo 8 >/proc/sys/net/ipv4/conf/t0/arp_ignore'
      ip neighbour flush dev s0
      ;;
    card) # The storage is reached through a bridge. As in a card, the host can't drop what waits there, but its sockets count it.
      ip netns add card
      ip netns exec card sysctl -qe net.bridge.bridge-nf-call-iptables=0 # Else the socket's count ends at the bridge.
      ip link add c0 address 2:0:0:0:0:1 type veth peer name c1 netns card
      ip -n card link add c2 type veth peer name c3 address 2:0:0:0:0:2 netns "$storage"
      printf 'link %s\n' 'add ring up type bridge' 'set c1 master ring up' 'set c2 master ring up' | ip -n card -batch -
      bridge -n card fdb replace 2:0:0:0:0:2 dev c2 master static
      printf '%s\n' 'link set c3 up' 'neighbour add 10.99.2.1 lladdr 2:0:0:0:0:1 dev c3' 'route add 10.99.2.1 dev c3' |
        nsenter -t "$storage" -n ip -batch -
      printf '%s\n' 'link set c0 up' 'neighbour add 10.99.2.2 lladdr 2:0:0:0:0:2 dev c0' 'route add 10.99.2.2 dev c0 src 10.99.2.1' |
        ip -batch -
      ;;
    long-arp) echo 1000 >/proc/sys/net/ipv4/neigh/s0/mcast_solicit ;; # It outlasts any cut.
    join) nsenter -t "$storage" -n sh -c 'echo 0 >/proc/sys/net/ipv4/conf/t0/arp_ignore && ip link set t0 up' ;;
    end-sessions) # As a restart of the storage server does.
      for session in $(tgtadm --lld iscsi --mode conn --op show --tid 1 | sed -n 's/^Session: //p'); do
        tgtadm --lld iscsi --mode conn --op delete --tid 1 --sid "$session" --cid 0 || true
      done
      ;;
    copy) # The connections that stand keep the original.
      tgtadm --lld iscsi --mode portal --op delete --param portal=0.0.0.0:3260
      nsenter -t "$storage" -n tgtd -f -C 1 --iscsi portal=0.0.0.0:3260 </dev/null >"$dir/tgtd-copy.log" 2>&1 &
      copy=$!
      until tgtadm -C 1 --lld iscsi --mode sys --op show >/dev/null 2>&1; do sleep 0.02; done
      cp "$dir/disk.img" "$dir/disk.copy"
      cp "$dir/leases.img" "$dir/leases.copy"
      tgtadm -C 1 --lld iscsi --mode target --op new --tid 1 --targetname iqn.2026-01.test:san
      tgtadm -C 1 --lld iscsi --mode logicalunit --op new --tid 1 --lun 1 --backing-store "$dir/disk.copy"
      tgtadm -C 1 --lld iscsi --mode logicalunit --op new --tid 1 --lun 2 --backing-store "$dir/leases.copy"
      tgtadm -C 1 --lld iscsi --mode target --op bind --tid 1 --initiator-address ALL
      ;;
    original)
      kill -KILL "$copy"
      wait "$copy" || true
      tgtadm --lld iscsi --mode portal --op new --param portal=0.0.0.0:3260
      ;;
    libvirtd-stop) kill -KILL $libvirtd ;;
    libvirtd-start) libvirtd_start ;;
    freezer) # Libvirtd must not see the control groups: the guests of several hosts would get the same one.
      kill -KILL $libvirtd
      wait $libvirtd || true
      mount -t cgroup2 none /sys/fs/cgroup
      libvirtd_start unshare --mount sh -c 'umount /sys/fs/cgroup && exec "$0"'
      ;;
    link-stop) kill -KILL -- -$link ;;
    link-start) link_start ;;
  esac
  echo "done $command"
done
