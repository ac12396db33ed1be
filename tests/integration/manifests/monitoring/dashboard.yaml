# Source of the dashboard. manifests/monitoring/dashboard.json is generated from it: UPDATE=1 cargo test monitoring
# OF expands to the namespace, database and experiment filters; THESE omits database, which schedule metrics lack.
# `width` is in columns out of 24, and defaults to 12. A value is red at or above `limit`, or below `least`.
# `quiet` panels may have no data, because they query metrics that firebreak does not export.
- row: Current state
  panels:
    - title: Open runs
      view: table
      queries:
        - expr: max by (namespace, experiment, database, fault, run, phase) (firebreak_run_phase{OF}) == 1
    - title: Run phases
      view: states
      queries:
        - expr: max by (run, phase) (firebreak_run_phase{OF}) == 1
          legend: "{{run}} {{phase}}"
    - title: Emergency stop
      about: 1 while an EmergencyStop exists, or firebreak cannot determine whether one does.
      view: number
      width: 4
      limit: 1
      queries:
        - expr: max(firebreak_emergency_stop_engaged)
    - title: Healthy and required members
      width: 8
      queries:
        - expr: max by (database) (firebreak_healthy_members{OF})
          legend: "{{database}}"
        - expr: max by (database) (firebreak_minimum_members{OF})
          legend: "{{database}} required"
    - title: Reservations
      width: 6
      queries:
        - expr: max by (database, state) (firebreak_reservations{database=~"$database"})
          legend: "{{database}} {{state}}"
    - title: Next ticks
      view: table
      unit: dateTimeFromNow
      width: 6
      queries:
        - expr: 1000 * max by (namespace, experiment) (firebreak_schedule_next_tick_timestamp_seconds{THESE})
- row: Health during faults
  panels:
    - title: Probe status
      about: 1 while the probe passes.
      queries:
        - expr: min by (experiment, probe) (firebreak_probe_success{OF})
          legend: "{{experiment}} {{probe}}"
    - title: Probe error rate
      about: 25% is a breach, unless the probe sets another threshold.
      unit: percentunit
      limit: 0.25
      queries:
        - expr: |-
            sum by (experiment) (rate(firebreak_probe_requests_total{OF, outcome="Failed"}[$__rate_interval]))
              / sum by (experiment) (rate(firebreak_probe_requests_total{OF}[$__rate_interval]))
          legend: "{{experiment}}"
    - title: Probe latency
      unit: s
      width: 8
      queries:
        - expr: max by (experiment, share) (firebreak_probe_latency_seconds{OF})
          legend: "{{experiment}} {{share}}"
    - title: Replication lag
      unit: s
      width: 8
      queries:
        - expr: max by (database) (firebreak_replication_lag_seconds{OF})
          legend: "{{database}}"
    - title: Successful probe requests
      about: Compare with the rate before the fault to see the drop in throughput.
      unit: reqps
      width: 8
      queries:
        - expr: sum by (experiment) (rate(firebreak_probe_requests_total{OF, outcome="Good"}[$__rate_interval]))
          legend: "{{experiment}}"
- row: Recovery time objectives
  panels:
    - title: Recovery time (90 days)
      unit: s
      queries:
        - expr: histogram_quantile(0.5, sum by (le) (increase(firebreak_recovery_seconds_bucket{OF}[90d])))
          legend: p50
        - expr: histogram_quantile(0.95, sum by (le) (increase(firebreak_recovery_seconds_bucket{OF}[90d])))
          legend: p95
        - expr: histogram_quantile(0.99, sum by (le) (increase(firebreak_recovery_seconds_bucket{OF}[90d])))
          legend: p99
    - title: Last recovery time and deadline
      unit: s
      queries:
        - expr: max by (experiment) (firebreak_last_recovery_seconds{OF})
          legend: "{{experiment}}"
        - expr: max by (experiment) (firebreak_recovery_deadline_seconds{OF})
          legend: "{{experiment}} deadline"
    - title: Recovered within 2 minutes
      view: number
      least: 0.95
      unit: percentunit
      width: 5
      queries:
        - expr: |-
            sum(increase(firebreak_recovery_seconds_bucket{OF, le=~"120(\\.0)?"}[90d]))
              / sum(increase(firebreak_recoveries_total{OF, outcome!="Unseen"}[90d]))
    - title: Recovered within 5 minutes
      view: number
      least: 0.99
      unit: percentunit
      width: 5
      queries:
        - expr: |-
            sum(increase(firebreak_recovery_seconds_bucket{OF, le=~"300(\\.0)?"}[90d]))
              / sum(increase(firebreak_recoveries_total{OF, outcome!="Unseen"}[90d]))
    - title: Mean time to detect (90 days)
      view: number
      unit: s
      width: 5
      queries:
        - expr: |-
            sum(increase(firebreak_detection_seconds_sum{OF}[90d]))
              / sum(increase(firebreak_detection_seconds_count{OF}[90d]))
    - title: Mean failover time (90 days)
      about: Covers runs in which the primary was known and changed.
      view: number
      unit: s
      width: 5
      queries:
        - expr: |-
            sum(increase(firebreak_role_change_seconds_sum{OF}[90d]))
              / sum(increase(firebreak_role_change_seconds_count{OF}[90d]))
    - title: Mean time to abort (90 days)
      view: number
      unit: s
      width: 4
      queries:
        - expr: |-
            sum(increase(firebreak_abort_latency_seconds_sum[90d]))
              / sum(increase(firebreak_abort_latency_seconds_count[90d]))
- row: Data consistency
  panels:
    - title: Runs with inconsistent data
      view: number
      width: 5
      limit: 1
      queries:
        - expr: sum(increase(firebreak_data_inconsistencies_total{OF}[$__range]))
    - title: Split-brain events
      view: number
      width: 5
      limit: 1
      queries:
        - expr: sum(increase(firebreak_split_brain_events_total{OF}[$__range]))
    - title: Lost data
      view: number
      unit: bytes
      width: 4
      limit: 1
      queries:
        - expr: sum(increase(firebreak_data_loss_bytes_total{OF}[$__range]))
    - title: Downtime
      view: number
      unit: s
      width: 5
      queries:
        - expr: sum(increase(firebreak_downtime_seconds_total{OF}[$__range]))
    - title: Age of the latest backup
      view: number
      unit: s
      width: 5
      limit: 93600
      queries:
        - expr: time() - max by (database) (firebreak_last_backup_timestamp_seconds{OF})
          legend: "{{database}}"
- row: Outcomes and trends
  panels:
    - title: Runs per week
      view: bars
      queries:
        - expr: sum by (outcome) (increase(firebreak_runs_total{OF}[1w]))
          legend: "{{outcome}}"
    - title: Recoveries within the deadline
      about: 95% is a common target.
      unit: percentunit
      least: 0.95
      queries:
        - expr: |-
            sum(increase(firebreak_recoveries_total{OF, outcome="InTime"}[30d]))
              / sum(increase(firebreak_recoveries_total{OF, outcome!="Unseen"}[30d]))
          legend: within deadline
    - title: Aborts by reason
      view: bars
      width: 8
      queries:
        - expr: sum by (reason) (increase(firebreak_aborts_total[1w])) > 0
          legend: "{{reason}}"
    - title: Ticks by outcome
      view: bars
      width: 8
      queries:
        - expr: sum by (outcome) (increase(firebreak_schedule_ticks_total{THESE}[1w]))
          legend: "{{outcome}}"
    - title: Score of the last run
      unit: percentunit
      width: 8
      queries:
        - expr: max by (experiment) (firebreak_resilience_score_ratio{OF})
          legend: "{{experiment}}"
- row: Validating webhook
  panels:
    - title: Verdicts per minute
      width: 8
      queries:
        - expr: 60 * sum by (decision) (rate(firebreak_admission_requests_total[$__rate_interval]))
          legend: "{{decision}}"
    - title: Denials by reason
      width: 8
      view: bars
      queries:
        - expr: sum by (policy, reason) (increase(firebreak_violations_total{enforcement="Deny"}[1h]))
          legend: "{{policy}} {{reason}}"
    - title: Admission latency
      unit: s
      width: 8
      queries:
        - expr: |-
            histogram_quantile(0.99, sum by (le, webhook) (rate(firebreak_admission_duration_seconds_bucket[$__rate_interval])))
          legend: "p99 {{webhook}}"
        - expr: |-
            histogram_quantile(0.99, sum by (le) (rate(firebreak_reservation_wait_seconds_bucket[$__rate_interval])))
          legend: "p99 waiting for a ledger"
    - title: Replicas and leaders
      width: 6
      queries:
        - expr: count(firebreak_build_info)
          legend: replicas
        - expr: sum(firebreak_leader)
          legend: leaders
    - title: Watch cache staleness
      unit: s
      width: 6
      queries:
        - expr: max(firebreak_watch_staleness_seconds)
          legend: oldest
    - title: Reservation conflicts
      width: 6
      queries:
        - expr: sum(rate(firebreak_reservation_conflicts_total[$__rate_interval]))
          legend: per second
    - title: Failed webhook calls
      about: Reported by the API server. It either rejected the request or failed open.
      width: 6
      quiet: true
      queries:
        - expr: |-
            sum by (name) (increase(apiserver_admission_webhook_rejection_count{error_type="calling_webhook_error", name=~".+\\.firebreak\\.dev"}[5m]))
          legend: "{{name}} rejected"
        - expr: sum by (name) (increase(apiserver_admission_webhook_fail_open_count{name=~".+\\.firebreak\\.dev"}[5m]))
          legend: "{{name}} failed open"
- row: Coverage
  panels:
    - title: Last outcome per experiment
      about: |-
        End time of the last run that was not skipped. For the coverage of a full list of disaster recovery scenarios,
        run `firebreak dr coverage`.
      view: table
      unit: dateTimeFromNow
      width: 12
      queries:
        - expr: |-
            1000 * max by (namespace, experiment, database, fault, outcome, reason) (firebreak_last_run_timestamp_seconds{OF})
    - title: Scenarios with a passing run
      about: Fraction of the scenarios that have an experiment, according to the annotation that `firebreak dr import` writes.
      view: number
      unit: percentunit
      width: 6
      queries:
        - expr: max by (namespace) (firebreak_scenario_coverage_ratio{namespace=~"$namespace"})
          legend: "{{namespace}}"
    - title: Time since the last passing run
      view: number
      unit: s
      width: 6
      queries:
        - expr: time() - max by (experiment) (firebreak_schedule_last_success_timestamp_seconds{THESE})
          legend: "{{experiment}}"
