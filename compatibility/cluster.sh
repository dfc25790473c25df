# shellcheck shell=bash disable=SC2154 # record.sh sets the variables
# For record.sh: one cluster lives through a failover and story.txt.

tell() {
  local line
  while IFS= read -r line; do
    case $line in '' | '#'*) continue ;; esac
    echo "holdfast $line"
    eval "holdfast $line" >/dev/null
  done <"$here/story.txt"
}

# A GPU and a virtual function, in the sysfs that the lab's agents read. No guest can start with them.
invent_devices() {
  local all=$folder/devices/bus/pci/devices address class product group=0
  while read -r address class product; do
    group=$((group + 1))
    mkdir -p "$all/$address" "$folder/devices/groups/$group/devices/$address"
    ln -s "../../../../groups/$group" "$all/$address/iommu_group"
    echo "$class" >"$all/$address/class"
    echo 0x8086 >"$all/$address/vendor"
    echo "$product" >"$all/$address/device"
  done <<<$'0000:3b:00.0 0x030200 0x56c1\n0000:01:10.0 0x020000 0x10ca'
  mkdir -p "$all/0000:01:00.0/net/card0"
  echo 0x1003 >"$all/0000:01:00.0/net/card0/flags"
  ln -s ../0000:01:00.0 "$all/0000:01:10.0/physfn"
}

# A guest that only waits for its power button, and then switches itself off.
boot_sector() {
  printf '\xba\x02\x06\xb8\x00\x01\xef'                 # out 0x602, 0x100
  printf '\xba\x00\x06\xfb\xf4\xed\xf6\xc4\x01\x74\xf8' # hlt until (in 0x600) & 0x100
  printf '\xba\x04\x06\xb8\x00\x20\xef\xeb\xfe'         # out 0x604, 0x2000
  head -c 483 /dev/zero
  printf '\x55\xaa'
}

fail_over() {
  local victim
  victim=$(host_of vm1)
  fault power-cut "$victim"
  until_true holds /vms/vm1 ".state == \"running\" and .host.name != \"$victim\""
  fault power-on "$victim"
  until_true holds /status '.hosts.connected == 3 and .activeFailovers == 0'
}

# A backup of an encrypted VM; then a full and an incremental one of a plain VM.
back_up_vms() {
  local write
  boot_sector >"$folder/boot-sector"
  write_disk files '-s /run/lab/boot-sector 0 512'
  holdfast vm reset files
  write_disk payroll '-P 68 0 4k'
  holdfast vm-backup create payroll
  for write in '17 64k 128k' '34 1M 64k'; do
    write_disk files "-P $write"
    holdfast vm-backup create files
  done
  qemu-img convert -U -O raw "$folder"/vault/files-disk0* "$work/disk"
  sha256sum <"$work/disk" | cut -d' ' -f1 >"$folder/vault/disk.sha256"
  pack vm-backup "$folder/vault" repository disk.sha256
}

# The shutdown leaves a tracking file with the one write since the last backup.
keep_tracking_file() {
  local state
  state=/proc/$(agent_of "$(host_of files)")/root/var/lib/holdfast
  write_disk files '-P 51 512k 64k'
  holdfast vm stop files
  await_vm files stopped
  until_true compgen -G "$state/tracking/*.[0-9]"
  pack tracking "$state/tracking" .
}

keep_datastore() {
  cp "$work/recovery.key" "$folder/vault/"
  (cd "$folder/vault" && pack datastore . .holdfast-leases recovery.key payroll-* nap-* rac-data*)
}

keep_host() {
  local root
  root=/proc/$(agent_of "$(host_of vm1)")/root
  mkdir -p "$work/host"
  cp -a "$root/var/lib/holdfast" "$work/host/state"
  cp "$root/etc/holdfast/agent.properties" "$work/host/"
  pack vm-copies "$root/run/holdfast/vms" .
  pack agent "$work/host" .
  gzip -9n <"/proc/$(below "$lab" | sed -n 2p)/root/run/lab/san/lease.img" >"$kept/lease-area.gz"
}

# By the release's own command, which takes this machine for a management node. Only that command sees these folders.
back_up_manager() {
  mkdir -p "$work/backups" "$work/layers"
  touch "$work/backups/.holdfast-backups"
  unshare --mount --propagation private bash -ec '
    mount -t tmpfs tmpfs "$2/layers"
    for top in /etc /usr/lib /var/lib; do
      mkdir -p "$2/layers$top"/{upper,work}
      mount -t overlay overlay -o "lowerdir=$top,upperdir=$2/layers$top/upper,workdir=$2/layers$top/work" $top
    done
    rm -rf /etc/holdfast /usr/lib/holdfast /var/lib/holdfast-manager
    mkdir /etc/holdfast
    ln -s "${0%/bin/holdfast}" /usr/lib/holdfast
    cp -a "$1" /var/lib/holdfast-manager
    echo state=/var/lib/holdfast-manager >/etc/holdfast/manager.properties
    echo "folder=$2/backups" >/etc/holdfast/backup.properties
    echo MADEX-UPXXX-KEYXX-FORXX-TESTS >/etc/holdfast/backup.key
    "$0" backup create' "${trees[0]}" "$folder/manager/state" "$work"
  mv "$work"/backups/*.tar.gpg "$kept/manager-backup.tar.gpg"
}

record_cluster() {
  start_cluster --hosts 3 --vms 2 --profile standard
  mkdir "$folder/vault"
  boot_sector >"$folder/vault/db1.img"
  truncate -s 8M "$folder/vault/db1.img"
  invent_devices
  fail_over
  tell
  back_up_vms
  keep_tracking_file
  holdfast vm suspend nap
  read_all "$here/questions.txt" >"$kept/answers.tsv.gz"
  keep_host
  fault manager-kill
  keep_datastore
  pack manager "$folder/manager/state" --exclude='*-shm' --exclude=./lock .
  back_up_manager
}
