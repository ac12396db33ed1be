# promtool tests: each alert has a firing and a non-firing case. Samples are one minute apart.
rule_files:
  - ../../../../manifests/monitoring/rules.yaml
  - ../../../../manifests/monitoring/former-names.yaml
evaluation_interval: 1m
tests:
  - name: RunFailed fires for 15 minutes after a failed run
    interval: 1m
    input_series:
      - series: 'firebreak_last_run_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", outcome="Failed", reason="RecoveryDeadlineExceeded"}'
        values: '600x120'
    alert_rule_test:
      - eval_time: 20m
        alertname: FirebreakRunFailed
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              fault: 'PodKill'
              reason: 'RecoveryDeadlineExceeded'
              severity: 'warning'
            exp_annotations:
              summary: 'shop/kill failed: RecoveryDeadlineExceeded'
              description: 'The last run of kill on Cluster shop/pg ended with RecoveryDeadlineExceeded. If it injected a fault, scheduled runs stop by default until the experiment is resumed or its spec changes.'
              runbook_url: 'docs/runbook/FirebreakRunFailed.md'
      - eval_time: 26m
        alertname: FirebreakRunFailed
        exp_alerts: []
      - eval_time: 20m
        alertname: FirebreakRunAborted
        exp_alerts: []
  - name: RunOverrun fires 90 seconds after the fault's end time
    interval: 1m
    input_series:
      - series: 'firebreak_run_fault_end_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", run="kill-1"}'
        values: '600x60'
    alert_rule_test:
      - eval_time: 11m
        alertname: FirebreakRunOverrun
        exp_alerts: []
      - eval_time: 12m
        alertname: FirebreakRunOverrun
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              fault: 'PodKill'
              run: 'kill-1'
              severity: 'critical'
            exp_annotations:
              summary: 'PodKill on Cluster shop/pg is active past its end time'
              description: 'The fault of run shop/kill-1 should have ended 2m 0s ago and is still active.'
              runbook_url: 'docs/runbook/FirebreakRunOverrun.md'
  - name: RunInconclusive fires at three inconclusive runs
    interval: 1m
    input_series:
      - series: 'firebreak_runs_total{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", outcome="Inconclusive"}'
        values: '0x10 1x30 2x30 3x60'
    alert_rule_test:
      - eval_time: 1h
        alertname: FirebreakRunInconclusive
        exp_alerts: []
      - eval_time: 2h
        alertname: FirebreakRunInconclusive
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              severity: 'warning'
            exp_annotations:
              summary: 'shop/kill is repeatedly inconclusive'
              description: '3 runs of kill were inconclusive within a week: the fault or the recovery could not be observed.'
              runbook_url: 'docs/runbook/FirebreakRunInconclusive.md'
  - name: RunAborted reports the reason
    interval: 1m
    input_series:
      - series: 'firebreak_last_run_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", outcome="Aborted", reason="ProbeBreach"}'
        values: '600x120'
    alert_rule_test:
      - eval_time: 20m
        alertname: FirebreakRunAborted
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              fault: 'PodKill'
              reason: 'ProbeBreach'
              severity: 'warning'
            exp_annotations:
              summary: 'shop/kill was aborted: ProbeBreach'
              description: 'PodKill on Cluster shop/pg was ended early because of ProbeBreach.'
              runbook_url: 'docs/runbook/FirebreakRunAborted.md'
      - eval_time: 20m
        alertname: FirebreakRunFailed
        exp_alerts: []
  - name: RunAborted ignores aborts by users
    interval: 1m
    input_series:
      - series: 'firebreak_last_run_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", outcome="Aborted", reason="UserAbort"}'
        values: '600x120'
    alert_rule_test:
      - eval_time: 20m
        alertname: FirebreakRunAborted
        exp_alerts: []
  - name: SafetyBreach fires on too few healthy members during a run
    interval: 1m
    input_series:
      - series: 'firebreak_healthy_members{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '3x10 1x50'
      - series: 'firebreak_minimum_members{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '2x60'
      - series: 'firebreak_run_phase{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", run="kill-1", phase="Active"}'
        values: '1x60'
    alert_rule_test:
      - eval_time: 5m
        alertname: FirebreakSafetyBreach
        exp_alerts: []
      - eval_time: 15m
        alertname: FirebreakSafetyBreach
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              severity: 'critical'
            exp_annotations:
              summary: 'Cluster shop/pg has too few healthy members during an experiment'
              description: 'Healthy members of Cluster shop/pg dropped to 1, below the required minimum, during experiment kill.'
              runbook_url: 'docs/runbook/FirebreakSafetyBreach.md'
  - name: SafetyBreach does not fire without a run
    interval: 1m
    input_series:
      - series: 'firebreak_healthy_members{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '1x60'
      - series: 'firebreak_minimum_members{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '2x60'
    alert_rule_test:
      - eval_time: 15m
        alertname: FirebreakSafetyBreach
        exp_alerts: []
  - name: SplitBrain fires for an hour from the counter
    interval: 1m
    input_series:
      - series: 'firebreak_split_brain_events_total{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '0x10 1x200'
    alert_rule_test:
      - eval_time: 5m
        alertname: FirebreakSplitBrain
        exp_alerts: []
      - eval_time: 15m
        alertname: FirebreakSplitBrain
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              severity: 'critical'
            exp_annotations:
              summary: 'More than one member of Cluster shop/pg accepted writes'
              description: 'During experiment kill, more than one member of Cluster shop/pg accepted writes. Writes to one of them may be lost.'
              runbook_url: 'docs/runbook/FirebreakSplitBrain.md'
      - eval_time: 2h
        alertname: FirebreakSplitBrain
        exp_alerts: []
  - name: SplitBrain fires for a day from the last run, without the counter
    interval: 1m
    input_series:
      - series: 'firebreak_last_run_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", outcome="Failed", reason="SplitBrain"}'
        values: '-86100x120'
    alert_rule_test:
      - eval_time: 2m
        alertname: FirebreakSplitBrain
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              severity: 'critical'
            exp_annotations:
              summary: 'More than one member of Cluster shop/pg accepted writes'
              description: 'During experiment kill, more than one member of Cluster shop/pg accepted writes. Writes to one of them may be lost.'
              runbook_url: 'docs/runbook/FirebreakSplitBrain.md'
      - eval_time: 10m
        alertname: FirebreakSplitBrain
        exp_alerts: []
      - eval_time: 2m
        alertname: FirebreakRunFailed
        exp_alerts: []
  - name: DataInconsistency fires for a day from the last run, without the counter
    interval: 1m
    input_series:
      - series: 'firebreak_last_run_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", outcome="Failed", reason="DataInconsistency"}'
        values: '-86100x120'
    alert_rule_test:
      - eval_time: 2m
        alertname: FirebreakDataInconsistency
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              severity: 'critical'
            exp_annotations:
              summary: 'Cluster shop/pg has inconsistent data after experiment kill'
              description: 'Rows that Cluster shop/pg had acknowledged are lost, duplicated or different between members.'
              runbook_url: 'docs/runbook/FirebreakDataInconsistency.md'
      - eval_time: 10m
        alertname: FirebreakDataInconsistency
        exp_alerts: []
      - eval_time: 2m
        alertname: FirebreakRunFailed
        exp_alerts: []
  - name: DataInconsistency fires from the counter when the run is not retained
    interval: 1m
    input_series:
      - series: 'firebreak_data_inconsistencies_total{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '0x10 1x60'
    alert_rule_test:
      - eval_time: 5m
        alertname: FirebreakDataInconsistency
        exp_alerts: []
      - eval_time: 15m
        alertname: FirebreakDataInconsistency
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              severity: 'critical'
            exp_annotations:
              summary: 'Cluster shop/pg has inconsistent data after experiment kill'
              description: 'Rows that Cluster shop/pg had acknowledged are lost, duplicated or different between members.'
              runbook_url: 'docs/runbook/FirebreakDataInconsistency.md'
  - name: WatchBlind fires after 30 seconds without an observation
    interval: 1m
    input_series:
      - series: 'firebreak_run_watched_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", run="kill-1"}'
        values: '0+60x10 600x50'
    alert_rule_test:
      - eval_time: 10m
        alertname: FirebreakWatchBlind
        exp_alerts: []
      - eval_time: 12m
        alertname: FirebreakWatchBlind
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              fault: 'PodKill'
              run: 'kill-1'
              severity: 'critical'
            exp_annotations:
              summary: 'PodKill on Cluster shop/pg is unmonitored'
              description: 'The fault of run shop/kill-1 is active, and firebreak has not observed the database for 2m 0s.'
              runbook_url: 'docs/runbook/FirebreakWatchBlind.md'
  - name: RevertFailed fires until the fault ends
    interval: 1m
    input_series:
      - series: 'firebreak_cleanup_stuck{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '0x10 1x10 0x20'
    alert_rule_test:
      - eval_time: 5m
        alertname: FirebreakRevertFailed
        exp_alerts: []
      - eval_time: 15m
        alertname: FirebreakRevertFailed
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              severity: 'critical'
            exp_annotations:
              summary: 'Failed to revert the fault of kill on Cluster shop/pg'
              description: 'A fault of shop/kill may still be active after firebreak tried to end it. No other experiment starts on Cluster shop/pg until that is resolved.'
              runbook_url: 'docs/runbook/FirebreakRevertFailed.md'
      - eval_time: 25m
        alertname: FirebreakRevertFailed
        exp_alerts: []
  - name: RevertFailed fires for a Job that may have left its fault
    interval: 1m
    input_series:
      - series: 'firebreak_last_run_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="ArbitraryCode", outcome="Error", reason="FaultMayRemain"}'
        values: '60x20'
    alert_rule_test:
      - eval_time: 5m
        alertname: FirebreakRevertFailed
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              severity: 'critical'
            exp_annotations:
              summary: 'Failed to revert the fault of kill on Cluster shop/pg'
              description: 'A fault of shop/kill may still be active after firebreak tried to end it. No other experiment starts on Cluster shop/pg until that is resolved.'
              runbook_url: 'docs/runbook/FirebreakRevertFailed.md'
  - name: Orphans ignores short-lived leftovers
    interval: 1m
    input_series:
      - series: 'firebreak_orphans{kind="NetworkPolicy"}'
        values: '0x10 2x50'
    alert_rule_test:
      - eval_time: 12m
        alertname: FirebreakOrphans
        exp_alerts: []
      - eval_time: 20m
        alertname: FirebreakOrphans
        exp_alerts:
          - exp_labels:
              kind: 'NetworkPolicy'
              severity: 'warning'
            exp_annotations:
              summary: 'Leftover chaos objects of kind NetworkPolicy: 2'
              description: 'NetworkPolicy objects belong to finished runs and cannot be deleted, or are labelled as chaos and are more than an hour old.'
              runbook_url: 'docs/runbook/FirebreakOrphans.md'
  - name: PostRunUnhealthy fires on missing members after a run
    interval: 1m
    input_series:
      - series: 'firebreak_healthy_members{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '2x200'
      - series: 'firebreak_desired_members{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '3x200'
      - series: 'firebreak_last_run_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", outcome="Passed", reason="Recovered"}'
        values: '600x120'
    alert_rule_test:
      - eval_time: 20m
        alertname: FirebreakPostRunUnhealthy
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              database: 'Cluster shop/pg'
              severity: 'critical'
            exp_annotations:
              summary: 'Cluster shop/pg is unhealthy after an experiment'
              description: 'An experiment on Cluster shop/pg ended within the last hour, and only 2 of its members are healthy.'
              runbook_url: 'docs/runbook/FirebreakPostRunUnhealthy.md'
      - eval_time: 90m
        alertname: FirebreakPostRunUnhealthy
        exp_alerts: []
  - name: PostRunUnhealthy does not fire during the next run
    interval: 1m
    input_series:
      - series: 'firebreak_healthy_members{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '2x60'
      - series: 'firebreak_desired_members{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '3x60'
      - series: 'firebreak_last_run_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", outcome="Passed", reason="Recovered"}'
        values: '600x120'
      - series: 'firebreak_run_phase{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", run="kill-1", phase="Verifying"}'
        values: '1x60'
    alert_rule_test:
      - eval_time: 20m
        alertname: FirebreakPostRunUnhealthy
        exp_alerts: []
  - name: RecoverySlow fires for a day
    interval: 1m
    input_series:
      - series: 'firebreak_last_recovery_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '150x120'
      - series: 'firebreak_recovery_deadline_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '120x120'
      - series: 'firebreak_last_run_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", outcome="Failed", reason="RecoveryDeadlineExceeded"}'
        values: '-86100x120'
    alert_rule_test:
      - eval_time: 2m
        alertname: FirebreakRecoverySlow
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              fault: 'PodKill'
              severity: 'warning'
            exp_annotations:
              summary: 'Cluster shop/pg took 2m 30s to recover'
              description: 'Cluster shop/pg missed its recovery deadline after PodKill in experiment kill.'
              runbook_url: 'docs/runbook/FirebreakRecoverySlow.md'
      - eval_time: 10m
        alertname: FirebreakRecoverySlow
        exp_alerts: []
  - name: RecoveryObjective fires when 5 of 20 recoveries are slow, with le="300.0"
    interval: 1m
    input_series:
      - series: 'firebreak_recoveries_total{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", outcome="InTime"}'
        values: '0+1x20 20x60'
      - series: 'firebreak_recovery_seconds_bucket{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", le="300.0"}'
        values: '0+1x15 15x65'
    alert_rule_test:
      - eval_time: 10m
        alertname: FirebreakRecoveryObjective
        exp_alerts: []
      - eval_time: 1h
        alertname: FirebreakRecoveryObjective
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              database: 'Cluster shop/pg'
              severity: 'warning'
            exp_annotations:
              summary: 'Cluster shop/pg is missing its recovery time objective'
              description: 'Only 75% of the recoveries of Cluster shop/pg took five minutes or less.'
              runbook_url: 'docs/runbook/FirebreakRecoveryObjective.md'
  - name: RecoveryObjective does not fire when all recoveries are fast, with le="300"
    interval: 1m
    input_series:
      - series: 'firebreak_recoveries_total{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", outcome="InTime"}'
        values: '0+1x30 30x60'
      - series: 'firebreak_recovery_seconds_bucket{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", le="300"}'
        values: '0+1x30 30x60'
    alert_rule_test:
      - eval_time: 1h
        alertname: FirebreakRecoveryObjective
        exp_alerts: []
  - name: RpoBreach is critical on data loss
    interval: 1m
    input_series:
      - series: 'firebreak_data_loss_bytes_total{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '0x10 4096x60'
    alert_rule_test:
      - eval_time: 5m
        alertname: FirebreakRpoBreach
        exp_alerts: []
      - eval_time: 15m
        alertname: FirebreakRpoBreach
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              severity: 'critical'
            exp_annotations:
              summary: 'Cluster shop/pg lost data'
              description: 'Cluster shop/pg lost 4kiB of acknowledged data during experiment kill.'
              runbook_url: 'docs/runbook/FirebreakRpoBreach.md'
  - name: RpoBreach warns of an old backup during a run
    interval: 1m
    input_series:
      - series: 'firebreak_last_backup_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '-93600x60'
      - series: 'firebreak_run_phase{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", run="kill-1", phase="Active"}'
        values: '1x60'
    alert_rule_test:
      - eval_time: 15m
        alertname: FirebreakRpoBreach
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              database: 'Cluster shop/pg'
              severity: 'warning'
            exp_annotations:
              summary: 'Cluster shop/pg has no recent backup during an experiment'
              description: 'Experiment kill is running on Cluster shop/pg, whose latest backup is 1d 2h 15m 0s old.'
              runbook_url: 'docs/runbook/FirebreakRpoBreach.md'
  - name: RpoBreach ignores an old backup without a run
    interval: 1m
    input_series:
      - series: 'firebreak_last_backup_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '-93600x60'
    alert_rule_test:
      - eval_time: 15m
        alertname: FirebreakRpoBreach
        exp_alerts: []
  - name: ScheduleMissed fires on an unhandled tick
    interval: 1m
    input_series:
      - series: 'firebreak_schedule_next_tick_timestamp_seconds{namespace="shop", experiment="kill"}'
        values: '600x60'
    alert_rule_test:
      - eval_time: 15m
        alertname: FirebreakScheduleMissed
        exp_alerts: []
      - eval_time: 25m
        alertname: FirebreakScheduleMissed
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              severity: 'warning'
            exp_annotations:
              summary: 'shop/kill missed a scheduled run'
              description: 'firebreak did not handle a tick of kill, or handled it too late.'
              runbook_url: 'docs/runbook/FirebreakScheduleMissed.md'
  - name: ScheduleMissed fires on a tick that was handled too late
    interval: 1m
    input_series:
      - series: 'firebreak_schedule_ticks_total{namespace="shop", experiment="kill", outcome="TooLate"}'
        values: '0x10 1x60'
      - series: 'firebreak_schedule_ticks_total{namespace="shop", experiment="kill", outcome="Started"}'
        values: '0+1x60'
    alert_rule_test:
      - eval_time: 5m
        alertname: FirebreakScheduleMissed
        exp_alerts: []
      - eval_time: 15m
        alertname: FirebreakScheduleMissed
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              severity: 'warning'
            exp_annotations:
              summary: 'shop/kill missed a scheduled run'
              description: 'firebreak did not handle a tick of kill, or handled it too late.'
              runbook_url: 'docs/runbook/FirebreakScheduleMissed.md'
  - name: ScheduleStale fires after more than two ticks without a passing run
    interval: 1m
    input_series:
      - series: 'firebreak_schedule_period_seconds{namespace="shop", experiment="kill"}'
        values: '600x60'
      - series: 'firebreak_schedule_last_success_timestamp_seconds{namespace="shop", experiment="kill"}'
        values: '300x60'
      - series: 'firebreak_schedule_created_timestamp_seconds{namespace="shop", experiment="kill"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 25m
        alertname: FirebreakScheduleStale
        exp_alerts: []
      - eval_time: 40m
        alertname: FirebreakScheduleStale
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              severity: 'warning'
            exp_annotations:
              summary: 'shop/kill has not passed for 35m 0s'
              description: 'Experiment kill has had no passing run for more than two ticks of its schedule.'
              runbook_url: 'docs/runbook/FirebreakScheduleStale.md'
  - name: SuiteOverdue counts the overdue databases of a namespace
    interval: 1m
    input_series:
      - series: 'firebreak_suite_database{suite="monthly", namespace="shop", database="Cluster shop/orders", state="Due", overdue="true"}'
        values: '1x20'
      - series: 'firebreak_suite_database{suite="monthly", namespace="shop", database="Cluster shop/carts", state="Due", overdue="false"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 2m
        alertname: FirebreakSuiteOverdue
        exp_alerts: []
      - eval_time: 10m
        alertname: FirebreakSuiteOverdue
        exp_alerts:
          - exp_labels:
              suite: 'monthly'
              namespace: 'shop'
              severity: 'warning'
            exp_annotations:
              summary: 'Suite monthly is not proving 1 of the databases in shop'
              description: "They have been unproven for longer than the suite's period, or their last three runs proved nothing."
              runbook_url: 'docs/runbook/FirebreakSuiteOverdue.md'
  - name: ScheduleStale fires for an experiment that has never passed
    interval: 1m
    input_series:
      - series: 'firebreak_schedule_period_seconds{namespace="shop", experiment="kill"}'
        values: '600x60'
      - series: 'firebreak_schedule_created_timestamp_seconds{namespace="shop", experiment="kill"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 20m
        alertname: FirebreakScheduleStale
        exp_alerts: []
      - eval_time: 40m
        alertname: FirebreakScheduleStale
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              experiment: 'kill'
              severity: 'warning'
            exp_annotations:
              summary: 'shop/kill has not passed for 40m 0s'
              description: 'Experiment kill has had no passing run for more than two ticks of its schedule.'
              runbook_url: 'docs/runbook/FirebreakScheduleStale.md'
  - name: EmergencyStopEngaged fires after a day
    interval: 1m
    input_series:
      - series: 'firebreak_emergency_stop_timestamp_seconds'
        values: '-86100x60'
    alert_rule_test:
      - eval_time: 2m
        alertname: FirebreakEmergencyStopEngaged
        exp_alerts: []
      - eval_time: 10m
        alertname: FirebreakEmergencyStopEngaged
        exp_alerts:
          - exp_labels:
              severity: 'info'
            exp_annotations:
              summary: 'An EmergencyStop has been active for 1d 0h 5m 0s'
              description: 'All chaos in the scope of an EmergencyStop is denied. It may have been forgotten.'
              runbook_url: 'docs/runbook/FirebreakEmergencyStopEngaged.md'
  - name: LiveChaosBreach fires while a breach lasts, but not for one that ends at once
    interval: 1m
    input_series:
      - series: 'firebreak_live_chaos_breach{namespace="shop", kind="PodChaos", name="fail", policy="default-databases", reason="PrimaryAtRisk"}'
        values: '_x5 1 stale _x3 1x9 stale'
    alert_rule_test:
      - eval_time: 5m
        alertname: FirebreakLiveChaosBreach
        exp_alerts: []
      - eval_time: 6m
        alertname: FirebreakLiveChaosBreach
        exp_alerts: []
      - eval_time: 11m
        alertname: FirebreakLiveChaosBreach
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              kind: 'PodChaos'
              name: 'fail'
              policy: 'default-databases'
              reason: 'PrimaryAtRisk'
              severity: 'critical'
            exp_annotations:
              summary: 'PodChaos fail breaches policy default-databases'
              description: 'PodChaos fail is still live, and violates policy default-databases with PrimaryAtRisk.'
              runbook_url: 'docs/runbook/FirebreakLiveChaosBreach.md'
      - eval_time: 21m
        alertname: FirebreakLiveChaosBreach
        exp_alerts: []
  - name: ChaosScheduleStalled fires after five minutes, until the Schedule is restarted
    interval: 1m
    input_series:
      - series: 'firebreak_chaos_schedule_stalled{namespace="shop", name="nightly"}'
        values: '1x19 stale'
    alert_rule_test:
      - eval_time: 4m
        alertname: FirebreakChaosScheduleStalled
        exp_alerts: []
      - eval_time: 10m
        alertname: FirebreakChaosScheduleStalled
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              name: 'nightly'
              severity: 'warning'
            exp_annotations:
              summary: 'Chaos Mesh Schedule shop/nightly has stalled'
              description: 'Schedule nightly has missed a tick, and creates no more runs until it is updated.'
              runbook_url: 'docs/runbook/FirebreakChaosScheduleStalled.md'
      - eval_time: 21m
        alertname: FirebreakChaosScheduleStalled
        exp_alerts: []
  - name: GuardDown fires when no replica is scraped
    interval: 1m
    alert_rule_test:
      - eval_time: 2m
        alertname: FirebreakGuardDown
        exp_alerts: []
      - eval_time: 10m
        alertname: FirebreakGuardDown
        exp_alerts:
          - exp_labels:
              severity: 'critical'
            exp_annotations:
              summary: 'firebreak is unreachable or has no leader'
              description: 'For five minutes, no replica was scraped, there was no leader, or the API server failed to call the webhook.'
              runbook_url: 'docs/runbook/FirebreakGuardDown.md'
  - name: GuardDown does not fire with replicas and a leader
    interval: 1m
    input_series:
      - series: 'firebreak_build_info{version="1"}'
        values: '1x60'
      - series: 'firebreak_leader{instance="a"}'
        values: '1x60'
      - series: 'firebreak_leader{instance="b"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 10m
        alertname: FirebreakGuardDown
        exp_alerts: []
  - name: GuardDown fires without a leader
    interval: 1m
    input_series:
      - series: 'firebreak_build_info{version="1"}'
        values: '1x60'
      - series: 'firebreak_leader{instance="a"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 10m
        alertname: FirebreakGuardDown
        exp_alerts:
          - exp_labels:
              severity: 'critical'
            exp_annotations:
              summary: 'firebreak is unreachable or has no leader'
              description: 'For five minutes, no replica was scraped, there was no leader, or the API server failed to call the webhook.'
              runbook_url: 'docs/runbook/FirebreakGuardDown.md'
  - name: GuardDown fires when webhook calls fail
    interval: 1m
    input_series:
      - series: 'firebreak_build_info{version="1"}'
        values: '1x60'
      - series: 'firebreak_leader{instance="a"}'
        values: '1x60'
      - series: 'apiserver_admission_webhook_rejection_count{name="create.chaos.firebreak.dev", error_type="calling_webhook_error"}'
        values: '0+1x60'
    alert_rule_test:
      - eval_time: 20m
        alertname: FirebreakGuardDown
        exp_alerts:
          - exp_labels:
              severity: 'critical'
            exp_annotations:
              summary: 'firebreak is unreachable or has no leader'
              description: 'For five minutes, no replica was scraped, there was no leader, or the API server failed to call the webhook.'
              runbook_url: 'docs/runbook/FirebreakGuardDown.md'
  - name: GuardDown does not fire for two timeouts on ordinary pods
    interval: 1m
    input_series:
      - series: 'firebreak_build_info{version="1"}'
        values: '1x60'
      - series: 'firebreak_leader{instance="a"}'
        values: '1x60'
      - series: 'apiserver_admission_webhook_fail_open_count{job="api", name="create.program.firebreak.dev"}'
        values: '0x9 1x2 2x30'
    alert_rule_test:
      - eval_time: 15m
        alertname: FirebreakGuardDown
        exp_alerts: []
      - eval_time: 16m
        alertname: FirebreakGuardDown
        exp_alerts: []
  - name: WebhookMissing fires for a needed configuration, and not for one that was never on
    interval: 1m
    input_series:
      - series: 'firebreak_webhook_configuration{kind="ValidatingWebhookConfiguration", name="firebreak-data", state="Missing"}'
        values: '1x30'
      - series: 'firebreak_webhook_configuration{kind="ValidatingWebhookConfiguration", name="firebreak-deletions", state="Off"}'
        values: '1x30'
    alert_rule_test:
      - eval_time: 2m
        alertname: FirebreakWebhookMissing
        exp_alerts: []
      - eval_time: 10m
        alertname: FirebreakWebhookMissing
        exp_alerts:
          - exp_labels:
              kind: 'ValidatingWebhookConfiguration'
              name: 'firebreak-data'
              severity: 'critical'
            exp_annotations:
              summary: 'ValidatingWebhookConfiguration firebreak-data is not in force'
              description: 'It is missing, lifted or unreadable, so its requests may not reach firebreak.'
              runbook_url: 'docs/runbook/FirebreakWebhookMissing.md'
  - name: WebhookMissing fires for an optional configuration that was deleted
    interval: 1m
    input_series:
      - series: 'firebreak_webhook_configuration{kind="ValidatingWebhookConfiguration", name="firebreak-deletions", state="Present"}'
        values: '1x9 stale'
      - series: 'firebreak_webhook_configuration{kind="ValidatingWebhookConfiguration", name="firebreak-deletions", state="Off"}'
        values: '_x10 1x30'
    alert_rule_test:
      - eval_time: 9m
        alertname: FirebreakWebhookMissing
        exp_alerts: []
      - eval_time: 20m
        alertname: FirebreakWebhookMissing
        exp_alerts:
          - exp_labels:
              kind: 'ValidatingWebhookConfiguration'
              name: 'firebreak-deletions'
              severity: 'critical'
            exp_annotations:
              summary: 'ValidatingWebhookConfiguration firebreak-deletions is not in force'
              description: 'It is missing, lifted or unreadable, so its requests may not reach firebreak.'
              runbook_url: 'docs/runbook/FirebreakWebhookMissing.md'
  - name: DeletionNotJudged fires for the first failure and for a later one
    interval: 1m
    input_series:
      - series: 'up{job="api"}'
        values: '1x200'
      - series: 'apiserver_admission_webhook_fail_open_count{job="api", name="delete.resource.firebreak.dev"}'
        values: '_x40 1x60 2x60'
      - series: 'apiserver_admission_webhook_fail_open_count{job="api", name="delete.pod.firebreak.dev"}'
        values: '0+1x200'
    alert_rule_test:
      - eval_time: 39m
        alertname: FirebreakDeletionNotJudged
        exp_alerts: []
      - eval_time: 41m
        alertname: FirebreakDeletionNotJudged
        exp_alerts:
          - exp_labels:
              name: 'delete.resource.firebreak.dev'
              severity: 'warning'
            exp_annotations:
              summary: 'A deletion was admitted without a verdict'
              description: 'The API server failed to call delete.resource.firebreak.dev, so a database may have been deleted without a record.'
              runbook_url: 'docs/runbook/FirebreakDeletionNotJudged.md'
      - eval_time: 90m
        alertname: FirebreakDeletionNotJudged
        exp_alerts: []
      - eval_time: 103m
        alertname: FirebreakDeletionNotJudged
        exp_alerts:
          - exp_labels:
              name: 'delete.resource.firebreak.dev'
              severity: 'warning'
            exp_annotations:
              summary: 'A deletion was admitted without a verdict'
              description: 'The API server failed to call delete.resource.firebreak.dev, so a database may have been deleted without a record.'
              runbook_url: 'docs/runbook/FirebreakDeletionNotJudged.md'
  - name: ReservationsFailing fires for failures that go on, and not for a single one
    interval: 1m
    input_series:
      - series: 'firebreak_reservation_failures_total'
        values: '0 1x30 2+12x30'
    alert_rule_test:
      - eval_time: 14m
        alertname: FirebreakReservationsFailing
        exp_alerts: []
      - eval_time: 50m
        alertname: FirebreakReservationsFailing
        exp_alerts:
          - exp_labels:
              severity: 'warning'
            exp_annotations:
              summary: 'firebreak cannot write its ledgers'
              description: 'Chaos is denied, and so is the removal of a healthy member of a replicated database. Drains wait.'
              runbook_url: 'docs/runbook/FirebreakReservationsFailing.md'
  - name: DrainHeld fires for a drain that keeps being denied, and not for one that waits three minutes
    interval: 1m
    input_series:
      - series: 'firebreak_evictions_denied_total{node="n1", namespace="kv", database="StatefulSet kv/etcd", reason="DatabaseUnhealthy"}'
        values: '1+12x30'
      - series: 'firebreak_evictions_denied_total{node="n2", namespace="kv", database="StatefulSet kv/etcd", reason="DatabaseUnhealthy"}'
        values: '1+12x3 37x27'
    alert_rule_test:
      - eval_time: 8m
        alertname: FirebreakDrainHeld
        exp_alerts: []
      - eval_time: 12m
        alertname: FirebreakDrainHeld
        exp_alerts:
          - exp_labels:
              severity: 'warning'
              node: 'n1'
              namespace: 'kv'
              database: 'StatefulSet kv/etcd'
              reason: 'DatabaseUnhealthy'
            exp_annotations:
              summary: 'firebreak has held up the drain of n1 for ten minutes'
              description: 'It denies an eviction as DatabaseUnhealthy, for the sake of StatefulSet kv/etcd.'
              runbook_url: 'docs/runbook/FirebreakDrainHeld.md'
  - name: CertificateExpiring fires six days before expiry
    interval: 1m
    input_series:
      - series: 'firebreak_webhook_certificate_expiry_timestamp_seconds'
        values: '520200x60'
    alert_rule_test:
      - eval_time: 5m
        alertname: FirebreakCertificateExpiring
        exp_alerts: []
      - eval_time: 30m
        alertname: FirebreakCertificateExpiring
        exp_alerts:
          - exp_labels:
              severity: 'warning'
            exp_annotations:
              summary: 'The webhook''s serving certificate expires in 6d 0h 0m 0s'
              description: 'After it expires, the API server cannot call the webhook and rejects chaos objects.'
              runbook_url: 'docs/runbook/FirebreakCertificateExpiring.md'
  - name: ClockSkew fires for the replica whose clock is behind
    interval: 1m
    input_series:
      - series: 'firebreak_clock_timestamp_seconds{instance="a"}'
        values: '-10+60x60'
      - series: 'firebreak_clock_timestamp_seconds{instance="b"}'
        values: '1+60x60'
    alert_rule_test:
      - eval_time: 2m
        alertname: FirebreakClockSkew
        exp_alerts: []
      - eval_time: 20m
        alertname: FirebreakClockSkew
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'The clock of a is off by 10s'
              description: 'Ticks, deadlines and policy windows use the leader''s clock.'
              runbook_url: 'docs/runbook/FirebreakClockSkew.md'
  - name: OutOfSight fires for the replica whose cache is stale
    interval: 1m
    input_series:
      - series: 'firebreak_watch_staleness_seconds{instance="a"}'
        values: '200x60'
      - series: 'firebreak_watch_staleness_seconds{instance="b"}'
        values: '60x60'
    alert_rule_test:
      - eval_time: 2m
        alertname: FirebreakOutOfSight
        exp_alerts: []
      - eval_time: 10m
        alertname: FirebreakOutOfSight
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'The watch cache of a is 3m 20s out of date'
              description: 'This replica denies all chaos, because it cannot determine what would be affected.'
              runbook_url: 'docs/runbook/FirebreakOutOfSight.md'
  - name: ControllerNotRecognized fires for 15 minutes
    interval: 1m
    input_series:
      - series: 'firebreak_unrecognized_controller_timestamp_seconds{instance="a", account="system:serviceaccount:tools:split", cause="RepeatedDenials"}'
        values: '60x60'
    alert_rule_test:
      - eval_time: 2m
        alertname: FirebreakControllerNotRecognized
        exp_alerts:
          - exp_labels:
              account: 'system:serviceaccount:tools:split'
              cause: 'RepeatedDenials'
              severity: 'warning'
            exp_annotations:
              summary: 'system:serviceaccount:tools:split is not recognized as a controller (RepeatedDenials)'
              description: 'If it is a chaos tool''s controller, add it to the accounts.tools setting. Until then, only updates that save records are admitted from it.'
              runbook_url: 'docs/runbook/FirebreakControllerNotRecognized.md'
      - eval_time: 20m
        alertname: FirebreakControllerNotRecognized
        exp_alerts: []
  - name: BackupStale fires after 5m across a change of leader, not for an accepted risk, and ends
    interval: 30s
    input_series:
      - series: 'firebreak_database_backup_problem{namespace="shop", database="Cluster shop/pg", problem="Stale", accepted="false"}'
        values: '1x3 stale 1x10 stale'
      - series: 'firebreak_database_backup_problem{namespace="shop", database="Cluster shop/accepted", problem="Stale", accepted="true"}'
        values: '1x200'
    alert_rule_test:
      - eval_time: 4m
        alertname: FirebreakBackupStale
        exp_alerts: []
      - eval_time: 6m
        alertname: FirebreakBackupStale
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              database: 'Cluster shop/pg'
              severity: 'warning'
            exp_annotations:
              summary: 'The latest backup of Cluster shop/pg is older than its schedule allows'
              description: 'No backup of Cluster shop/pg has succeeded for more than 26 hours, and one is overdue.'
              runbook_url: 'docs/runbook/FirebreakBackupStale.md'
      - eval_time: 11m
        alertname: FirebreakBackupStale
        exp_alerts: []
  - name: BackupMissing fires after 15m across a change of leader, not for an accepted risk, and ends
    interval: 30s
    input_series:
      - series: 'firebreak_database_backup_problem{namespace="shop", database="Cluster shop/pg", problem="Unusable", accepted="false"}'
        values: '1x3 stale 1x30 stale'
      - series: 'firebreak_database_backup_problem{namespace="shop", database="Cluster shop/accepted", problem="Unusable", accepted="true"}'
        values: '1x200'
      - series: 'firebreak_database_backup_problem{namespace="shop", database="Cluster shop/new", problem="New", accepted="false"}'
        values: '1x200'
      - series: 'firebreak_database_backup_problem{namespace="shop", database="Cluster shop/other", problem="Unknown", accepted="false"}'
        values: '1x200'
    alert_rule_test:
      - eval_time: 14m
        alertname: FirebreakBackupMissing
        exp_alerts: []
      - eval_time: 16m
        alertname: FirebreakBackupMissing
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              database: 'Cluster shop/pg'
              severity: 'warning'
            exp_annotations:
              summary: 'Cluster shop/pg has no backup'
              description: 'Cluster shop/pg has no backup that a restore could use.'
              runbook_url: 'docs/runbook/FirebreakBackupMissing.md'
      - eval_time: 21m
        alertname: FirebreakBackupMissing
        exp_alerts: []
  - name: ArchiveFailing fires after 5m across a change of leader, not for an accepted risk, and ends
    interval: 30s
    input_series:
      - series: 'firebreak_database_backup_problem{namespace="shop", database="Cluster shop/pg", problem="Archive", accepted="false"}'
        values: '1x3 stale 1x10 stale'
      - series: 'firebreak_database_backup_problem{namespace="shop", database="Cluster shop/accepted", problem="Archive", accepted="true"}'
        values: '1x200'
    alert_rule_test:
      - eval_time: 4m
        alertname: FirebreakArchiveFailing
        exp_alerts: []
      - eval_time: 6m
        alertname: FirebreakArchiveFailing
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              database: 'Cluster shop/pg'
              severity: 'warning'
            exp_annotations:
              summary: 'The log archive of Cluster shop/pg fails or has stalled'
              description: 'Recent writes to Cluster shop/pg are in no backup, and the log that waits can fill its volume.'
              runbook_url: 'docs/runbook/FirebreakArchiveFailing.md'
      - eval_time: 11m
        alertname: FirebreakArchiveFailing
        exp_alerts: []
  - name: BackupsStopped fires after 1h across a change of leader, not for an accepted risk, and ends
    interval: 30s
    input_series:
      - series: 'firebreak_database_backup_problem{namespace="shop", database="Cluster shop/pg", problem="Stuck", accepted="false"}'
        values: '1x3 stale 1x120 stale'
      - series: 'firebreak_database_backup_problem{namespace="shop", database="Cluster shop/accepted", problem="Stuck", accepted="true"}'
        values: '1x200'
    alert_rule_test:
      - eval_time: 59m
        alertname: FirebreakBackupsStopped
        exp_alerts: []
      - eval_time: 61m
        alertname: FirebreakBackupsStopped
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              database: 'Cluster shop/pg'
              severity: 'warning'
            exp_annotations:
              summary: 'The backups of Cluster shop/pg have stopped'
              description: 'Cluster shop/pg has no schedule that works, or a backup that is stuck.'
              runbook_url: 'docs/runbook/FirebreakBackupsStopped.md'
      - eval_time: 66m
        alertname: FirebreakBackupsStopped
        exp_alerts: []
  - name: VolumeAlmostFull fires for the claim of a database only, and ends when that has grown
    interval: 30s
    input_series:
      - series: 'firebreak_database_claim{namespace="shop", database="Cluster shop/pg", persistentvolumeclaim="pg-1-wal"}'
        values: '1x40'
      - series: 'kubelet_volume_stats_available_bytes{namespace="shop", persistentvolumeclaim="pg-1-wal", node="a"}'
        values: '10x14 110x25'
      - series: 'kubelet_volume_stats_capacity_bytes{namespace="shop", persistentvolumeclaim="pg-1-wal", node="a"}'
        values: '100x14 200x25'
      - series: 'kubelet_volume_stats_available_bytes{namespace="shop", persistentvolumeclaim="uploads", node="a"}'
        values: '1x40'
      - series: 'kubelet_volume_stats_capacity_bytes{namespace="shop", persistentvolumeclaim="uploads", node="a"}'
        values: '100x40'
    alert_rule_test:
      - eval_time: 4m
        alertname: FirebreakVolumeAlmostFull
        exp_alerts: []
      - eval_time: 6m
        alertname: FirebreakVolumeAlmostFull
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              database: 'Cluster shop/pg'
              persistentvolumeclaim: 'pg-1-wal'
              severity: 'critical'
            exp_annotations:
              summary: 'A volume of Cluster shop/pg is almost full'
              description: 'The claim pg-1-wal is 90% full. A database stops when its volume is.'
              runbook_url: 'docs/runbook/FirebreakVolumeAlmostFull.md'
      - eval_time: 10m
        alertname: FirebreakVolumeAlmostFull
        exp_alerts: []
  - name: ReleasedVolumesOld fires for an old volume only, and ends when that is freed
    interval: 30s
    input_series:
      - series: 'firebreak_released_volume{namespace="shop", claim="pg-1", volume="a", old="true"}'
        values: '1x124 stale'
      - series: 'firebreak_released_volume{namespace="blog", claim="pg-1", volume="b", old="false"}'
        values: '1x200'
    alert_rule_test:
      - eval_time: 59m
        alertname: FirebreakReleasedVolumesOld
        exp_alerts: []
      - eval_time: 61m
        alertname: FirebreakReleasedVolumesOld
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              severity: 'warning'
            exp_annotations:
              summary: 'Volumes from shop have been released for over a week'
              description: 'They still cost their full size, and hold the deleted data.'
              runbook_url: 'docs/runbook/FirebreakReleasedVolumesOld.md'
      - eval_time: 66m
        alertname: FirebreakReleasedVolumesOld
        exp_alerts: []
  - name: RestoreDrillFailed fires after 5m across a change of leader, not for an accepted risk, and ends
    interval: 30s
    input_series:
      - series: 'firebreak_database_backup_problem{namespace="shop", database="Cluster shop/pg", problem="DrillFailed", accepted="false"}'
        values: '1x3 stale 1x10 stale'
      - series: 'firebreak_database_backup_problem{namespace="shop", database="Cluster shop/accepted", problem="DrillFailed", accepted="true"}'
        values: '1x200'
    alert_rule_test:
      - eval_time: 4m
        alertname: FirebreakRestoreDrillFailed
        exp_alerts: []
      - eval_time: 6m
        alertname: FirebreakRestoreDrillFailed
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              database: 'Cluster shop/pg'
              severity: 'warning'
            exp_annotations:
              summary: 'The latest restore drill of Cluster shop/pg failed'
              description: 'The backups of Cluster shop/pg are not known to restore.'
              runbook_url: 'docs/runbook/FirebreakRestoreDrillFailed.md'
      - eval_time: 11m
        alertname: FirebreakRestoreDrillFailed
        exp_alerts: []
  - name: BackupsPending fires after 15 minutes, and ends with the injection
    interval: 1m
    input_series:
      - series: 'firebreak_database_backups_pending{namespace="shop", database="Cluster shop/pg"}'
        values: '1x20 stale'
    alert_rule_test:
      - eval_time: 10m
        alertname: FirebreakBackupsPending
        exp_alerts: []
      - eval_time: 18m
        alertname: FirebreakBackupsPending
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              database: 'Cluster shop/pg'
              severity: 'warning'
            exp_annotations:
              summary: 'Cluster shop/pg has not got its default backups'
              description: 'Cluster shop/pg was created under BackupDefaults, which could not add backups to it.'
              runbook_url: 'docs/runbook/FirebreakBackupsPending.md'
      - eval_time: 25m
        alertname: FirebreakBackupsPending
        exp_alerts: []
  - name: RestoreTestStale fires after 32 days
    interval: 5m
    input_series:
      - series: 'firebreak_database_restore_test_timestamp_seconds{namespace="shop", database="Cluster shop/pg"}'
        values: '-2761200x30'
    alert_rule_test:
      - eval_time: 55m
        alertname: FirebreakRestoreTestStale
        exp_alerts: []
      - eval_time: 2h
        alertname: FirebreakRestoreTestStale
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              database: 'Cluster shop/pg'
              severity: 'warning'
            exp_annotations:
              summary: 'Cluster shop/pg last passed a restore drill 32d 1h 0m 0s ago'
              description: 'The current backups of Cluster shop/pg are not known to restore.'
              runbook_url: 'docs/runbook/FirebreakRestoreTestStale.md'
  - name: NotificationsFailing fires after 15 minutes, and not for a single failure
    interval: 1m
    input_series:
      - series: 'firebreak_notification_failures{route="shop"}'
        values: '3x30'
      - series: 'firebreak_notification_failures{route="audit"}'
        values: '1x30'
    alert_rule_test:
      - eval_time: 10m
        alertname: FirebreakNotificationsFailing
        exp_alerts: []
      - eval_time: 20m
        alertname: FirebreakNotificationsFailing
        exp_alerts:
          - exp_labels:
              route: 'shop'
              severity: 'warning'
            exp_annotations:
              summary: 'NotificationRoute shop cannot deliver'
              description: 'Deliveries of shop have been failing for 15 minutes.'
              runbook_url: 'docs/runbook/FirebreakNotificationsFailing.md'
  - name: FaultActive fires while a fault is active, not during preflight
    interval: 1m
    input_series:
      - series: 'firebreak_run_phase{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", run="kill-1", phase="Preflight"}'
        values: '1x10 0x50'
      - series: 'firebreak_run_phase{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", run="kill-1", phase="Active"}'
        values: '0x10 1x50'
    alert_rule_test:
      - eval_time: 5m
        alertname: FirebreakFaultActive
        exp_alerts: []
      - eval_time: 15m
        alertname: FirebreakFaultActive
        exp_alerts:
          - exp_labels:
              namespace: 'shop'
              database: 'Cluster shop/pg'
              severity: 'none'
            exp_annotations:
              summary: 'An experiment is running on Cluster shop/pg'
              description: 'Other alerts for Cluster shop/pg are expected while this one fires.'
              runbook_url: 'docs/runbook/FirebreakFaultActive.md'

  - name: the former names count dependency failures, name the missed pod, and show outcomes
    interval: 1m
    input_series:
      - series: 'firebreak_injections_total{namespace="ai", experiment="s3-dependency-unreachable", fault="NetworkPartition", outcome="Confirmed"}'
        values: '2x5'
      - series: 'firebreak_injections_total{namespace="ai", experiment="standby-partition", fault="NetworkPartition", outcome="Confirmed"}'
        values: '3x5'
      - series: 'firebreak_missed_targets_total{namespace="shop", target="pg-1", fault="PodKill"}'
        values: '1x5'
      - series: 'firebreak_missed_targets_total{namespace="shop", target="pg-2", fault="CpuStress"}'
        values: '1x5'
      - series: 'firebreak_run_phase{namespace="shop", experiment="kill", fault="PodKill", run="kill-2", phase="Active"}'
        values: '1x5'
      - series: 'firebreak_last_run_timestamp_seconds{namespace="shop", experiment="kill", fault="PodKill", outcome="Failed"}'
        values: '60x5'
    promql_expr_test:
      - expr: chaos_dependency_failures_created_total
        eval_time: 3m
        exp_samples:
          - labels: 'chaos_dependency_failures_created_total{scenario="s3-dependency-unreachable", failure_type="NetworkPartition"}'
            value: 2
      - expr: chaos_pod_kill_failures_total
        eval_time: 3m
        exp_samples:
          - labels: 'chaos_pod_kill_failures_total{namespace="shop", pod_name="pg-1"}'
            value: 1
      - expr: chaos_experiment_status
        eval_time: 3m
        exp_samples:
          - labels: 'chaos_experiment_status{experiment_type="PodKill", status="Active"}'
            value: 1
          - labels: 'chaos_experiment_status{experiment_type="PodKill", status="Failed"}'
            value: 1
