# What the alerts do, for promtool: each is seen to fire and to be silent. A minute is between two numbers of a series.
rule_files:
  - ../../manifests/monitoring/rules.yaml
evaluation_interval: 1m
tests:
  - name: a run that failed is told for a quarter of an hour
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
              description: 'The last run of kill on Cluster shop/pg ended with RecoveryDeadlineExceeded. Where it injected a fault, ticks start nothing until its spec is changed, unless it says otherwise.'
              runbook_url: 'docs/runbook/FirebreakRunFailed.md'
      - eval_time: 26m
        alertname: FirebreakRunFailed
        exp_alerts: []
      - eval_time: 20m
        alertname: FirebreakRunAborted
        exp_alerts: []
  - name: a fault has a minute and a half beyond its end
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
              summary: 'PodKill on Cluster shop/pg goes on past its end'
              description: 'The fault of shop/kill-1 should have ended 2m 0s ago, and nobody has ended it.'
              runbook_url: 'docs/runbook/FirebreakRunOverrun.md'
  - name: one inconclusive run is bad luck and three are none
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
              summary: 'shop/kill tells nothing'
              description: '3 runs of kill were inconclusive within a week: what happened could not be seen well enough.'
              runbook_url: 'docs/runbook/FirebreakRunInconclusive.md'
  - name: an abort is told with its reason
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
              description: 'PodKill on Cluster shop/pg was ended before its time, because of ProbeBreach.'
              runbook_url: 'docs/runbook/FirebreakRunAborted.md'
      - eval_time: 20m
        alertname: FirebreakRunFailed
        exp_alerts: []
  - name: what people have ended themselves is no news
    interval: 1m
    input_series:
      - series: 'firebreak_last_run_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill", outcome="Aborted", reason="UserAbort"}'
        values: '600x120'
    alert_rule_test:
      - eval_time: 20m
        alertname: FirebreakRunAborted
        exp_alerts: []
  - name: too few members are a breach while something runs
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
              summary: 'Cluster shop/pg has too few healthy members while it is tried'
              description: '1 members of Cluster shop/pg are healthy while kill runs, and more must be.'
              runbook_url: 'docs/runbook/FirebreakSafetyBreach.md'
  - name: and an incident like others while nothing does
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
  - name: two writable members are told for an hour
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
              summary: 'More than one member of Cluster shop/pg took writes'
              description: 'While kill ran, more than one member of Cluster shop/pg took writes. What was written to one of them may be lost.'
              runbook_url: 'docs/runbook/FirebreakSplitBrain.md'
      - eval_time: 2h
        alertname: FirebreakSplitBrain
        exp_alerts: []
  - name: and for a day where the replica is gone that counted them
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
              summary: 'More than one member of Cluster shop/pg took writes'
              description: 'While kill ran, more than one member of Cluster shop/pg took writes. What was written to one of them may be lost.'
              runbook_url: 'docs/runbook/FirebreakSplitBrain.md'
      - eval_time: 10m
        alertname: FirebreakSplitBrain
        exp_alerts: []
      - eval_time: 2m
        alertname: FirebreakRunFailed
        exp_alerts: []
  - name: wrong data is told for a day, also when the replica that counted it is gone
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
              summary: 'Data of Cluster shop/pg is wrong after kill'
              description: 'Rows that Cluster shop/pg had acknowledged are lost, doubled or different between members.'
              runbook_url: 'docs/runbook/FirebreakDataInconsistency.md'
      - eval_time: 10m
        alertname: FirebreakDataInconsistency
        exp_alerts: []
      - eval_time: 2m
        alertname: FirebreakRunFailed
        exp_alerts: []
  - name: and at once where a run is counted whose status is not kept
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
              summary: 'Data of Cluster shop/pg is wrong after kill'
              description: 'Rows that Cluster shop/pg had acknowledged are lost, doubled or different between members.'
              runbook_url: 'docs/runbook/FirebreakDataInconsistency.md'
  - name: a watch is blind after half a minute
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
              summary: 'Nobody watches PodKill on Cluster shop/pg'
              description: 'The fault of shop/kill-1 is in effect, and for 2m 0s nobody has seen what it does.'
              runbook_url: 'docs/runbook/FirebreakWatchBlind.md'
  - name: a fault that does not end is told until it has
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
              summary: 'What kill did to Cluster shop/pg does not end'
              description: 'A fault of shop/kill was told to end and is still there. It is tried again until it is gone; nothing else starts on Cluster shop/pg meanwhile.'
              runbook_url: 'docs/runbook/FirebreakRevertFailed.md'
      - eval_time: 25m
        alertname: FirebreakRevertFailed
        exp_alerts: []
  - name: what is left behind for a moment is none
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
              summary: '2 NetworkPolicy of chaos were left behind'
              description: 'Objects of kind NetworkPolicy belong to runs that are over and cannot be removed, or say that they are chaos and are older than an hour.'
              runbook_url: 'docs/runbook/FirebreakOrphans.md'
  - name: a database has to be whole again after a run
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
              summary: 'Cluster shop/pg is not whole after an experiment'
              description: 'An experiment on Cluster shop/pg ended within the last hour, and only 2 of its members are healthy.'
              runbook_url: 'docs/runbook/FirebreakPostRunUnhealthy.md'
      - eval_time: 90m
        alertname: FirebreakPostRunUnhealthy
        exp_alerts: []
  - name: but not while the next one is at work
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
  - name: a slow recovery is told for a day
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
              description: 'After PodKill by kill, Cluster shop/pg recovered later than it may.'
              runbook_url: 'docs/runbook/FirebreakRecoverySlow.md'
      - eval_time: 10m
        alertname: FirebreakRecoverySlow
        exp_alerts: []
  - name: the objective is missed by one recovery of twenty that takes too long, in either format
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
              summary: 'Cluster shop/pg misses its objective of recovery'
              description: 'Only 75% of the recoveries of Cluster shop/pg took five minutes or less.'
              runbook_url: 'docs/runbook/FirebreakRecoveryObjective.md'
  - name: and not by those that do not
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
  - name: lost data wants somebody now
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
              description: '4kiB that Cluster shop/pg had acknowledged were lost while kill ran.'
              runbook_url: 'docs/runbook/FirebreakRpoBreach.md'
  - name: an old backup does while something runs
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
              summary: 'Cluster shop/pg is tried without a new backup'
              description: 'kill runs on Cluster shop/pg, whose newest backup is 1d 2h 15m 0s old.'
              runbook_url: 'docs/runbook/FirebreakRpoBreach.md'
  - name: and is nobody's concern while nothing does
    interval: 1m
    input_series:
      - series: 'firebreak_last_backup_timestamp_seconds{namespace="shop", experiment="kill", database="Cluster shop/pg", fault="PodKill"}'
        values: '-93600x60'
    alert_rule_test:
      - eval_time: 15m
        alertname: FirebreakRpoBreach
        exp_alerts: []
  - name: a tick that nobody dealt with is missed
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
              summary: 'shop/kill missed a tick'
              description: 'A tick of kill passed while nobody dealt with it, or was dealt with too late.'
              runbook_url: 'docs/runbook/FirebreakScheduleMissed.md'
  - name: and so is one that was dealt with too late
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
              summary: 'shop/kill missed a tick'
              description: 'A tick of kill passed while nobody dealt with it, or was dealt with too late.'
              runbook_url: 'docs/runbook/FirebreakScheduleMissed.md'
  - name: what has not passed for more than two ticks is stale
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
              description: 'More than two ticks of kill went by without a run that passed.'
              runbook_url: 'docs/runbook/FirebreakScheduleStale.md'
  - name: also when it never has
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
              description: 'More than two ticks of kill went by without a run that passed.'
              runbook_url: 'docs/runbook/FirebreakScheduleStale.md'
  - name: a stop is asked about after a day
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
              summary: 'An EmergencyStop has been there for 1d 0h 5m 0s'
              description: 'While there is an EmergencyStop no experiment starts in its scope. It may have been forgotten.'
              runbook_url: 'docs/runbook/FirebreakEmergencyStopEngaged.md'
  - name: nothing is heard of firebreak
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
              summary: 'firebreak does not answer, or nobody leads'
              description: 'For five minutes no replica told anything, none was the leader, or the API server got no answer of the webhook.'
              runbook_url: 'docs/runbook/FirebreakGuardDown.md'
  - name: replicas are there, and one leads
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
  - name: replicas are there, and none leads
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
              summary: 'firebreak does not answer, or nobody leads'
              description: 'For five minutes no replica told anything, none was the leader, or the API server got no answer of the webhook.'
              runbook_url: 'docs/runbook/FirebreakGuardDown.md'
  - name: the API server gets no answer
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
              summary: 'firebreak does not answer, or nobody leads'
              description: 'For five minutes no replica told anything, none was the leader, or the API server got no answer of the webhook.'
              runbook_url: 'docs/runbook/FirebreakGuardDown.md'
  - name: a certificate ends in six days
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
              summary: 'The certificate of the webhook ends in 6d 0h 0m 0s'
              description: 'Once it has ended the API server gets no answer, and chaos objects are refused.'
              runbook_url: 'docs/runbook/FirebreakCertificateExpiring.md'
  - name: one clock is behind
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
              summary: 'The clock of a is 10s off'
              description: 'Ticks, deadlines and windows are told by the clock of the replica that leads.'
              runbook_url: 'docs/runbook/FirebreakClockSkew.md'
  - name: one replica has lost sight of the cluster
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
              summary: 'a has not seen the cluster for 3m 20s'
              description: 'This replica denies all chaos that it is asked about, because it cannot tell what would be hit.'
              runbook_url: 'docs/runbook/FirebreakOutOfSight.md'
  - name: a controller is not recognized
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
              description: 'If it is the controller of a chaos tool, add it to the setting accounts.tools. Until then only its updates that save records are admitted.'
              runbook_url: 'docs/runbook/FirebreakControllerNotRecognized.md'
      - eval_time: 20m
        alertname: FirebreakControllerNotRecognized
        exp_alerts: []
  - name: alerts of a database are kept back while something is at work on it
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
              summary: 'An experiment is at work on Cluster shop/pg'
              description: 'Alerts of Cluster shop/pg are expected while this is there.'
              runbook_url: 'docs/runbook/FirebreakFaultActive.md'
