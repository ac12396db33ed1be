# What is on the dashboard. manifests/monitoring/dashboard.json is generated from it: UPDATE=1 cargo test monitoring
# OF stands for the choices of whoever looks, THESE for those that schedules have. A panel is 12 wide unless it says
# otherwise, of 24. From `limit` on a number is red, below `least` too. `quiet` ones may have no data: they ask others than firebreak.
- row: Now
  panels:
    - title: Open runs
      view: table
      queries:
        - expr: max by (namespace, experiment, database, fault, run, phase) (firebreak_run_phase{OF}) == 1
    - title: Phases
      view: states
      queries:
        - expr: max by (run, phase) (firebreak_run_phase{OF}) == 1
          legend: "{{run}} {{phase}}"
    - title: Emergency stop
      about: 1 while there is one, or nobody can tell.
      view: number
      width: 4
      limit: 1
      queries:
        - expr: max(firebreak_emergency_stop_engaged)
    - title: Healthy members, and how many must be
      width: 8
      queries:
        - expr: max by (database) (firebreak_healthy_members{OF})
          legend: "{{database}}"
        - expr: max by (database) (firebreak_minimum_members{OF})
          legend: "{{database}} needs"
    - title: Promised to experiments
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
- row: Health while a fault is in effect
  panels:
    - title: Probes
      about: 1 while what a probe says is good.
      queries:
        - expr: min by (experiment, probe) (firebreak_probe_success{OF})
          legend: "{{experiment}} {{probe}}"
    - title: Failed requests of probes
      about: A quarter of them is a breach, unless the probe says otherwise.
      unit: percentunit
      limit: 0.25
      queries:
        - expr: |-
            sum by (experiment) (rate(firebreak_probe_requests_total{OF, outcome="Failed"}[$__rate_interval]))
              / sum by (experiment) (rate(firebreak_probe_requests_total{OF}[$__rate_interval]))
          legend: "{{experiment}}"
    - title: How long probes wait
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
    - title: Requests of probes that were answered well
      about: Against the same before the fault, this is the drop of throughput.
      unit: reqps
      width: 8
      queries:
        - expr: sum by (experiment) (rate(firebreak_probe_requests_total{OF, outcome="Good"}[$__rate_interval]))
          legend: "{{experiment}}"
- row: Recovery Time Objectives
  panels:
    - title: How long recovery takes, over 90 days
      unit: s
      queries:
        - expr: histogram_quantile(0.5, sum by (le) (increase(firebreak_recovery_seconds_bucket{OF}[90d])))
          legend: half
        - expr: histogram_quantile(0.95, sum by (le) (increase(firebreak_recovery_seconds_bucket{OF}[90d])))
          legend: 95 of 100
        - expr: histogram_quantile(0.99, sum by (le) (increase(firebreak_recovery_seconds_bucket{OF}[90d])))
          legend: 99 of 100
    - title: The last recovery, and how long it might take
      unit: s
      queries:
        - expr: max by (experiment) (firebreak_last_recovery_seconds{OF})
          legend: "{{experiment}}"
        - expr: max by (experiment) (firebreak_recovery_deadline_seconds{OF})
          legend: "{{experiment}} might take"
    - title: Within two minutes
      view: number
      least: 0.95
      unit: percentunit
      width: 5
      queries:
        - expr: |-
            sum(increase(firebreak_recovery_seconds_bucket{OF, le=~"120(\\.0)?"}[90d]))
              / sum(increase(firebreak_recoveries_total{OF, outcome!="Unseen"}[90d]))
    - title: Within five minutes
      view: number
      least: 0.99
      unit: percentunit
      width: 5
      queries:
        - expr: |-
            sum(increase(firebreak_recovery_seconds_bucket{OF, le=~"300(\\.0)?"}[90d]))
              / sum(increase(firebreak_recoveries_total{OF, outcome!="Unseen"}[90d]))
    - title: Until a fault was noticed, over 90 days
      view: number
      unit: s
      width: 5
      queries:
        - expr: |-
            sum(increase(firebreak_detection_seconds_sum{OF}[90d]))
              / sum(increase(firebreak_detection_seconds_count{OF}[90d]))
    - title: Until another member took the writes, over 90 days
      about: Where it is told who takes them, and another one did.
      view: number
      unit: s
      width: 5
      queries:
        - expr: |-
            sum(increase(firebreak_role_change_seconds_sum{OF}[90d]))
              / sum(increase(firebreak_role_change_seconds_count{OF}[90d]))
    - title: Until an abort was done, over 90 days
      view: number
      unit: s
      width: 4
      queries:
        - expr: |-
            sum(increase(firebreak_abort_latency_seconds_sum[90d]))
              / sum(increase(firebreak_abort_latency_seconds_count[90d]))
- row: Data Consistency
  panels:
    - title: Runs that found data to be wrong
      view: number
      width: 5
      limit: 1
      queries:
        - expr: sum(increase(firebreak_data_inconsistencies_total{OF}[$__range]))
    - title: More than one writable member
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
    - title: Time without writes
      view: number
      unit: s
      width: 5
      queries:
        - expr: sum(increase(firebreak_downtime_seconds_total{OF}[$__range]))
    - title: Age of the newest backup
      view: number
      unit: s
      width: 5
      limit: 93600
      queries:
        - expr: time() - max by (database) (firebreak_last_backup_timestamp_seconds{OF})
          legend: "{{database}}"
- row: Outcomes and trends
  panels:
    - title: Runs a week
      view: bars
      queries:
        - expr: sum by (outcome) (increase(firebreak_runs_total{OF}[1w]))
          legend: "{{outcome}}"
    - title: Recoveries in time
      about: 95 of 100 is what many ask for.
      unit: percentunit
      least: 0.95
      queries:
        - expr: |-
            sum(increase(firebreak_recoveries_total{OF, outcome="InTime"}[30d]))
              / sum(increase(firebreak_recoveries_total{OF, outcome!="Unseen"}[30d]))
          legend: in time
    - title: Why runs were aborted
      view: bars
      width: 8
      queries:
        - expr: sum by (reason) (increase(firebreak_aborts_total[1w])) > 0
          legend: "{{reason}}"
    - title: What became of ticks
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
- row: Guard
  panels:
    - title: Verdicts a minute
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
    - title: How long the API server waits
      unit: s
      width: 8
      queries:
        - expr: |-
            histogram_quantile(0.99, sum by (le, webhook) (rate(firebreak_admission_duration_seconds_bucket[$__rate_interval])))
          legend: "99 of 100, {{webhook}}"
        - expr: |-
            histogram_quantile(0.99, sum by (le) (rate(firebreak_reservation_wait_seconds_bucket[$__rate_interval])))
          legend: "99 of 100, of that for a turn at a ledger"
    - title: Replicas, and how many lead
      width: 6
      queries:
        - expr: count(firebreak_build_info)
          legend: replicas
        - expr: sum(firebreak_leader)
          legend: lead
    - title: Age of what the guard knows
      unit: s
      width: 6
      queries:
        - expr: max(firebreak_watch_staleness_seconds)
          legend: oldest
    - title: Reservations that were tried again
      width: 6
      queries:
        - expr: sum(rate(firebreak_reservation_conflicts_total[$__rate_interval]))
          legend: a second
    - title: Requests without an answer
      about: Told by the API server; what it refused, and what it let through.
      width: 6
      quiet: true
      queries:
        - expr: |-
            sum by (name) (increase(apiserver_admission_webhook_rejection_count{error_type="calling_webhook_error", name=~".+\\.firebreak\\.dev"}[5m]))
          legend: "{{name}} refused"
        - expr: sum by (name) (increase(apiserver_admission_webhook_fail_open_count{name=~".+\\.firebreak\\.dev"}[5m]))
          legend: "{{name}} let through"
- row: Coverage
  panels:
    - title: How each experiment ended last
      about: |-
        When the last run ended that was not skipped. How much of a list of disaster-recovery scenarios is exercised at all
        is told by `firebreak dr coverage`.
      view: table
      unit: dateTimeFromNow
      width: 12
      queries:
        - expr: |-
            1000 * max by (namespace, experiment, database, fault, outcome, reason) (firebreak_last_run_timestamp_seconds{OF})
    - title: Scenarios that a run has passed
      about: Of those that experiments are for, by the annotation that `firebreak dr import` writes.
      view: number
      unit: percentunit
      width: 6
      queries:
        - expr: max by (namespace) (firebreak_scenario_coverage_ratio{namespace=~"$namespace"})
          legend: "{{namespace}}"
    - title: Since an experiment last passed
      view: number
      unit: s
      width: 6
      queries:
        - expr: time() - max by (experiment) (firebreak_schedule_last_success_timestamp_seconds{THESE})
          legend: "{{experiment}}"
