-- A bound of 0 on the writes in flight was the default, and no choice. It becomes the new default of 30 s.
-- Ceph and the folder of one host need none. On those alone an expired lease is no proof.
update datastores set content = replace(content, '"inFlightMillis":0', '"inFlightMillis":30000')
  where content like '%"expiryProves":true%';
