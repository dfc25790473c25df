-- No table changes. Clusters and VMs have a patience, and hosts a record of their fences. An older manager can't read them.
update clusters set content = content where 1 = 0;
