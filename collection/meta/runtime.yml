requires_ansible: '>=2.14.0'
action_groups:
  all: [host_info, host_maintenance, rule, vm, vm_disk, vm_info, vm_nic, vm_snapshot]
