# shellcheck shell=sh disable=SC2154
# Follows ceph-care.sh: new keys for a Ceph that runs. No key stands on a command line, for printf is built in.

# While this entry exists, a change of keys is unfinished. It holds "all", or the pool's next user.
due=holdfast/keys-due

keys_due() { ask due ceph config-key dump $due -f json; }
want_keys() { ceph config-key set $due "$1"; } # VALUE
keys_changed() { ceph config-key rm $due; }

users() { all=$(ceph auth ls); say users "$(echo "$all" | grep -E '^[a-z]+\.')"; }
new_key() { ask key ceph-authtool --gen-print-key; }
keyring() { printf '[%s]\nkey = %s\n' "$1" "$2"; } # USER KEY

# Ceph 16 has no command that changes a key. An import does, in one step.
set_key() { # USER [KEY]
  key=${2:-$(ceph-authtool --gen-print-key)}
  entry=$(ceph auth get "$1")
  { keyring "$1" "$key"; echo "$entry" | grep '^[[:space:]]*caps '; } | ceph auth import -i -
}

# ---- The administrator. Every machine has the next key before Ceph demands it.

stage_admin_key() { keyring client.admin "$1" | put "$admin.next" 600; } # KEY

# The survey calls this too, so an interruption locks nobody out.
take_admin_key() { if ceph -k "$admin.next" fsid >/dev/null 2>&1; then put "$admin" 600 <"$admin.next"; rm "$admin.next"; fi; }

switch_admin_key() {
  # The answer may be lost although the key has changed.
  set_key client.admin "$(ceph-authtool "$admin.next" --print-key)" || true
  finish_admin_key
}

finish_admin_key() {
  for _ in 1 2 3; do [ ! -e "$admin.next" ] || take_admin_key; done
  [ ! -e "$admin.next" ] || fail "Ceph does not accept the administrator's new key"
}

# ---- The monitors. Each reads its key at its start, and talks only to those with the same one.

stage_monitor_key() { # NAME KEY
  { keyring mon. "$2"; echo 'caps mon = "allow *"'; } | put_own "$lib/mon/ceph-$1/keyring"
}

monitor_runs() { ceph daemon "mon.$1" mon_status >/dev/null 2>&1; }
restart_monitor() { systemctl restart "ceph-mon@$1.service"; start mon "$1" monitor_runs "$1"; } # NAME
await_quorum() { start mon "$1" in_quorum "$1"; } # NAME

# ---- The other daemons

put_own() { put "$1" 600; chown ceph:ceph "$1"; } # FILE

# A folder may be left of a daemon that Ceph has forgotten, and whose number another host has now.
own_daemons() {
  name=$(cut -d' ' -f2 "$mark")
  map=$(ceph osd dump)
  all=$(ceph auth ls)
  if [ -d "$lib/mgr/ceph-$name" ] && echo "$all" | grep -qxF "mgr.$name"; then say mgr "$name"; fi
  say osd "$(for folder in "$lib"/osd/ceph-*; do
    if [ -s "$folder/fsid" ] && echo "$map" | grep -q "^osd\.${folder##*-} .* $(cat "$folder/fsid")$"; then
      echo "${folder##*-}"
    fi
  done)"
}

# A daemon whose key has changed serves until its tickets expire, and reads its file only when it starts.
fetch_keys() { # KIND NAME...
  kind=$1 stale=
  shift
  for name; do
    key=$(ceph auth get-key "$kind.$name")
    if [ "$key" != "$(ceph-authtool "$lib/$kind/ceph-$name/keyring" -n "$kind.$name" --print-key)" ]; then
      keyring "$kind.$name" "$key" | put_own "$lib/$kind/ceph-$name/keyring"
      stale="$stale $name"
    fi
  done
  # shellcheck disable=SC2086
  [ -z "$stale" ] || restart "$kind" $stale
}

change_keys() { # KIND NAME...
  kind=$1
  shift
  for name; do set_key "$kind.$name"; done
  fetch_keys "$kind" "$@"
}

# Their users read these files at each use.
fetch_shared_keys() {
  if [ -e "$agent_key" ]; then
    key=$(ceph auth get-key client.holdfast-agent)
    echo "$key" | put "$agent_key" 600
  fi
  rm -f "$crash_key"
  make_crash_key
}

# ---- The pool's users

sessions() { for name; do ask "$name" ceph tell "mon.$name" sessions -f json; done; } # MONITOR...
watchers() { for image; do ask "$image" timeout 120 rbd status --format json "$pool/$image"; done; } # IMAGE...
remove_user() { ceph auth rm "$1"; } # USER
