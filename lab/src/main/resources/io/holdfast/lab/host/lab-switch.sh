#!/bin/bash
# Plays the physical switch of a server in User-Mode Linux (server-user-mode.sh). The server's adapters eno1 and eno2 end
# in one LACP group, which has the lab's three networks as the tagged VLANs 10, 20 and 30. It passes 1500 bytes on.
#   outside N   leaves the address of server N to that kernel, and takes another one, from which the lab logs in
#   inside N    makes the switch, in a namespace of that kernel: the machine's own may have neither bonds nor VLANs
set -euo pipefail
n=$2
if [ "$1" = outside ]; then
  ip -batch - <<X
addr flush dev eno1
link set eno1 address 06:77:00:00:01:0$n
link add management up type bridge forward_delay 0 stp_state 0
link set eno1 master management
link set tap1 address 06:77:00:00:09:0$n master management up
addr add 10.77.1.$((20 + n))/24 dev management
X
  exit
fi
modprobe bonding max_bonds=0
ip netns add switch
for port in 1 2; do ip link add eno$port type veth peer name port$port netns switch; done
for uplink in 0 1 2; do ip link set eth$uplink netns switch; done
ip -netns switch -batch - <<X
link add lag mtu 9216 type bond mode 802.3ad lacp_rate fast miimon 20
link set port1 master lag
link set port2 master lag
link set lag up
X
for uplink in 0 1 2; do
  vlan=$((10 * uplink + 10))
  ip -netns switch -batch - <<X
link add vlan$vlan up type bridge forward_delay 0 stp_state 0
link add link lag name lag.$vlan type vlan id $vlan
link set lag.$vlan master vlan$vlan up
link set eth$uplink master vlan$vlan up
X
done
