# Cases for the alert rules: promtool test rules packaging/checks/alert-cases.yml
rule_files: [../monitoring/alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'holdfast_leader', values: '1x480'}
      - {series: 'holdfast_alarm{code="c",severity="error",silenced="false",vm="a"}', values: '1x9'}
      - {series: 'holdfast_alarm{code="c",severity="error",silenced="true",vm="b"}', values: '1x9'}
      - {series: 'holdfast_datastore_capacity_bytes{datastore="d"}', values: '9000x480'}
      - {series: 'holdfast_datastore_free_bytes{datastore="d"}', values: '2000-1x480'}
    alert_rule_test:
      - {eval_time: 5m, alertname: HoldfastNobodyLeads, exp_alerts: []}
      - eval_time: 5m
        alertname: HoldfastAlarms
        exp_alerts:
          - exp_labels: {code: c, severity: critical, silenced: 'false', vm: a}
            exp_annotations:
              summary: 'c: a'
              description: 'holdfast alarm list says more; holdfast help c says what to do'
    promql_expr_test:
      - expr: count(ALERTS{alertname="HoldfastDatastoreFills",alertstate="firing"})
        eval_time: 8h
        exp_samples: [{labels: '{}', value: 1}]
