-- No table changes. Clusters, hosts and VMs know of sites. An older manager can't read them.
update clusters set content = content where 1 = 0;
