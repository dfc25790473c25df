-- The profile `standard` once renewed every 1,000 ms. A cluster that chose it stays on it. No other time changes.
-- [jooq ignore start]
update clusters set content = replace(content, '"renewMillis":1000,', '"renewMillis":500,')
  where json_extract(content, '$.settings.lease.lossMillis') + 0 = 5000
    and json_extract(content, '$.settings.lease.killMillis') + 0 = 1000
    and json_extract(content, '$.settings.lease.watchdogMillis') + 0 = 6000
    and json_extract(content, '$.settings.lease.inFlightMillis') + 0 = 2000
    and json_extract(content, '$.settings.lease.expiryMillis') + 0 = 15000
    and json_extract(content, '$.settings.lease.clockRateErrorPpm') + 0 = 10000;
-- [jooq ignore stop]
