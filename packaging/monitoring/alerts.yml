# Rules for Prometheus; Alertmanager sends on what they find. The job's name is that of docs/guides/metrics.md.
groups:
  - name: holdfast
    rules:
      - alert: HoldfastManagerDown
        expr: up{job="holdfast"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'The manager at {{ $labels.instance }} does not answer'
          description: 'Look there: systemctl status holdfast-manager'
      - alert: HoldfastNobodyLeads
        expr: max(holdfast_leader) == 0 or absent(holdfast_leader)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'No manager leads: nothing is recovered'
          description: 'holdfast ha status says why'
      - alert: HoldfastDatabaseRefuses
        expr: max(holdfast_database_refused_seconds) > 1
        labels: {severity: critical}
        annotations:
          summary: 'The database refuses every write: HA stands still'
          description: "Look at the free space of the manager's disk"
      - alert: HoldfastVmWaits
        expr: max(holdfast_vms{state="waiting"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} virtual machines are down and cannot be started'
          description: 'holdfast alarm list says what each lacks'
      - alert: HoldfastHostAway
        expr: max(holdfast_hosts{state="total"}) - max(holdfast_hosts{state="connected"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} hosts do not report'
          description: 'holdfast host list names them'
      - alert: HoldfastServiceDown
        expr: holdfast_management_service_up == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.service }} of management node {{ $labels.node }} is not well'
          description: 'holdfast ha status says more'
      - alert: HoldfastAlarms
        expr: max without (instance) (holdfast_alarm{silenced="false"})
        for: 2m
        labels:
          severity: '{{ if eq $labels.severity "error" }}critical{{ else }}warning{{ end }}'
        annotations:
          summary: '{{ $labels.code }}: {{ or $labels.vm $labels.host $labels.datastore $labels.cluster "the manager" }}'
          description: 'holdfast alarm list says more; holdfast help {{ $labels.code }} says what to do'
      - alert: HoldfastVmDown
        expr: max without (instance) (holdfast_vm_wanted - holdfast_vm_up) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.vm }} is to run, and does not'
          description: 'holdfast vm show {{ $labels.vm }} says why'
      - alert: HoldfastDatastoreFills
        expr: |
          predict_linear(max without (instance) (holdfast_datastore_free_bytes)[6h:5m], 3 * 86400) < 0
          and max without (instance) (holdfast_datastore_free_bytes / holdfast_datastore_capacity_bytes) < 0.3
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'At its present rate, datastore {{ $labels.datastore }} is full within three days'
          description: 'holdfast snapshot list and holdfast volume list show what takes the room'
      - alert: HoldfastManagementAlarm
        expr: holdfast_management_alarm > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.code }} on management node {{ $labels.node }}'
          description: 'holdfast help {{ $labels.code }} says what to do'
