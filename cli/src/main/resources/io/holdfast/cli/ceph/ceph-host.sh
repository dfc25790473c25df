# shellcheck shell=sh
# What CephHost does on one host, as root. It appends one call. Every function can be repeated after an interruption.
# The steps are those of Ceph's "Manual Deployment"; docs/decisions/ceph.md says where they differ.
set -eu
umask 077
export LC_ALL=C PATH="$PATH:/usr/sbin:/sbin"
conf=/etc/ceph/ceph.conf
admin=/etc/ceph/ceph.client.admin.keyring
mark=/etc/ceph/holdfast-member
lib=/var/lib/ceph
agent_key=/etc/ceph/holdfast-agent.key
crash_key=/etc/ceph/ceph.client.crash.keyring
pool=holdfast
noout=holdfast-ceph-noout.service
label_bytes=4096
erase_bytes=4294967296

# Only these lines are answers; ssh and Ceph print others.
say() { printf '\n= %s %s\n' "$1" "$(printf %s "$2" | tr '\n' ' ')"; }
fail() { echo "$*" >&2; exit 1; }
ceph() { timeout 120 ceph --connect-timeout 60 "$@"; }
ask() { topic=$1; shift; answer=$("$@"); say "$topic" "$answer"; }
alone() { exec 9>/run/holdfast-ceph.lock; flock -w 600 9 || fail "another command is changing Ceph on this host"; }

put() { # FILE MODE, from standard input
  cat >"$1.new"; chmod "$2" "$1.new"; sync "$1.new"; mv "$1.new" "$1"; sync "${1%/*}"
}

publish() { # DRAFT FOLDER: a daemon's folder gets its name when it is whole
  chown -hR ceph:ceph "$1"; sync -f "$1"; mv -T "$1" "$2"; sync -f "$2"
}

# Debian's units give up after a few starts, and leave a daemon down that has ended with status 0. An OSD ends so when
# it can't bind its address, or was marked down six times. The installer of each release calls this too.
keep_trying() {
  pace='RestartSec=10
RestartSteps=4
RestartMaxDelaySec=120'
  # The systemd of Debian 12 knows no steps.
  [ "$(systemctl --version | awk 'NR == 1 { print int($2) }')" -ge 254 ] || pace=RestartSec=30
  wanted=$(printf '[Unit]\nStartLimitIntervalSec=0\n[Service]\nRestart=always\n%s' "$pace")
  changed=
  for daemon in mon mgr osd; do
    file=/etc/systemd/system/ceph-$daemon@.service.d/keep-trying.conf
    [ "$(cat $file 2>/dev/null)" != "$wanted" ] || continue
    install -dm 755 "${file%/*}"
    echo "$wanted" | put $file 644
    changed=yes
  done
  [ -z "$changed" ] || [ ! -d /run/systemd/system ] || systemctl daemon-reload
}

start() { # KIND NAME TEST...
  keep_trying
  unit=ceph-$1@$2.service
  systemctl enable --quiet ceph.target "ceph-$1.target" "$unit"
  sync -f /etc/systemd
  systemctl reset-failed "$unit" 2>/dev/null || true
  systemctl start "$unit"
  shift 2
  limit=$(($(date +%s) + 300))
  until "$@"; do
    [ "$(date +%s)" -lt $limit ] || fail "$unit has not joined Ceph in 5 minutes; check the firewall and /var/log/ceph"
    sleep 1
  done
}

# ceph-crash runs as the user ceph, who can't read the administrator's key.
make_crash_key() {
  if [ ! -e $crash_key ]; then
    # Ceph 18 also reports an unused module that it can't load. One that is used and fails raises MGR_MODULE_ERROR.
    ceph health mute RECENT_MGR_MODULE_CRASH --sticky
    key=$(ceph auth get client.crash 2>/dev/null || ceph auth get-or-create client.crash mon 'profile crash' mgr 'profile crash')
    echo "$key" | put $crash_key 600
  fi
  chown ceph:ceph $crash_key
}

report_crashes() {
  make_crash_key
  # Debian 12 gives "posted" to root.
  install -d -o ceph -g ceph $lib/crash $lib/crash/posted
  [ ! -d /run/systemd/system ] || systemctl start --no-block ceph-crash.service || true
}

# By default Ceph encrypts only what goes to its monitors. A daemon reads this at its start, and one that has not yet
# accepts both modes. A setting that a person has made stays as it is.
encrypt_traffic() {
  ceph config assimilate-conf -i /dev/stdin <<X
[global]
ms_cluster_mode = secure
ms_service_mode = secure
ms_client_mode = secure
X
}

# ---- Looking

# A BlueStore label begins with a line of 23 bytes and the OSD's UUID. So does the claim that add_disk writes.
uuid_on() { head -c 59 "$1" | tail -c 36 | tr -dc 0-9a-f- | grep -xE '.{36}' || echo none; }
folder_of() { grep -lsxF "$1" $lib/osd/ceph-*/fsid | sed 's,/fsid$,,'; }

# lsblk calls the LUN of a SAS array "sas", as it does a local disk. LVM keeps its first list of volumes near the start.
is_lun() { # DEVICE
  wwn=$(lsblk -dnro WWN "$1")
  lsblk -dnro TRAN "$1" | grep -qE 'iscsi|fc' ||
    { [ -n "$wwn" ] && [ "$(lsblk -dnro WWN | grep -cxF "$wwn")" -gt 1 ]; } ||
    { head -c 2048 "$1" | grep -aq LABELONE && head -c 1048576 "$1" | grep -aq 'system_id = "holdfast"'; }
}

disk_state() { # DISK
  [ -b "$1" ] || { echo missing; return; }
  device=$(readlink -f "$1")
  uuid=$(uuid_on "$device")
  size=$(blockdev --getsize64 "$device")
  edge=16777216
  if [ -n "$(folder_of "$uuid")" ]; then echo ours
  elif ! lsblk -dnro TYPE "$device" | grep -qxE 'disk|loop' || is_lun "$device"; then echo unfit
  elif [ "$size" -lt 5368709120 ] || [ "$(blockdev --getro "$device")" != 0 ]; then echo unfit
  # The kernel refuses O_EXCL while it uses the disk: mounts, swap, LVM, RAID, multipath. QEMU opens without it.
  elif ! perl -MFcntl -e 'sysopen(F, $ARGV[0], O_RDONLY | O_EXCL) or exit 1' "$device" ||
    [ -n "$(find /proc/[0-9]*/fd -lname "$device" 2>/dev/null)" ]; then echo busy
  elif [ -e "$lib/tmp/osd-$uuid.json" ]; then echo empty
  elif signatures=$(wipefs --no-act "$device") && [ -z "$signatures" ] && cmp -sn $edge "$device" /dev/zero &&
    cmp -sn $edge -i $((size - edge)):0 "$device" /dev/zero; then echo empty
  else echo data
  fi
}

survey() { # DISK...
  if command -v ceph-mon && command -v ceph-osd && command -v ceph-mgr; then
    say release "$(ceph-mon --version | sed 's/^ceph version \([0-9]*\).*/\1/')"
  fi
  if [ -e $mark ] && [ -e $conf ]; then
    [ ! -e $admin.next ] || take_admin_key
    say admin "$(ceph-authtool $admin --print-key | sha256sum)"
    ask member cat $mark
    ask fsid ceph-conf --lookup fsid
    ask network ceph-conf --lookup public_network
    ask monitors ceph-conf --lookup mon_host
  elif [ -e $conf ] || { [ -e $admin ] && [ ! -e $mark ]; } ||
    [ -n "$(find $lib/mon $lib/osd $lib/*-*-*-*-* -mindepth 1 -maxdepth 1 2>/dev/null)" ]; then
    say member foreign
  fi
  say adapters "$(cat /sys/class/net/*/address 2>/dev/null)"
  for disk; do
    ask "$disk" disk_state "$disk"
    [ ! -b "$disk" ] || ask "$disk#uuid" uuid_on "$disk"
    say "$disk#bytes" "$(blockdev --getsize64 "$disk" 2>/dev/null)"
    say "$disk#model" "$(lsblk -dno SIZE,MODEL,SERIAL "$disk" 2>/dev/null | tr -s ' ')"
  done
}

address_in() { # NETWORK. The virtual IP of a management pair is a secondary address, or has a prefix of 32.
  say address "$(ip -o -4 addr show to "$1" primary | awk '$4 !~ /\/32$/ { print $4; exit }')"
}

monitors() { ask monitors ceph mon dump -f json; }
usage() { ask usage ceph osd df tree -f json; }
osd_map() { ask map ceph osd dump -f json; }
admin_key() { ask key ceph-authtool $admin --print-key; }

# ---- Building

begin() { # MEMBER
  echo "$1" | put $mark 644
  if ufw status 2>/dev/null | grep -q 'Status: active'; then
    ufw allow 3300,6789,6800:7568/tcp comment ceph
  elif firewall-cmd --state >/dev/null 2>&1; then
    for lasting in --permanent -q; do
      firewall-cmd $lasting --add-port=3300/tcp --add-port=6789/tcp --add-port=6800-7568/tcp
    done
  fi
}

write_conf() { # HOST ADDRESS NETWORK FSID MONITORS
  put $conf 644 <<X
# Holdfast keeps mon_host up to date, and changes nothing else here. More settings: ceph config dump
[global]
fsid = $4
mon_host = $5
public_network = $3
[mon]
public_addr = $2
mgr_initial_modules = iostat
[mgr]
public_addr = $2
[osd]
public_addr = $2
cluster_addr = $2
crush_location = root=default host=$1
X
}

set_monitors() { alone; text=$(sed "s/^mon_host = .*/mon_host = $1/" $conf); printf '%s\n' "$text" | put $conf 644; }
in_quorum() { ceph daemon "mon.$1" mon_status 2>/dev/null | grep -qE '"state": "(leader|peon)"'; }

found() { # DATASTORE HOST ADDRESS NETWORK: makes the first monitor, unless this host belongs to a cluster
  alone
  draft=$lib/tmp/first-monitor
  if [ ! -e $conf ]; then
    begin "$1 $2"
    fsid=$(cat /proc/sys/kernel/random/uuid)
    rm -rf $draft $draft.*
    ceph-authtool -C $admin -g -n client.admin --cap mon 'allow *' --cap osd 'allow *' --cap mgr 'allow *'
    ceph-authtool -C $draft.keys -g -n mon. --cap mon 'allow *' --import-keyring $admin
    monmaptool --create --fsid "$fsid" --enable-all-features --addv "$2" "[v2:$3:3300,v1:$3:6789]" $draft.map
    ceph-mon -c /dev/null --mkfs -i "$2" --mon-data $draft --monmap $draft.map --keyring $draft.keys --log-file=/dev/null
    rm $draft.*
    sync -f $draft $admin
    write_conf "$2" "$3" "$4" "$fsid" "$3"
  fi
  [ ! -d $draft ] || publish $draft "$lib/mon/ceph-$2"
  [ ! -d "$lib/mon/ceph-$2" ] || start mon "$2" true
}

enrol() { # DATASTORE HOST ADDRESS NETWORK FSID MONITORS KEY
  alone
  [ -e $conf ] || { begin "$1 $2"; rm -rf $lib/tmp/first-monitor; }
  # A host that comes back may have missed a change of the keys.
  [ "$(ceph-authtool $admin --print-key 2>/dev/null)" = "$7" ] || rm -f $crash_key $agent_key
  printf '[client.admin]\nkey = %s\n' "$7" | put $admin 600
  [ -e $conf ] || write_conf "$2" "$3" "$4" "$5" "$6"
}

run_monitor() { # NAME
  alone
  draft=$lib/tmp/daemon
  rm -rf $draft $draft.*
  if [ ! -d "$lib/mon/ceph-$1" ]; then
    ceph auth get mon. -o $draft.keys
    ceph mon getmap -o $draft.map
    ceph-mon --mkfs -i "$1" --mon-data $draft --monmap $draft.map --keyring $draft.keys --log-file=/dev/null
    rm $draft.*
    publish $draft "$lib/mon/ceph-$1"
  fi
  start mon "$1" in_quorum "$1"
  report_crashes
}

add_monitor() { # HOST; with a ceph-mgr, which counts usage and replicas
  run_monitor "$1"
  if [ ! -d "$lib/mgr/ceph-$1" ]; then
    mkdir $draft
    ceph auth get-or-create "mgr.$1" mon 'allow profile mgr' osd 'allow *' mds 'allow *' -o $draft/keyring
    publish $draft "$lib/mgr/ceph-$1"
  fi
  mend_mgr_modules
  start mgr "$1" true
}

# Lets the agent beside a monitor mark OSDs down. The pool's key must not do that, because each QEMU has it.
equip_agent() {
  rights="allow r, allow command 'osd down'"
  for verb in set-group unset-group; do rights="$rights, allow command 'osd $verb' with flags=noup"; done
  key=$(ceph auth get-or-create-key client.holdfast-agent mon "$rights")
  echo "$key" | put $agent_key 600
  # The pool then waits for the read leases of those OSDs, which last this share of the grace.
  grace=$(ceph config get osd osd_heartbeat_grace)
  [ "$grace" -lt 10 ] || ceph config assimilate-conf -i /dev/stdin <<X
[global]
osd_pool_default_read_lease_ratio = 0.4
X
}

# The grace outlasts a bond's change of 3 s with TCP's retries. An OSD gives up after six false deaths in ten minutes.
tune() { # A setting that a person has made stays as it is.
  ceph config assimilate-conf -i /dev/stdin <<X
[global]
auth_allow_insecure_global_id_reclaim = false
osd_heartbeat_interval = 1
osd_heartbeat_grace = 10
osd_op_thread_timeout = 10
osd_mon_report_interval = 1
mon_osd_adjust_heartbeat_grace = false
mon_osd_adjust_down_out_interval = false
mon_lease = 2
mon_lease_renew_interval_factor = 0.5
mon_election_timeout = 2
mon_tick_interval = 1
mon_client_hunt_interval = 1
mon_client_ping_interval = 1
mon_client_ping_timeout = 3
objecter_tick_interval = 1
objecter_timeout = 2
paxos_propose_interval = 0.1
X
  encrypt_traffic
}

install_disk_finder() {
  put /etc/ceph/find-osd-disk 755 <<'X'
#!/bin/sh
# find-osd-disk ID: finds an OSD's disk by its label, because a disk's name can change at each boot.
# The OSD gets a device node of its own, because udev would give the usual node back to root.
set -eu
folder=/var/lib/ceph/osd/ceph-$1
uuid=$(cat "$folder/fsid")
node=/dev/ceph-osd-$uuid
[ "$(readlink "$folder/block")" = "$node" ] || exit 0
for _ in $(seq 60); do
  set -- $(lsblk -dnrpo NAME,MAJ:MIN | while read -r disk numbers; do
    if timeout 5 head -c 60 "$disk" 2>/dev/null | grep -qaxF "$uuid"; then echo "$numbers"; fi
  done)
  [ $# = 0 ] || break
  sleep 1
done
[ $# = 1 ] || { echo "$# disks bear the label $uuid; exactly one must" >&2; exit 1; }
rm -f "$node"
mknod -m 600 "$node" b "${1%:*}" "${1#*:}"
chown ceph:ceph "$node"
X
  install -dm 755 /etc/systemd/system/ceph-osd@.service.d
  printf '[Service]\nExecStartPre=+/etc/ceph/find-osd-disk %%i\n' |
    put /etc/systemd/system/ceph-osd@.service.d/find-disk.conf 644
  systemctl daemon-reload
}

# A host that is shut down in order is expected back, so Ceph shall not move its data. One that dies sets no flag.
install_noout() { # HOST
  put /etc/ceph/holdfast-noout 755 <<'X'
#!/bin/sh
# holdfast-noout on|off HOST: keeps Ceph from giving this host's OSDs up while the host is shut down.
ceph() { timeout 15 ceph "$@"; }
if [ "$1" = on ]; then ceph osd set-group noout "$2"; exit; fi
# Without the flag, an OSD that has been down for ten minutes is given up at once. So the OSDs get time to start.
for _ in $(seq 120); do
  if down=$(ceph osd tree down) && ! echo "$down" | awk -v host="$2" '$3 == "host" && $4 == host { f = 1 } END { exit !f }'; then
    break
  fi
  sleep 5
done
until ceph osd unset-group noout "$2"; do sleep 5; done
X
  put /etc/systemd/system/$noout 644 <<X
[Unit]
Description=Keeps Ceph from moving this host's data while the host is shut down
After=network-online.target ceph-mon.target ceph-osd.target
[Service]
RemainAfterExit=yes
ExecStart=/etc/ceph/holdfast-noout off $1
ExecStop=-/etc/ceph/holdfast-noout on $1
[Install]
WantedBy=multi-user.target
X
  systemctl daemon-reload
  systemctl enable --quiet --now $noout
}

osd_is_up() { ceph osd dump | grep -q "^osd\.$1 up"; }

format_disk() { # DISK [NUMBER OF A DESTROYED OSD]
  uuid=$(uuid_on "$1")
  if [ ! -e "$lib/tmp/osd-$uuid.json" ]; then
    uuid=$(cat /proc/sys/kernel/random/uuid)
    key=$(ceph-authtool --gen-print-key)
    printf '{"cephx_secret": "%s"}\n' "$key" | put "$lib/tmp/osd-$uuid.json" 600
  fi
  draft=$lib/tmp/osd-$uuid
  # By this claim a second try tells its own half-made OSD from somebody's data.
  printf 'holdfast new ceph disk\n%s\n' "$uuid" | dd of="$1" bs=1M iflag=fullblock conv=sync,fsync,nocreat status=none
  id=$(ceph osd new "$uuid" ${2:+"$2"} -i "$draft.json")
  rm -rf "$draft"
  mkdir "$draft"
  printf '[osd.%s]\nkey = %s\n' "$id" "$(cut -d'"' -f4 "$draft.json")" >"$draft/keyring"
  ln -s "$1" "$draft/block"
  ceph-osd --mkfs -i "$id" --osd-uuid "$uuid" --osd-data "$draft" --osd-objectstore bluestore --no-mon-config \
    --log-file=/dev/null
  ln -sfn "/dev/ceph-osd-$uuid" "$draft/block"
  publish "$draft" "$lib/osd/ceph-$id"
}

add_disk() { # DISK [NUMBER]. It looks again, because a person may have thought about the preview for long.
  alone
  state=$(disk_state "$1")
  case $state in
    empty) format_disk "$@" ;;
    ours) ;;
    *) fail "$1 is no longer free ($state), and was left alone" ;;
  esac
  uuid=$(uuid_on "$1")
  rm -f "$lib/tmp/osd-$uuid.json"
  folder=$(folder_of "$uuid")
  install_disk_finder
  start osd "${folder##*-}" osd_is_up "${folder##*-}"
  install_noout "$(cut -d' ' -f2 $mark)"
  report_crashes
  spread_pool
}

# Ceph adds placement groups only as data arrives, unless a pool is "bulk". The first 32 serve up to eight disks.
spread_pool() {
  if [ "$(ceph osd ls | wc -l)" -gt 8 ] && ceph osd pool ls | grep -qx $pool; then ceph osd pool set $pool bulk true; fi
}

make_pool() {
  # It gets the defaults: Ceph's three replicas on different hosts, or those of keep_replicas. The manager checks that.
  # Ceph 18 would begin with one placement group, and split it under the first guests.
  ceph osd pool create $pool 32
  timeout 300 rbd pool init $pool
  # A listing asks every placement group, so it ends when all of them serve.
  timeout 300 rados -p $pool ls >/dev/null
  spread_pool
  pool_user holdfast
}

pool_user() { # NAME
  ask key ceph auth get-or-create-key "client.$1" osd "profile rbd pool=$pool" \
    mon "profile rbd, allow r, allow command 'osd blocklist'"
}

# No command makes a rule with two choices.
add_rule() { # NAME FIRST SECOND
  map=$(mktemp -d)
  version=$(ceph osd getcrushmap -o "$map/old" 2>&1 | grep -xE '[0-9]+')
  crushtool -d "$map/old" -o "$map/text"
  if ! grep -q "^rule $1 " "$map/text"; then
    id=$(awk '$1 == "id" && $2 >= free { free = $2 + 1 } END { print free }' free=0 "$map/text")
    # Ceph 16 demands these limits, and later releases have dropped them.
    limits=$(grep -m2 -E '^[[:space:]](min|max)_size ' "$map/text" || true)
    cat >>"$map/text" <<X
rule $1 {
id $id
type replicated
$limits
step take default
step $2
step $3
step emit
}
X
    crushtool -c "$map/text" -o "$map/new"
    ceph osd setcrushmap -i "$map/new" "$version"
  fi
  rm -r "$map"
}

# ---- One or two hosts

# For every pool, also Ceph's own and later ones. A new size resets min_size to its default, so that goes first.
keep_replicas() { # SIZE RULE
  id=$(ceph osd crush rule dump "$2" | sed -n 's/.*"rule_id": \([0-9]*\).*/\1/p')
  ceph config set global osd_pool_default_min_size 2
  ceph config set global osd_pool_default_size "$1"
  ceph config set global osd_pool_default_crush_rule "$id"
  pools=$(ceph osd pool ls)
  # The rule of our pool changes last, because it tells a second try that all is done.
  for each in $(echo "$pools" | sort); do
    ceph osd pool set "$each" size "$1"
    ceph osd pool set "$each" min_size 2
    ceph osd pool set "$each" crush_rule "$2"
  done
}

keep_two_per_host() { # SIZE
  add_rule two_per_host 'choose firstn 0 type host' 'choose firstn 2 type osd'
  keep_replicas "$1" two_per_host
}

witness_address() { say witness "$(ceph config-key get holdfast/witness 2>/dev/null)"; }

# By default two hosts must accuse an OSD. And the witness, which reaches both hosts, would lead them in turns.
use_witness() { # ADDRESS
  ceph config-key set holdfast/witness "$1"
  ceph config set mon mon_osd_reporter_subtree_level osd
  ceph mon set election_strategy connectivity
  ceph mon add disallowed_leader witness
}

drop_witness() {
  ceph mon ok-to-rm witness
  if ceph mon dump | grep -q '^disallowed_leaders'; then ceph mon rm disallowed_leader witness; fi
  ceph mon set election_strategy classic
  ceph config rm mon mon_osd_reporter_subtree_level
  ceph mon rm witness
  ceph config-key rm holdfast/witness
}

# ---- Two sites

locate_monitor() { ceph mon set_location "$1" "datacenter=$2"; } # NAME SITE

# In stretch mode, a monitor joins only if the others know its site.
expect_monitor() { ceph mon add "$1" "$2" "datacenter=$3"; } # NAME ADDRESS SITE

# Before its first OSD starts: in stretch mode, a monitor talks only to the OSDs of its own site.
locate_host() { # HOST SITE
  ceph osd crush add-bucket "$2" datacenter root=default
  ceph osd crush add-bucket "$1" host root=default "datacenter=$2"
  ceph osd crush move "$1" root=default "datacenter=$2"
}

# A rule that takes each site by its name would make Ceph report twice the free room.
add_stretch_rule() { add_rule two_sites 'choose firstn 0 type datacenter' 'chooseleaf firstn 2 type host'; }

stretched() { ceph osd dump | grep -q '^stretch_mode_enabled true'; }

stretch() { # TIEBREAKER. It gives the pools that exist four replicas, and later pools copy their rule.
  ! stretched || return 0
  add_stretch_rule
  ceph mon set election_strategy connectivity
  # The monitors elect anew, so the client may repeat this, and be told that it is done already.
  ceph mon enable_stretch_mode "$1" two_sites datacenter || stretched
}

# ---- Removing

drain() { for id; do ceph osd crush reweight "osd.$id" 0 || [ $? = 2 ]; done; ceph osd out "$@"; }
drained() { if ceph osd safe-to-destroy "$@"; then say safe yes; else ask left ceph pg stat; fi; }
purge_osd() { ceph osd down "$1"; ceph osd purge "$1" --yes-i-really-mean-it; ceph config-key rm "holdfast/held/$1"; }

stop() { # KIND NAME
  systemctl disable --quiet --now "ceph-$1@$2.service"
  rm -rf "${lib:?}/$1/ceph-$2"
}

# Stops an OSD whose data is elsewhere. A note keeps its disk's UUID, and how far erase_disk has got.
retire_osd() { # NUMBER
  [ ! -e "$lib/osd/ceph-$1/fsid" ] || echo "$(cat "$lib/osd/ceph-$1/fsid") $label_bytes" | put "$lib/tmp/erase-$1" 600
  stop osd "$1"
}

# A hole in a device reads as zeros, and an SSD makes one at once. Any other disk is overwritten.
zero() { fallocate -p -o "$2" -l "$3" "$1" 2>/dev/null || blkdiscard -z -o "$2" -l "$3" "$1" 2>&1; } # DISK FROM BYTES

# Erases the next part of a retired OSD's disk. Each call finds the disk by its label, so the label goes last.
erase_disk() { # NUMBER
  note=$lib/tmp/erase-$1
  [ -e "$note" ] || return 0
  read -r uuid from <"$note"
  disk=$(lsblk -dnrpo NAME | while read -r each; do
    if timeout 5 head -c 60 "$each" 2>/dev/null | grep -qaxF "$uuid"; then echo "$each"; fi
  done)
  if [ -b "$disk" ] && size=$(blockdev --getsize64 "$disk"); then
    bytes=$((size - from < erase_bytes ? size - from : erase_bytes))
    if [ $bytes = 0 ]; then
      zero "$disk" 0 $label_bytes || say kept "$disk"
    elif zero "$disk" "$from" $bytes; then
      echo "$uuid $((from + bytes))" | put "$note" 600
      say erased $(((from + bytes) * 100 / size))
      return
    else
      say kept "$disk"
    fi
  else
    say kept "osd.$1"
  fi
  rm "$note"
}

forget_host() { # HOST
  ceph mon ok-to-rm "$1"
  ceph mon rm "$1"
  ceph auth rm "mgr.$1"
  ceph osd crush rm "$1"
}

leave() { # HOST
  alone
  # The script goes first: the unit's stop would set the flag.
  rm -f /etc/ceph/holdfast-noout
  [ ! -e /etc/systemd/system/$noout ] || systemctl disable --quiet --now $noout
  rm -f /etc/systemd/system/$noout
  stop mgr "$1"
  stop mon "$1"
  rm -f $admin $admin.next $agent_key $crash_key /etc/ceph/holdfast-withdrawn $conf $mark
}
