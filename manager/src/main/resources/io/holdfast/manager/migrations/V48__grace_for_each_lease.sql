-- No table changes. A lease on any storage can have a grace. An older manager would not count it, and must not lead.
update clusters set content = content where 1 = 0;
