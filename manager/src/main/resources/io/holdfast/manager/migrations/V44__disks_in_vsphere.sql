-- No table changes. A volume can lie over a disk in vSphere, which an older manager can't read, so it must refuse.
update clusters set content = content where 1 = 0;
