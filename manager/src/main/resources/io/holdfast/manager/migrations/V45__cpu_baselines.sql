-- No table changes. Clusters, hosts and VMs have fields for their CPUs, which an older manager can't read, so it must refuse.
update clusters set content = content where 1 = 0;
