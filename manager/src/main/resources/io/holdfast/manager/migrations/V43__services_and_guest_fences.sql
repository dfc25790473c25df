-- Services with their probes, and what programs may be told about the end of a guest.

create table services (
  cluster_id varchar(64) not null,
  id varchar(64) not null,
  content longtext not null,
  primary key (cluster_id, id)
);

create table guest_fences (
  vm_id varchar(64) not null primary key,
  cluster_id varchar(64) not null,
  content longtext not null
);
