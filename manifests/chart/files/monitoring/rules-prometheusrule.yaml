# Generated from the rule file in this directory; do not edit.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: firebreak
  namespace: firebreak
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  # Prometheus alerting rules. rules-prometheusrule.yaml has the same rules for the Prometheus Operator.
  # Each alert has a page in docs/runbook. Severities: critical needs action now, warning the same day.
  groups:
    - name: firebreak-runs
      rules:
        - alert: FirebreakRunFailed
          expr: |
            max by (namespace, experiment, database, fault, reason) (
              firebreak_last_run_timestamp_seconds{outcome=~"Failed|Error",
                reason!~"DataInconsistency|SplitBrain"}
            ) > time() - 900
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.namespace }}/{{ $labels.experiment }} failed: {{ $labels.reason }}"
            description: >-
              The last run of {{ $labels.experiment }} on {{ $labels.database }} ended with {{ $labels.reason }}. If it
              injected a fault, scheduled runs stop by default until the experiment is resumed or its spec changes.
            runbook_url: docs/runbook/FirebreakRunFailed.md
        - alert: FirebreakRunOverrun
          expr: |
            time() - max by (namespace, experiment, database, fault, run) (
              firebreak_run_fault_end_timestamp_seconds
            ) > 90
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.fault }} on {{ $labels.database }} is active past its end time"
            description: >-
              The fault of run {{ $labels.namespace }}/{{ $labels.run }} should have ended {{ $value | humanizeDuration }} ago
              and is still active.
            runbook_url: docs/runbook/FirebreakRunOverrun.md
        - alert: FirebreakRunInconclusive
          # Three in a week. increase() extrapolates, so it may slightly overcount, but never undercounts.
          expr: |
            sum by (namespace, experiment, database) (
              increase(firebreak_runs_total{outcome="Inconclusive"}[7d])
            ) > 2.5
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.namespace }}/{{ $labels.experiment }} is repeatedly inconclusive"
            description: >-
              {{ $value | humanize }} runs of {{ $labels.experiment }} were inconclusive within a week: the fault or the
              recovery could not be observed.
            runbook_url: docs/runbook/FirebreakRunInconclusive.md
    - name: firebreak-safety
      rules:
        - alert: FirebreakRunAborted
          # Deliberate aborts do not alert.
          expr: |
            max by (namespace, experiment, database, fault, reason) (
              firebreak_last_run_timestamp_seconds{outcome="Aborted",
                reason!~"UserAbort|EmergencyStop|Blackout|PolicyChanged|DataInconsistency|SplitBrain"}
            ) > time() - 900
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.namespace }}/{{ $labels.experiment }} was aborted: {{ $labels.reason }}"
            description: >-
              {{ $labels.fault }} on {{ $labels.database }} was ended early because of {{ $labels.reason }}.
            runbook_url: docs/runbook/FirebreakRunAborted.md
        - alert: FirebreakSafetyBreach
          expr: |
            max by (namespace, experiment, database) (firebreak_healthy_members)
              < max by (namespace, experiment, database) (firebreak_minimum_members)
            and on (namespace, experiment)
            max by (namespace, experiment) (
              firebreak_run_phase{phase=~"Injecting|Active|Reverting|Verifying"}
            ) > 0
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.database }} has too few healthy members during an experiment"
            description: >-
              Healthy members of {{ $labels.database }} dropped to {{ $value }}, below the required minimum, during experiment
              {{ $labels.experiment }}.
            runbook_url: docs/runbook/FirebreakSafetyBreach.md
        - alert: FirebreakSplitBrain
          expr: |
            sum by (namespace, experiment, database) (increase(firebreak_split_brain_events_total[1h])) > 0
            or
            max by (namespace, experiment, database) (
              firebreak_last_run_timestamp_seconds{reason="SplitBrain"}
            ) > time() - 86400
          labels:
            severity: critical
          annotations:
            summary: "More than one member of {{ $labels.database }} accepted writes"
            description: >-
              During experiment {{ $labels.experiment }}, more than one member of {{ $labels.database }} accepted writes.
              Writes to one of them may be lost.
            runbook_url: docs/runbook/FirebreakSplitBrain.md
        - alert: FirebreakDataInconsistency
          expr: |
            sum by (namespace, experiment, database) (
              increase(firebreak_data_inconsistencies_total[1h])
            ) > 0
            or
            max by (namespace, experiment, database) (
              firebreak_last_run_timestamp_seconds{reason="DataInconsistency"}
            ) > time() - 86400
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.database }} has inconsistent data after experiment {{ $labels.experiment }}"
            description: >-
              Rows that {{ $labels.database }} had acknowledged are lost, duplicated or different between members.
            runbook_url: docs/runbook/FirebreakDataInconsistency.md
        - alert: FirebreakWatchBlind
          expr: |
            time() - max by (namespace, experiment, database, fault, run) (
              firebreak_run_watched_timestamp_seconds
            ) > 30
          for: 15s
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.fault }} on {{ $labels.database }} is unmonitored"
            description: >-
              The fault of run {{ $labels.namespace }}/{{ $labels.run }} is active, and firebreak has not observed the
              database for {{ $value | humanizeDuration }}.
            runbook_url: docs/runbook/FirebreakWatchBlind.md
    - name: firebreak-rollback
      rules:
        - alert: FirebreakRevertFailed
          # A fault is stuck if it is still active two minutes after firebreak tried to end it.
          expr: |
            max by (namespace, experiment, database) (firebreak_cleanup_stuck) > 0
            or
            max by (namespace, experiment, database) (
              firebreak_last_run_timestamp_seconds{reason="FaultMayRemain"}
            ) > time() - 86400
          labels:
            severity: critical
          annotations:
            summary: "Failed to revert the fault of {{ $labels.experiment }} on {{ $labels.database }}"
            description: >-
              A fault of {{ $labels.namespace }}/{{ $labels.experiment }} may still be active after firebreak tried to end it.
              No other experiment starts on {{ $labels.database }} until that is resolved.
            runbook_url: docs/runbook/FirebreakRevertFailed.md
        - alert: FirebreakOrphans
          expr: |
            max by (kind) (firebreak_orphans) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "Leftover chaos objects of kind {{ $labels.kind }}: {{ $value }}"
            description: >-
              {{ $labels.kind }} objects belong to finished runs and cannot be deleted, or are labelled as chaos and are more
              than an hour old.
            runbook_url: docs/runbook/FirebreakOrphans.md
        - alert: FirebreakPostRunUnhealthy
          expr: |
            label_replace(
              max by (database) (firebreak_healthy_members) < max by (database) (firebreak_desired_members)
              unless max by (database) (firebreak_run_phase) > 0
              and max by (database) (firebreak_last_run_timestamp_seconds) > time() - 3600,
              "namespace", "$1", "database", "[^ ]+ ([^/]+)/.*"
            )
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.database }} is unhealthy after an experiment"
            description: >-
              An experiment on {{ $labels.database }} ended within the last hour, and only {{ $value }} of its members are
              healthy.
            runbook_url: docs/runbook/FirebreakPostRunUnhealthy.md
    - name: firebreak-objectives
      rules:
        - alert: FirebreakRecoverySlow
          expr: |
            max by (namespace, experiment, database, fault) (firebreak_last_recovery_seconds)
              > max by (namespace, experiment, database, fault) (firebreak_recovery_deadline_seconds)
            and on (namespace, experiment)
            max by (namespace, experiment) (firebreak_last_run_timestamp_seconds) > time() - 86400
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.database }} took {{ $value | humanizeDuration }} to recover"
            description: >-
              {{ $labels.database }} missed its recovery deadline after {{ $labels.fault }} in experiment
              {{ $labels.experiment }}.
            runbook_url: docs/runbook/FirebreakRecoverySlow.md
        - alert: FirebreakRecoveryObjective
          # 99% of at least 20 recoveries within five minutes. Prometheus' retention may shorten the 90-day range.
          expr: |
            label_replace(
              sum by (database) (increase(firebreak_recovery_seconds_bucket{le=~"300(\\.0)?"}[90d]))
                / sum by (database) (increase(firebreak_recoveries_total{outcome!="Unseen"}[90d]))
                < 0.99
              and
              sum by (database) (increase(firebreak_recoveries_total{outcome!="Unseen"}[90d])) > 19.5,
              "namespace", "$1", "database", "[^ ]+ ([^/]+)/.*"
            )
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.database }} is missing its recovery time objective"
            description: >-
              Only {{ $value | humanizePercentage }} of the recoveries of {{ $labels.database }} took five minutes or less.
            runbook_url: docs/runbook/FirebreakRecoveryObjective.md
        - alert: FirebreakRpoBreach
          expr: |
            sum by (namespace, experiment, database) (increase(firebreak_data_loss_bytes_total[1h])) > 0
            unless on (namespace, experiment, database) increase(firebreak_data_inconsistencies_total[1h]) == 0
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.database }} lost data"
            description: >-
              {{ $labels.database }} lost {{ $value | humanize1024 }}B of acknowledged data during experiment
              {{ $labels.experiment }}.
            runbook_url: docs/runbook/FirebreakRpoBreach.md
        - alert: FirebreakRpoBreach
          # Early warning, with the same runbook page. 26 hours allows for daily backups.
          expr: |
            time() - max by (namespace, experiment, database) (
              firebreak_last_backup_timestamp_seconds
            ) > 93600
            and on (namespace, experiment)
            max by (namespace, experiment) (
              firebreak_run_phase{phase=~"Injecting|Active|Reverting|Verifying"}
            ) > 0
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.database }} has no recent backup during an experiment"
            description: >-
              Experiment {{ $labels.experiment }} is running on {{ $labels.database }}, whose latest backup is
              {{ $value | humanizeDuration }} old.
            runbook_url: docs/runbook/FirebreakRpoBreach.md
    - name: firebreak-schedules
      rules:
        - alert: FirebreakScheduleMissed
          expr: |
            time() - max by (namespace, experiment) (
              firebreak_schedule_next_tick_timestamp_seconds
            ) > 600
            or
            sum by (namespace, experiment) (
              increase(firebreak_schedule_ticks_total{outcome=~"Missed|TooLate"}[30m])
            ) > 0
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.namespace }}/{{ $labels.experiment }} missed a scheduled run"
            description: >-
              firebreak did not handle a tick of {{ $labels.experiment }}, or handled it too late.
            runbook_url: docs/runbook/FirebreakScheduleMissed.md
        - alert: FirebreakScheduleStale
          expr: |
            time() - (
              max by (namespace, experiment) (firebreak_schedule_last_success_timestamp_seconds)
              or
              max by (namespace, experiment) (firebreak_schedule_created_timestamp_seconds)
            ) > 2.5 * max by (namespace, experiment) (firebreak_schedule_period_seconds)
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.namespace }}/{{ $labels.experiment }} has not passed for {{ $value | humanizeDuration }}"
            description: >-
              Experiment {{ $labels.experiment }} has had no passing run for more than two ticks of its schedule.
            runbook_url: docs/runbook/FirebreakScheduleStale.md
        - alert: FirebreakSuiteOverdue
          expr: |
            count by (suite, namespace) (max by (suite, namespace, database) (firebreak_suite_database{overdue="true"}))
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "Suite {{ $labels.suite }} is not proving {{ $value }} of the databases in {{ $labels.namespace }}"
            description: >-
              They have been unproven for longer than the suite's period, or their last three runs proved nothing.
            runbook_url: docs/runbook/FirebreakSuiteOverdue.md
        - alert: FirebreakEmergencyStopEngaged
          expr: |
            time() - min(firebreak_emergency_stop_timestamp_seconds) > 86400
          labels:
            severity: info
          annotations:
            summary: "An EmergencyStop has been active for {{ $value | humanizeDuration }}"
            description: >-
              All chaos in the scope of an EmergencyStop is denied. It may have been forgotten.
            runbook_url: docs/runbook/FirebreakEmergencyStopEngaged.md
    - name: firebreak-live-chaos
      rules:
        - alert: FirebreakLiveChaosBreach
          # A breach that is aborted at once does not alert.
          expr: |
            max by (namespace, kind, name, policy, reason) (firebreak_live_chaos_breach) > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.kind }} {{ $labels.name }} breaches policy {{ $labels.policy }}"
            description: >-
              {{ $labels.kind }} {{ $labels.name }} is still live, and violates policy {{ $labels.policy }} with
              {{ $labels.reason }}.
            runbook_url: docs/runbook/FirebreakLiveChaosBreach.md
        - alert: FirebreakChaosScheduleStalled
          expr: |
            max by (namespace, name) (firebreak_chaos_schedule_stalled) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "Chaos Mesh Schedule {{ $labels.namespace }}/{{ $labels.name }} has stalled"
            description: >-
              Schedule {{ $labels.name }} has missed a tick, and creates no more runs until it is updated.
            runbook_url: docs/runbook/FirebreakChaosScheduleStalled.md
    - name: firebreak-backups
      rules:
        # These have the problems that `firebreak backups` prints. The range bridges a change of leader.
        - alert: FirebreakBackupStale
          expr: |
            max by (namespace, database) (max_over_time(firebreak_database_backup_problem{problem="Stale", accepted="false"}[2m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "The latest backup of {{ $labels.database }} is older than its schedule allows"
            description: >-
              No backup of {{ $labels.database }} has succeeded for more than 26 hours, and one is overdue.
            runbook_url: docs/runbook/FirebreakBackupStale.md
        - alert: FirebreakBackupMissing
          expr: |
            max by (namespace, database) (max_over_time(firebreak_database_backup_problem{problem=~"Missing|Unusable", accepted="false"}[2m])) > 0
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.database }} has no backup"
            description: >-
              {{ $labels.database }} has no backup that a restore could use.
            runbook_url: docs/runbook/FirebreakBackupMissing.md
        - alert: FirebreakArchiveFailing
          expr: |
            max by (namespace, database) (max_over_time(firebreak_database_backup_problem{problem="Archive", accepted="false"}[2m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "The log archive of {{ $labels.database }} fails or has stalled"
            description: >-
              Recent writes to {{ $labels.database }} are in no backup, and the log that waits can fill its volume.
            runbook_url: docs/runbook/FirebreakArchiveFailing.md
        - alert: FirebreakBackupsStopped
          expr: |
            max by (namespace, database) (max_over_time(firebreak_database_backup_problem{problem=~"Unscheduled|Stuck", accepted="false"}[2m])) > 0
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "The backups of {{ $labels.database }} have stopped"
            description: >-
              {{ $labels.database }} has no schedule that works, or a backup that is stuck.
            runbook_url: docs/runbook/FirebreakBackupsStopped.md
        - alert: FirebreakVolumeAlmostFull
          expr: |
            max by (namespace, database, persistentvolumeclaim) (max_over_time(firebreak_database_claim[2m]))
              * on (namespace, persistentvolumeclaim) group_left ()
            max by (namespace, persistentvolumeclaim) (1 - kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes) > 0.8
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "A volume of {{ $labels.database }} is almost full"
            description: >-
              The claim {{ $labels.persistentvolumeclaim }} is {{ $value | humanizePercentage }} full. A database stops when its volume is.
            runbook_url: docs/runbook/FirebreakVolumeAlmostFull.md
        - alert: FirebreakReleasedVolumesOld
          expr: |
            max by (namespace) (max_over_time(firebreak_released_volume{old="true"}[2m])) > 0
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "Volumes from {{ $labels.namespace }} have been released for over a week"
            description: >-
              They still cost their full size, and hold the deleted data.
            runbook_url: docs/runbook/FirebreakReleasedVolumesOld.md
        - alert: FirebreakRestoreDrillFailed
          expr: |
            max by (namespace, database) (max_over_time(firebreak_database_backup_problem{problem="DrillFailed", accepted="false"}[2m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "The latest restore drill of {{ $labels.database }} failed"
            description: >-
              The backups of {{ $labels.database }} are not known to restore.
            runbook_url: docs/runbook/FirebreakRestoreDrillFailed.md
        - alert: FirebreakBackupsPending
          # The range bridges a change of leader.
          expr: |
            max by (namespace, database) (max_over_time(firebreak_database_backups_pending[2m])) > 0
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.database }} has not got its default backups"
            description: >-
              {{ $labels.database }} was created under BackupDefaults, which could not add backups to it.
            runbook_url: docs/runbook/FirebreakBackupsPending.md
        - alert: FirebreakRestoreTestStale
          # 32 days allows for monthly drills.
          expr: |
            time() - max by (namespace, database) (firebreak_database_restore_test_timestamp_seconds) > 2764800
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.database }} last passed a restore drill {{ $value | humanizeDuration }} ago"
            description: >-
              The current backups of {{ $labels.database }} are not known to restore.
            runbook_url: docs/runbook/FirebreakRestoreTestStale.md
    - name: firebreak-platform
      rules:
        - alert: FirebreakNotificationsFailing
          # One failure may be a notification that the receiver rejected. The range bridges a change of leader.
          expr: |
            max by (route) (max_over_time(firebreak_notification_failures[5m])) > 1
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "NotificationRoute {{ $labels.route }} cannot deliver"
            description: >-
              Deliveries of {{ $labels.route }} have been failing for 15 minutes.
            runbook_url: docs/runbook/FirebreakNotificationsFailing.md
        - alert: FirebreakGuardDown
          expr: |
            absent(firebreak_build_info)
            or
            max(firebreak_leader) < 1
            or
            sum(increase(apiserver_admission_webhook_rejection_count{
              error_type="calling_webhook_error", name=~".+\\.firebreak\\.dev"}[5m])) > 0
            or
            sum(increase(apiserver_admission_webhook_fail_open_count{name=~".+\\.firebreak\\.dev"}[5m])) > 10
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "firebreak is unreachable or has no leader"
            description: >-
              For five minutes, no replica was scraped, there was no leader, or the API server failed to call the webhook.
            runbook_url: docs/runbook/FirebreakGuardDown.md
        # Nothing says whether an optional configuration is wanted, so one that was there alerts for a day.
        - alert: FirebreakWebhookMissing
          expr: |
            max by (kind, name) (firebreak_webhook_configuration{state=~"Missing|Lifted|Unknown"})
            or
            (
              max by (kind, name) (firebreak_webhook_configuration{state="Off"})
              and
              max by (kind, name) (max_over_time(firebreak_webhook_configuration{state="Present"}[1d]))
            )
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.kind }} {{ $labels.name }} is not in force"
            description: >-
              It is missing, lifted or unreadable, so its requests may not reach firebreak.
            runbook_url: docs/runbook/FirebreakWebhookMissing.md
        # The API server creates the series with its first failure, which `increase` does not count.
        - alert: FirebreakDeletionNotJudged
          expr: |
            count by (name) (
              increase(apiserver_admission_webhook_fail_open_count{name=~"delete\\.(resource|data)\\.firebreak\\.dev"}[30m]) > 0
              or
              (
                apiserver_admission_webhook_fail_open_count{name=~"delete\\.(resource|data)\\.firebreak\\.dev"}
                unless
                apiserver_admission_webhook_fail_open_count offset 30m
              ) and on (job, instance) (up offset 30m == 1)
            )
          labels:
            severity: warning
          annotations:
            summary: "A deletion was admitted without a verdict"
            description: >-
              The API server failed to call {{ $labels.name }}, so a database may have been deleted without a record.
            runbook_url: docs/runbook/FirebreakDeletionNotJudged.md
        - alert: FirebreakDrainHeld
          expr: |
            sum by (node, namespace, database, reason) (increase(firebreak_evictions_denied_total[2m])) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "firebreak has held up the drain of {{ $labels.node }} for ten minutes"
            description: >-
              It denies an eviction as {{ $labels.reason }}, for the sake of {{ $labels.database }}.
            runbook_url: docs/runbook/FirebreakDrainHeld.md
        - alert: FirebreakReservationsFailing
          expr: |
            sum(increase(firebreak_reservation_failures_total[5m])) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "firebreak cannot write its ledgers"
            description: >-
              Chaos is denied, and so is the removal of a healthy member of a replicated database. Drains wait.
            runbook_url: docs/runbook/FirebreakReservationsFailing.md
        - alert: FirebreakCertificateExpiring
          expr: |
            min(firebreak_webhook_certificate_expiry_timestamp_seconds) - time() < 604800
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "The webhook's serving certificate expires in {{ $value | humanizeDuration }}"
            description: >-
              After it expires, the API server cannot call the webhook and rejects chaos objects.
            runbook_url: docs/runbook/FirebreakCertificateExpiring.md
        - alert: FirebreakClockSkew
          expr: |
            max by (instance) (
              abs(firebreak_clock_timestamp_seconds - timestamp(firebreak_clock_timestamp_seconds))
            ) > 5
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "The clock of {{ $labels.instance }} is off by {{ $value | humanizeDuration }}"
            description: >-
              Ticks, deadlines and policy windows use the leader's clock.
            runbook_url: docs/runbook/FirebreakClockSkew.md
        - alert: FirebreakOutOfSight
          # The threshold is the default of the `staleness` setting.
          expr: |
            max by (instance) (firebreak_watch_staleness_seconds) > 120
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "The watch cache of {{ $labels.instance }} is {{ $value | humanizeDuration }} out of date"
            description: >-
              This replica denies all chaos, because it cannot determine what would be affected.
            runbook_url: docs/runbook/FirebreakOutOfSight.md
        - alert: FirebreakControllerNotRecognized
          expr: |
            time() - max by (account, cause) (firebreak_unrecognized_controller_timestamp_seconds) < 900
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.account }} is not recognized as a controller ({{ $labels.cause }})"
            description: >-
              If it is a chaos tool's controller, add it to the accounts.tools setting. Until then, only updates that save
              records are admitted from it.
            runbook_url: docs/runbook/FirebreakControllerNotRecognized.md
    - name: firebreak-inhibition
      rules:
        - alert: FirebreakFaultActive
          # Sends no notification. inhibition.yaml uses it to inhibit the database's alerts.
          expr: |
            label_replace(
              max by (database) (
                firebreak_run_phase{phase=~"Injecting|Active|Reverting|Verifying"}
              ) > 0,
              "namespace", "$1", "database", "[^ ]+ ([^/]+)/.*"
            )
          labels:
            severity: none
          annotations:
            summary: "An experiment is running on {{ $labels.database }}"
            description: >-
              Other alerts for {{ $labels.database }} are expected while this one fires.
            runbook_url: docs/runbook/FirebreakFaultActive.md
