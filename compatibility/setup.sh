# shellcheck shell=bash disable=SC2154 # record.sh sets the variables
# For record.sh: a cluster with a key server, an encrypted VM and a network profile.

# The tests need these certificates for longer than the lab's own last.
certify() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 36500 -subj "/CN=$1" \
    -keyout "$work/kmip/$1.key" -out "$work/kmip/$1.crt" "${@:2}" 2>/dev/null
}

# PyKMIP, on the loopback of the manager's machine.
use_key_server() {
  local manager signed=(-CA "$work/kmip/ca.crt" -CAkey "$work/kmip/ca.key" -addext basicConstraints=CA:FALSE)
  mkdir "$work/kmip"
  certify ca
  certify server "${signed[@]}" -addext extendedKeyUsage=serverAuth -addext subjectAltName=DNS:kms.example
  certify client "${signed[@]}" -addext extendedKeyUsage=clientAuth
  manager=$(processes '^[^ ]*java .*ManagerMain')
  # It forks, and its own process namespace ends all of it.
  nsenter -n -t "$manager" setpriv --pdeathsig KILL unshare --pid --kill-child \
    bash "$release/lab/src/main/resources/io/holdfast/lab/encryption/key-server.sh" "$work/kmip" 127.0.0.1 5696 &
  key_server=$!
  until_true grep -q ':1640 ' "/proc/$manager/net/tcp"
  echo made-up >"$work/password"
  holdfast encryption create-recovery-key --output "$work/recovery.key"
  holdfast encryption confirm-recovery-key --file "$work/recovery.key"
  holdfast encryption set-key-server 127.0.0.1 --server-name kms.example --username story --password-file "$work/password" \
    --ca "$work/kmip/ca.crt" --certificate "$work/kmip/client.crt" --key "$work/kmip/client.key"
  holdfast vm create payroll --cpu 1 --memory 64MiB --disk vault:2MiB --encrypted --start
  write_disk payroll '-P 68 0 4k'
  holdfast encryption rotate
}

# The ISO's installer describes the networks that the lab's hosts have. They have no systemd-networkd, so the profile must change none.
set_profile() {
  local n files
  for n in 1 2; do
    files=/proc/$(agent_of host$n)/root/etc/systemd/network
    mkdir -p "$files"
    env -C "$release/packaging/iso/installer" python3 -B - "$files" $n <<'PYTHON'
import sys, answers, network
folder, n = sys.argv[1:]
values = {'management': f'10.77.1.1{n}/24', 'gateway': '10.77.1.254', 'storage': f'10.77.2.1{n}/24',
          'management-adapters': 'm0', 'storage-adapters': 's0', 'guest-adapters': 'b0'}
for name, text in network.files(answers.Server('host', values=values), {name: name for name in ('m0', 's0', 'b0')}).items():
    open(f'{folder}/{name}', 'w').write(text)
PYTHON
  done
  holdfast host-network set storage --adapters s0,host2:s0 --addresses 10.77.2.11-10.77.2.99/24 --bond lacp
  (cd "$files" && pack setup/host-networks . 50-holdfast*)
}

record_setup() {
  local key_server
  start_cluster --hosts 2 --vms 2
  mkdir "$kept/setup" "$folder/vault"
  holdfast datastore add vault --path /run/lab/vault
  set_profile
  use_key_server
  read_all "$here/setup-questions.txt" >"$kept/setup/answers.tsv.gz"
  fault manager-kill
  kill -KILL "$key_server"
  sqlite3 "$work/kmip/keys.db" 'select uid, hex(value) from managed_objects order by uid' >"$work/kmip/keys.txt"
  pack setup/key-server "$work/kmip" ca.crt server.crt server.key keys.txt
  (cd "$folder/vault" && pack setup/volume . payroll-*)
  sqlite3 "$folder/manager/state/holdfast.db" 'pragma wal_checkpoint(truncate)' >/dev/null
  pack setup/manager "$folder/manager/state" holdfast.db pki root.key
}
