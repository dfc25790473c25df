-- No host has sealed its lease slots so far.
-- [jooq ignore start]
update host_facts set content = json_set(content, '$.slotKey', 0);
-- [jooq ignore stop]
