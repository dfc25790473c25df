# shellcheck shell=sh disable=SC2154
# Follows ceph-host.sh, and uses its names: repairs and upgrades of a Ceph that runs.

# ---- Disks

# Without a disk that is down, some data has no current copy. Then that disk may be the only one that has it.
data_at_risk() {
  states=$(ceph pg stat)
  if echo "$states" | grep -qE 'down|incomplete|stale|unknown|unfound'; then say risk "$states"; fi
}

# The new disk takes the number of the old one, so no other data moves. Ceph destroys no OSD that is up.
replace_disk() { # NUMBER DISK
  alone
  if [ "$(folder_of "$(uuid_on "$2")")" != "$lib/osd/ceph-$1" ]; then
    [ "$(disk_state "$2")" = empty ] || fail "$2 is no longer free, and was left alone"
    risk=$(data_at_risk)
    [ -z "$risk" ] || fail "some data has no current copy on the disks that are up; osd.$1 was left alone"
    ceph osd destroy "$1" --yes-i-really-mean-it
    stop osd "$1"
  fi
  add_disk "$2" "$1"
  ceph osd crush reweight "osd.$1" "$(blockdev --getsize64 "$2" | awk '{ printf "%.4f", $1 / 2 ^ 40 }')"
  ceph osd in "$1"
}

# Makes an OSD's folder anew, from the label on its disk and the key that the monitors have. Writes nothing to the disk.
adopt_disk() { # NUMBER DISK UUID
  alone
  [ "$(uuid_on "$2")" = "$3" ] || fail "$2 is no longer the disk of osd.$1, and was left alone"
  if [ -z "$(folder_of "$3")" ]; then
    draft=$lib/tmp/osd-$3
    rm -rf "$draft"
    mkdir "$draft"
    ceph-bluestore-tool prime-osd-dir --dev "$2" --path "$draft" --no-mon-config
    ceph auth get "osd.$1" -o "$draft/keyring"
    ln -sfn "/dev/ceph-osd-$3" "$draft/block"
    publish "$draft" "$lib/osd/ceph-$1"
  fi
  add_disk "$2"
}

# ---- Upgrades

# Debian's packages restart nothing, so a daemon runs a deleted program after an update.
outdated() { # KIND
  for folder in "$lib/$1"/ceph-*; do
    [ -d "$folder" ] || continue
    pid=$(systemctl show --value -p MainPID "ceph-$1@${folder##*/ceph-}.service")
    if readlink "/proc/$pid/exe" | grep -q ' (deleted)$'; then echo "${folder##*/ceph-}"; fi
  done
}

daemons() { for kind in mon mgr osd; do ask $kind outdated $kind; done; }
versions() { ask versions ceph versions -f json; }

can_restart() { # KIND NAME...
  kind=$1
  shift
  # ceph-mgr's figures must show the last restart. It gets them every five seconds.
  [ "$kind" != osd ] || sleep 10
  if [ "$kind" = mgr ] || ceph "$kind" ok-to-stop "$@"; then say safe yes; else ask left ceph pg stat; fi
}

osd_serves() { ceph daemon "osd.$1" status 2>/dev/null | grep -q '"state": "active"'; }
mgr_serves() { ceph mgr stat | grep -q '"available": true'; }

restart() { # KIND NAME...
  alone
  kind=$1
  shift
  keep_trying
  for name; do
    [ "$kind" != mgr ] || mend_mgr_modules
    systemctl restart "ceph-$kind@$name.service"
  done
  for name; do
    case $kind in
      mon) start mon "$name" in_quorum "$name" ;;
      mgr) start mgr "$name" mgr_serves ;;
      osd) start osd "$name" osd_serves "$name" ;;
    esac
  done
}

require_release() { ceph osd require-osd-release "$1"; } # NAME
