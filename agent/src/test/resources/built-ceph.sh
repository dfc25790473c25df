#!/bin/bash
# built-ceph.sh STEP ARGUMENT...: a small real Ceph with the product's times, names and files, on the hosts h1 to h3.
# Each has a network namespace, a monitor, and an OSD in memory. "build" is process 1 of fresh namespaces.
# After "build two", h1 and h2 have two OSDs each, and the third machine is their witness.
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

# The switch drops the large frames of this host, or takes them again.
frames() { ip -n "h$1" link set e0 gso_max_segs 1; ip link set "p$1" mtu "$2"; } # HOST BYTES

daemon() { # HOST KIND NAME OPTION...
  on "$1" "ceph-$2" -f -i "${@:3}" >"$dir/$2.$3.out" 2>&1 </dev/null &
}
start_monitor() { daemon "$1" mon "$(cut -d' ' -f2 "$dir/h$1/holdfast-member")"; } # HOST
start_osds() { # HOST
  for id in $(<"$dir/h$1/osds"); do
    daemon "$1" osd "$id" --public-addr "10.99.3.$1" --cluster-addr "10.99.3.$1" --crush-location "root=default host=h$1"
  done
}

# An OSD in memory saves its data when it is asked to end.
restart() { # HOST
  for pid in $(ip netns pids "h$1"); do
    if grep -qs '^ceph-' "/proc/$pid/comm"; then kill "$pid"; ending+=("$pid"); fi
  done
  for pid in "${ending[@]}"; do while [ -e "/proc/$pid/exe" ]; do sleep 0.2; done; done
  start_monitor "$1"
  start_osds "$1"
}

crash_key() { # HOST
  product "$1" 'make_crash_key; make_crash_key'
  local key=$dir/h$1/ceph.client.crash.keyring
  stat -c '%U %a' "$key"
  ceph auth get client.crash | grep caps
  ceph -n client.crash -k "$key" mon dump
  ceph -n client.crash -k "$key" osd down 1 || true
}

# Counts the frames on the switch that show what a client writes, which has no settings but the monitors' addresses.
overheard() {
  yes plain-guest-data | head -c 100000 >$dir/marked
  python3 - rados -c /dev/null -m 10.99.3.1:3300 -k $dir/keyring -p holdfast put marked $dir/marked <<'X'
import select, socket, subprocess, sys
wire = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3))
client = subprocess.Popen(sys.argv[1:])
marked = 0
while client.poll() is None:
    marked += bool(select.select([wire], [], [], 0.1)[0]) and b"plain-guest-data" in wire.recv(70000)
print("marked frames:", marked)
sys.exit(client.returncode)
X
}

kept_out() { # Prints the host, as soon as there is one.
  until ceph osd dump -f json | grep -oP '"crush_node_flags":\{"h\K.(?=":\["noup)'; do
    [ $SECONDS -lt 90 ] || { ceph osd dump; exit 1; }
    sleep 2
  done
}

whole() {
  until ceph osd stat | grep -qE '^([34]) osds: \1 up' && ceph mon stat | grep -q 'quorum 0,1,2'; do
    [ $SECONDS -lt 120 ] || { ceph status; exit 1; }
    sleep 2
  done
}

build() { # [two]
  local names=(- h1 h2 h3) osds=(- 1 2 3)
  [ -z "$1" ] || { names[3]=witness; osds=(- '1 3' '2 4' ''); }
  mount -t tmpfs tmpfs /run
  mkdir -p $dir/h{1,2,3} $dir/osd.{1,2,3,4}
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
osd_fast_shutdown = false
${1:+osd_max_markdown_period = 30}
${1:+mon_osd_down_out_interval = 30}
osd_op_queue = wpq
osd_op_num_shards = 1
osd_pool_default_pg_autoscale_mode = off
X
  for name in mon. client.admin osd.{1,2,3,4}; do
    printf '[%s]\nkey = AQAAAAAAAAAAABAAgP8AdGVzdC1rZXktb25seQ==\ncaps mon = "allow *"\ncaps osd = "allow *"\n' "$name"
  done >keyring
  for n in 1 2 3; do monitors+=(--addv "${names[n]}" "[v2:10.99.3.$n:3300,v1:10.99.3.$n:6789]"); done
  monmaptool --create --fsid $fsid --enable-all-features "${monitors[@]}" $dir/monmap
  for n in 1 2 3; do
    echo "fast ${names[n]}" >h$n/holdfast-member
    echo "${osds[n]}" >h$n/osds
    ip netns add h$n
    ip link add p$n up master switch type veth peer name e0 netns h$n
    printf 'addr add 10.99.3.%s/24 dev e0\nlink set e0 up\nlink set lo up\n' $n | ip -n h$n -batch -
    ceph-mon --mkfs -i "${names[n]}" --monmap $dir/monmap
    start_monitor $n
  done
  # h3 stays as release 0.3.0 has built it.
  product 2 'equip_agent; tune'
  [ -z "$1" ] || product 1 'equip_agent; use_witness 10.99.3.3'
  for n in 1 2 3; do
    for id in ${osds[n]}; do
      uuid=1000000$id-0000-0000-0000-000000000000
      ceph osd new "$uuid" "$id"
      ceph-osd -i "$id" --mkfs --osd-uuid "$uuid" --no-mon-config
    done
    start_osds $n
  done
  SECONDS=0
  whole
  ceph osd pool create holdfast 8
  [ -z "$1" ] || product 1 'keep_two_per_host 4'
  echo '= ready'
  read -r _ || true
}

"$@"
