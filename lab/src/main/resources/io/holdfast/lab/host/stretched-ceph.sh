#!/bin/bash
# stretched-ceph.sh STEP ARGUMENT...: a small real Ceph on three machines of the lab, which share its folder.
# Sites a and b have two monitors each, and two OSDs that keep their data in memory and claim to be on two hosts.
# Its times are left to the product.
set -e
dir=/run/lab/stretched-ceph
fsid=11111111-2222-3333-4444-555555555555
export CEPH_CONF=$dir/ceph.conf
mkdir -p $dir/no-modules
cd $dir

user() { printf '[%s]\nkey = %s\ncaps mon = "%s"\ncaps osd = "%s"\ncaps mgr = "%s"\n' "$1" "$key" "$2" "$3" "$3"; }

prepare() { # KEY ADDRESS-A ADDRESS-B ADDRESS-OF-TIEBREAKER
  key=$1
  cat >ceph.conf <<X
[global]
fsid = $fsid
mon_host = [v2:$2:3300],[v2:$2:3301],[v2:$3:3300],[v2:$3:3301],[v2:$4:3300]
keyring = $dir/keyring
run_dir = $dir
crash_dir = $dir
mon_cluster_log_to_file = false
ms_async_op_threads = 1
ms_bind_msgr1 = false
osd_pool_default_pg_autoscale_mode = off
log_file = /run/lab/log/ceph-\$name.log
[mon]
mon_data = /mnt/\$name
mon_data_avail_warn = 1
mon_data_avail_crit = 0
[osd]
osd_data = /mnt/\$name
osd_objectstore = memstore
osd_op_num_shards = 1
osd_class_update_on_start = false
X
  {
    for name in mon. mgr.{a,b} client.admin osd.{0,1,2,3}; do user "$name" 'allow *' 'allow *'; done
    user client.holdfast "profile rbd, allow r, allow command 'osd blocklist'" 'profile rbd pool=vms'
  } >keyring
  monmaptool --create --fsid $fsid --enable-all-features --addv a1 "[v2:$2:3300]" --addv a2 "[v2:$2:3301]" \
    --addv b1 "[v2:$3:3300]" --addv b2 "[v2:$3:3301]" --addv tiebreaker "[v2:$4:3300]" $dir/monmap
  mkdir -p /run/ceph-test
  ln -s $CEPH_CONF /run/ceph-test/ceph.conf
}

monitors() { # NAME...
  mount -t tmpfs tmpfs /mnt
  for name; do
    ceph-mon --mkfs -i "$name" --monmap $dir/monmap
    ceph-mon -i "$name" </dev/null >"mon.$name.out" 2>&1
  done
}

disks() { # SITE ADDRESS ID...
  for id in "${@:3}"; do
    uuid=1000000$id-0000-0000-0000-000000000000
    mkdir "/mnt/osd.$id"
    timeout 120 ceph osd new "$uuid" "$id"
    ceph-osd -i "$id" --mkfs --osd-uuid "$uuid" --no-mon-config
    ceph-osd -i "$id" --public-addr "$2" --cluster-addr "$2" --crush-location "root=default host=store$id" \
      </dev/null >"osd.$id.out" 2>&1
  done
  ceph-mgr -i "$1" --public-addr "$2" --mgr-module-path $dir/no-modules --keyring $dir/keyring </dev/null >"mgr.$1.out" 2>&1
}

# Ends when the pool has taken a write, and every placement group has answered.
serves() { # ADDRESS of this site's monitors
  ask=(timeout 150 rados -m "[v2:$1:3300],[v2:$1:3301]" --mon-client-hunt-interval 1 --mon-client-hunt-interval-backoff 1 -p vms)
  "${ask[@]}" put probe $dir/monmap
  "${ask[@]}" ls >/dev/null
}

"$@"
