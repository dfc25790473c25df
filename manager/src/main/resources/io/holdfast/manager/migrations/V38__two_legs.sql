-- No host has had a grant so far. A manager that does not count grants refuses to lead with this schema.

update host_facts set content = replace(content, '"watchdogArmed":', '"granted":false,"graced":false,"watchdogArmed":')
  where content not like '%"granted":%';

update clusters set content = replace(content, '"degradedAction":', '"storageWaitMillis":30000,"degradedAction":')
  where content not like '%"storageWaitMillis":%';
