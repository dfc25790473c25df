#!/bin/bash
# built-ceph.sh STEP ARGUMENT...: a small real Ceph with the product's times, names and files, on the hosts h1 to h3.
# Each has a network namespace, a monitor, and an OSD in memory. "build" is process 1 of fresh namespaces.
set -e
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
dir=/run/ceph
export CEPH_CONF=$dir/ceph.conf
fsid=11111111-2222-3333-4444-555555555555
functions=${0%/*}/../../../../cli/src/main/resources/io/holdfast/cli/ceph/ceph-host.sh

ceph() { timeout 120 ceph "$@"; }
as_agent() { ceph --id holdfast-agent --keyfile $dir/h2/holdfast-agent.key "$@" || true; }
on() { ip netns exec "h$1" "$0" with_files "$@"; } # HOST COMMAND...
with_files() { mount --bind "$dir/h$1" /etc/ceph; exec "${@:2}"; }
product() { on "$1" sh -c ". '$functions'; $2"; } # HOST FUNCTION
apart() { for n in "$1" "$2"; do bridge link set dev "p$n" isolated "$3"; done; } # HOST HOST on|off

whole() {
  until ceph osd stat | grep -q ' 3 up' && ceph mon stat | grep -q 'quorum 0,1,2'; do
    [ $SECONDS -lt 120 ] || { ceph status; exit 1; }
    sleep 2
  done
}

build() {
  mount -t tmpfs tmpfs /run
  mkdir -p $dir/{h,osd.}{1,2,3}
  cd $dir
  ip link set lo up
  ip link add switch address 02:00:00:00:00:09 up type bridge
  ip addr add 10.99.3.9/24 dev switch
  cat >ceph.conf <<X
[global]
fsid = $fsid
mon_host = 10.99.3.1,10.99.3.2,10.99.3.3
keyring = $dir/keyring
crash_dir = $dir
log_file = $dir/\$name.log
mon_cluster_log_file = $dir/cluster.log
mon_data = $dir/\$name
mon_data_avail_crit = 0
ms_async_op_threads = 1
osd_data = $dir/\$name
osd_objectstore = memstore
osd_op_queue = wpq
osd_op_num_shards = 1
osd_pool_default_pg_autoscale_mode = off
X
  for name in mon. client.admin osd.{1,2,3}; do
    printf '[%s]\nkey = AQAAAAAAAAAAABAAgP8AdGVzdC1rZXktb25seQ==\ncaps mon = "allow *"\ncaps osd = "allow *"\n' "$name"
  done >keyring
  for n in 1 2 3; do monitors+=(--addv "h$n" "[v2:10.99.3.$n:3300,v1:10.99.3.$n:6789]"); done
  monmaptool --create --fsid $fsid --enable-all-features "${monitors[@]}" $dir/monmap
  for n in 1 2 3; do
    echo "fast h$n" >h$n/holdfast-member
    ip netns add h$n
    ip link add p$n up master switch type veth peer name e0 netns h$n
    printf 'addr add 10.99.3.%s/24 dev e0\nlink set e0 up\nlink set lo up\n' $n | ip -n h$n -batch -
    ceph-mon --mkfs -i h$n --monmap $dir/monmap
    on $n ceph-mon -f -i h$n >mon.$n.out 2>&1 &
  done
  # h3 stays as release 0.3.0 has built it.
  product 2 'equip_agent; tune'
  for n in 1 2 3; do
    uuid=1000000$n-0000-0000-0000-000000000000
    ceph osd new $uuid $n
    ceph-osd -i $n --mkfs --osd-uuid $uuid --no-mon-config
    on $n ceph-osd -f -i $n --public-addr 10.99.3.$n --cluster-addr 10.99.3.$n \
      --crush-location "root=default host=h$n" >osd.$n.out 2>&1 &
  done
  SECONDS=0
  whole
  ceph osd pool create holdfast 8
  echo '= ready'
  read -r _ || true
}

"$@"
