#!/bin/bash
# database-image.sh KERNEL_DEB PROMOTER CA FOLDER: makes FOLDER/initrd, primary.img and standby.img for "lab bench service".
# Each disk is an ext4 with Debian's PostgreSQL, curl and guest agent. The standby's data is a cold copy of the primary's.
set -euo pipefail
bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
export PATH=$bin:$PATH:/usr/sbin:/sbin
folder=$4
work=$(mktemp -d -p "$folder")
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
cd "$work"

dpkg-deb -x "$1" kernel
mkdir -p start/{bin,dev,root}
cp /bin/busybox start/bin/
for module in virtio_ring virtio virtio_pci_{legacy_dev,modern_dev} virtio_{pci,blk,console} failover net_failover virtio_net; do
  find kernel -name "$module.ko*" -exec cp {} start/ \; -printf '%f\n'
done >start/order
install /dev/fd/0 start/init <<'X'
#!/bin/busybox sh
/bin/busybox --install -s /bin
mount -t devtmpfs dev /dev
for module in $(cat /order); do insmod "/$module"; done
until [ -e /dev/vda ]; do sleep 0.1; done
mount -t ext4 /dev/vda /root
exec switch_root /root /init
X
(cd start && find . | cpio -o -H newc --quiet) >"$folder/initrd"

mkdir -p root/{bin,dev,proc,sys,etc,tmp,www,var/run}
cp /bin/busybox root/bin/
for applet in $(/bin/busybox --list); do [ "$applet" = busybox ] || ln -s busybox "root/bin/$applet"; done
for program in "$bin"/{postgres,pg_ctl,pg_isready} "$bin/../lib/libpqwalreceiver.so" /usr/bin/curl /usr/sbin/qemu-ga; do
  { readlink -f "$program" && ldd "$program" | grep -o '/[^ ]*'; } | xargs cp --parents -t root
done
cp -r --parents /usr/share/postgresql/*/timezonesets /usr/share/zoneinfo root
install "$2" root/bin/promote-standby
install -m 644 "$3" root/etc/ca.pem
grep -E '^(root|postgres):' /etc/passwd | awk -F: -v OFS=: '{ $6 = "/etc"; $7 = "/bin/sh"; print }' >root/etc/passwd
# The lab relays from the guests' network to the manager.
printf 'cacert = /etc/ca.pem\nconnect-to = "::10.77.3.1:"\n' >root/etc/.curlrc
echo well >root/www/index.html
install /dev/fd/0 root/init <<X
#!/bin/sh
mount -t devtmpfs dev /dev
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mkdir /dev/shm
mount -t tmpfs shm /dev/shm
mount -t tmpfs tmp /tmp
ip link set lo up
ip address add "\$address/24" dev eth0
ip link set eth0 up
httpd -h /www
/usr/sbin/qemu-ga --path /dev/vport*p1 &
# After a crash, its number may belong to another process.
rm -f /data/postmaster.pid
su postgres -c 'PATH=$bin:/bin:/usr/bin exec postgres -D /data'
X

install -d -o postgres -g postgres -m 700 root/data
runuser -u postgres -- initdb --locale=C --auth=trust --no-sync --wal-segsize=1 root/data >/dev/null
echo 'CREATE TABLE commits (number bigint PRIMARY KEY)' | runuser -u postgres -- postgres --single -D "$work/root/data" postgres >/dev/null
printf 'host %s postgres 10.77.3.0/24 trust\n' all replication >>root/data/pg_hba.conf
# The standby finds a restarted primary at once, so that plain HA is not held up by PostgreSQL's defaults.
cat >>root/data/postgresql.conf <<'X'
listen_addresses = '*'
unix_socket_directories = '/tmp'
log_min_messages = fatal
shared_buffers = 16MB
jit = off
autovacuum = off
wal_keep_size = 32MB
wal_receiver_status_interval = 1s
wal_receiver_timeout = 4s
wal_retrieve_retry_interval = 200ms
X
disk() { mke2fs -q -t ext4 -E lazy_itable_init=0,lazy_journal_init=0 -d root "$folder/$1.img" 320M; }
echo "synchronous_standby_names = '*'" >root/data/postgresql.auto.conf
disk primary
echo "primary_conninfo = 'host=10.77.3.101 user=postgres connect_timeout=2'" >root/data/postgresql.auto.conf
install -o postgres -m 600 /dev/null root/data/standby.signal
disk standby
