-- Each VM gets the grace that all had, and no leave to cut its power. None is known to be shutting down.
-- In notes, quotation marks are written otherwise.
update vms set content = replace(
    replace(content, '"hungAction":', '"shutdownGraceMillis":60000,"mayPowerOff":false,"hungAction":'),
    '"ownershipIndex":', '"shutdown":null,"ownershipIndex":')
  where content not like '%"mayPowerOff":%';
