#!/bin/bash
# pacemaker.sh: starts Corosync and Pacemaker on one of three lab hosts, for "lab bench peers". They keep a VM named "peer"
# running, on host3 if they can, and fence through the same BMCs as Holdfast. All of it ends with the host's power.
# The timings are the tightest of the recipe: a token of 1 s, nothing added for more nodes, no wait after a power-off.
# pacemaker.sh AGENT URL TOKEN_FILE CA: they fence through that fence_holdfast instead, where the node host3 stands for the guest vm1.
set -eu
export PATH=/usr/sbin:/usr/bin:/sbin:/bin PCMK_logfacility=none
log=/run/lab/hosts/$(hostname)/pacemaker.log
# The same priority as Holdfast's agent has here.
renice -n -15 -p $$ >/dev/null
nodes='' fences=''
for n in 1 2 3; do
  nodes+=$(printf '\nnode {\nname: host%s\nnodeid: %s\nring0_addr: 10.77.1.1%s\n}' $n $n $n)
  fences+="<primitive id='bmc$n' class='stonith' type='fence_ipmilan'><instance_attributes id='bmc$n-options'>"
  for option in ip=10.77.1.11$n username=admin password=secret lanplus=1 cipher=3 power_wait=0 pcmk_host_list=host$n; do
    fences+="<nvpair id='bmc$n-${option%=*}' name='${option%=*}' value='${option#*=}'/>"
  done
  fences+='</instance_attributes></primitive>'
done
if [ $# -gt 0 ]; then
  # Pacemaker looks for agents only there, and this host shares the folder with the machine.
  cp -a /usr/sbin /run/sbin
  install "$1" /run/sbin/fence_holdfast
  mount --bind /run/sbin /usr/sbin
  fences="<primitive id='holdfast' class='stonith' type='fence_holdfast'><instance_attributes id='holdfast-options'>"
  for option in "url=$2" "token_file=$3" "ca_file=$4" pcmk_host_map=host3:vm1; do
    fences+="<nvpair id='holdfast-${option%%=*}' name='${option%%=*}' value='${option#*=}'/>"
  done
  fences+='</instance_attributes></primitive>'
fi
cat >/etc/corosync/corosync.conf <<X
totem {
  version: 2
  cluster_name: peers
  crypto_cipher: none
  crypto_hash: none
  token: 1000
  token_coefficient: 0
}
quorum {
  provider: corosync_votequorum
}
nodelist {$nodes
}
X
cat >/run/peer.xml <<X
<domain type='qemu'>
  <name>peer</name>
  <memory unit='MiB'>96</memory>
  <os><type>hvm</type></os>
</domain>
X
mount -t tmpfs -o mode=750,uid="$(id -u hacluster)",gid="$(id -g hacluster)" tmpfs /var/lib/pacemaker/cib
install -o hacluster -g haclient -m 600 /dev/fd/0 /var/lib/pacemaker/cib/cib.xml <<X
<cib validate-with='pacemaker-3.0' admin_epoch='0' epoch='1' num_updates='0'><configuration>
  <crm_config><cluster_property_set id='cib-bootstrap-options'>
    <nvpair id='action' name='stonith-action' value='off'/>
    <nvpair id='startup' name='startup-fencing' value='false'/>
    <nvpair id='election' name='dc-deadtime' value='5s'/>
    <nvpair id='load' name='load-threshold' value='10000%'/>
  </cluster_property_set></crm_config>
  <nodes/>
  <resources>$fences
    <primitive id='peer' class='ocf' provider='heartbeat' type='VirtualDomain'><instance_attributes id='peer-options'>
      <nvpair id='config' name='config' value='/run/peer.xml'/>
      <nvpair id='hypervisor' name='hypervisor' value='qemu:///system'/>
      <nvpair id='force' name='force_stop' value='1'/>
    </instance_attributes></primitive>
  </resources>
  <constraints><rsc_location id='victim' rsc='peer' node='host3' score='100'/></constraints>
</configuration><status/></cib>
X
mkdir -p /run/{resource-agents,crm}
corosync -f >>"$log" 2>&1 </dev/null &
timeout 30 sh -c 'until corosync-cfgtool -s; do sleep 0.1; done' >/dev/null 2>&1
pacemakerd >>"$log" 2>&1 </dev/null &
