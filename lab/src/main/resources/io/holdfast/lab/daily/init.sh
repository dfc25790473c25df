#!/bin/busybox sh
# shellcheck shell=dash
# Init of the daily tasks' Linux guest. It answers each line "ask TAG COMMAND" of its serial console with "= TAG OUTPUT".
/bin/busybox --install -s /bin
mount -t devtmpfs dev /dev
mount -t proc proc /proc
mount -t sysfs sysfs /sys
while read -r module; do insmod "$module"; done </order
echo 'iface lo inet loopback' >/etc/network/interfaces

cat >/etc/tools <<'X'
# In the order of their addresses; their names depend on which one has answered first.
disks() { for path in /sys/class/scsi_disk/*/device/block/*; do echo "${path##*/}"; done; }
sizes() { for disk in $(disks); do echo $(($(cat "/sys/block/$disk/size") / 2048)); done; }
disk() { echo "/dev/$(disks | sed -n "$(($1 + 1))p")"; }
# put DISK PLACE WORD, and get DISK PLACE: a sector behind the file system.
put() { [ -b "$(disk "$1")" ] && printf '%-512s' "$3" | dd of="$(disk "$1")" bs=512 seek=$((100000 + $2)) conv=fsync status=none; }
get() { dd if="$(disk "$1")" bs=512 skip=$((100000 + $2)) count=1 iflag=direct status=none | tr -d '\0'; }
boot() { cat /proc/sys/kernel/random/boot_id; }
X
cat >/etc/acpi/PWRF/00000080 <<'X'
#!/bin/sh
. /etc/tools
put 0 1 "$(boot)"
poweroff -f
X
chmod +x /etc/acpi/PWRF/00000080
acpid
until [ -e /dev/sda ] && port=$(ls /dev/vport*p1 2>/dev/null); do sleep 0.1; done
qemu-ga --path "$port" 2>/dev/null &

dmesg -n 1
stty -echo
while true; do
  read -r word tag command
  [ "$word" != ask ] || printf '\n= %s %s\n' "$tag" "$(sh -c ". /etc/tools; $command" 2>&1 </dev/null | tr '\n' ' ')"
done
