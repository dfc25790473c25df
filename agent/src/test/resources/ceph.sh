#!/bin/bash
# ceph.sh ADDRESS: starts a small real Ceph in the caller's namespaces, with all its files in /run/ceph-test.
# It has one monitor, and three OSDs that keep their data in memory and claim to be on three hosts.
# Pools: vms (three replicas) and pair (two). Users, both with the key below: holdfast, and weak, which may not fence.
set -e
address=$1
dir=/run/ceph-test
key=AQAAAAAAAAAAABAAgP8AdGVzdC1rZXktb25seQ==
fsid=11111111-2222-3333-4444-555555555555
mkdir -p $dir/mon.a $dir/no-modules $dir/osd.{0,1,2}
cd $dir
export CEPH_CONF=$dir/ceph.conf
cat >ceph.conf <<X
[global]
fsid = $fsid
mon_host = [v2:$address:3300]
keyring = $dir/keyring
run_dir = $dir
crash_dir = $dir
pid_file = $dir/\$name.pid
log_file = $dir/\$name.log
mon_cluster_log_file = $dir/cluster.log
ms_async_op_threads = 1
ms_bind_msgr1 = false
auth_allow_insecure_global_id_reclaim = false
osd_pool_default_pg_autoscale_mode = off
paxos_propose_interval = 0.05
# These outrank the short times that the monitor tells its clients: a busy test machine must not lose an OSD.
osd_heartbeat_grace = 60
osd_op_thread_timeout = 60
mon_lease = 5
mon_election_timeout = 5
osd_mon_report_interval = 1
mon_client_ping_timeout = 30
[mon]
mon_data = $dir/\$name
mon_tick_interval = 1
mon_data_avail_warn = 1
mon_data_avail_crit = 0
[osd]
public_addr = $address
osd_data = $dir/\$name
osd_objectstore = memstore
# Debian 13's default is relative, and right only for a daemon that starts in /.
osd_class_dir = $(echo /usr/lib/*/rados-classes)
osd_op_queue = wpq
osd_client_watch_timeout = 300
osd_op_num_shards = 1
osd_crush_update_on_start = false
osd_class_update_on_start = false
X
user() { printf '[%s]\nkey = %s\ncaps mon = "%s"\ncaps osd = "%s"\n' "$1" $key "$2" "$3"; }
{
  for name in mon. mgr.a client.admin osd.{0,1,2}; do user "$name" 'allow *' 'allow *'; done
  user client.holdfast "profile rbd, allow r, allow command 'osd blocklist'" 'profile rbd pool=vms'
  user client.weak 'profile rbd, allow r' 'profile rbd pool=vms'
} >keyring
monmaptool --create --fsid $fsid --enable-all-features --addv a "[v2:$address:3300]" $dir/monmap
ceph-mon --mkfs -i a --monmap $dir/monmap
ceph-mon -i a </dev/null >mon.out 2>&1
{
  for n in 0 1 2; do
    echo "osd new 1000000$n-0000-0000-0000-000000000000 $n"
    echo "osd crush add osd.$n 1 root=default host=store$n"
  done
  echo 'osd pool create vms 12 12 replicated --size 3'
  echo 'osd pool create pair 1 1 replicated --size 2'
  echo 'config set global osd_heartbeat_grace 0'
  echo 'config set osd osd_op_thread_timeout 1'
  echo 'config set global mon_lease 0.25'
  echo 'config set mon mon_election_timeout 0.25'
  echo 'config set mon paxos_propose_interval 0'
  echo 'config set osd osd_mon_report_interval 0'
  echo 'config set osd mon_client_ping_timeout 3'
} | timeout 120 ceph
for n in 0 1 2; do
  ceph-osd -i $n --mkfs --osd-uuid 1000000$n-0000-0000-0000-000000000000 --no-mon-config &&
    ceph-osd -i $n --no-mon-config </dev/null >osd.$n.out 2>&1 &
  starts+=($!)
done
for start in "${starts[@]}"; do wait "$start"; done
# A listing asks every placement group, so it ends when all of them serve.
timeout 120 rados -p vms ls
