-- Hosts keep memory for themselves. No VM is stopped for that: where one would find no room, the check and the reserve say so.

update clusters set content = replace(content, '"degradedAction":',
  '"hostMemory":{"fixedBytes":2147483648,"sharePercent":2,"perVmBytes":134217728,"services":true},"degradedAction":')
  where content not like '%"hostMemory":%';
