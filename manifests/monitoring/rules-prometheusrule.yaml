# Generated from the file of rules beside it.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: firebreak
  namespace: firebreak
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  # Alerts for Prometheus as a file of rules; rules-prometheusrule.yaml is the same for its operator.
  # Each alert has a page in docs/runbook. Severities: critical wants somebody now, warning the same day.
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
              The last run of {{ $labels.experiment }} on {{ $labels.database }} ended with {{ $labels.reason }}. Where it
              injected a fault, ticks start nothing until its spec is changed, unless it says otherwise.
            runbook_url: docs/runbook/FirebreakRunFailed.md
        - alert: FirebreakRunOverrun
          expr: |
            time() - max by (namespace, experiment, database, fault, run) (
              firebreak_run_fault_end_timestamp_seconds
            ) > 90
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.fault }} on {{ $labels.database }} goes on past its end"
            description: >-
              The fault of {{ $labels.namespace }}/{{ $labels.run }} should have ended {{ $value | humanizeDuration }} ago,
              and nobody has ended it.
            runbook_url: docs/runbook/FirebreakRunOverrun.md
        - alert: FirebreakRunInconclusive
          # Three in a week; increase may tell a little more than there was, never less.
          expr: |
            sum by (namespace, experiment, database) (
              increase(firebreak_runs_total{outcome="Inconclusive"}[7d])
            ) > 2.5
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.namespace }}/{{ $labels.experiment }} tells nothing"
            description: >-
              {{ $value | humanize }} runs of {{ $labels.experiment }} were inconclusive within a week: what happened could
              not be seen well enough.
            runbook_url: docs/runbook/FirebreakRunInconclusive.md
    - name: firebreak-safety
      rules:
        - alert: FirebreakRunAborted
          # What people have ended themselves is no news.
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
              {{ $labels.fault }} on {{ $labels.database }} was ended before its time, because of {{ $labels.reason }}.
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
            summary: "{{ $labels.database }} has too few healthy members while it is tried"
            description: >-
              {{ $value }} members of {{ $labels.database }} are healthy while {{ $labels.experiment }} runs, and more must be.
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
            summary: "More than one member of {{ $labels.database }} took writes"
            description: >-
              While {{ $labels.experiment }} ran, more than one member of {{ $labels.database }} took writes. What was written
              to one of them may be lost.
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
            summary: "Data of {{ $labels.database }} is wrong after {{ $labels.experiment }}"
            description: >-
              Rows that {{ $labels.database }} had acknowledged are lost, doubled or different between members.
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
            summary: "Nobody watches {{ $labels.fault }} on {{ $labels.database }}"
            description: >-
              The fault of {{ $labels.namespace }}/{{ $labels.run }} is in effect, and for {{ $value | humanizeDuration }}
              nobody has seen what it does.
            runbook_url: docs/runbook/FirebreakWatchBlind.md
    - name: firebreak-rollback
      rules:
        - alert: FirebreakRevertFailed
          # A fault counts as stuck when it was not over two minutes after it was told to end.
          expr: |
            max by (namespace, experiment, database) (firebreak_cleanup_stuck) > 0
          labels:
            severity: critical
          annotations:
            summary: "What {{ $labels.experiment }} did to {{ $labels.database }} does not end"
            description: >-
              A fault of {{ $labels.namespace }}/{{ $labels.experiment }} was told to end and is still there. It is tried again
              until it is gone; nothing else starts on {{ $labels.database }} meanwhile.
            runbook_url: docs/runbook/FirebreakRevertFailed.md
        - alert: FirebreakOrphans
          expr: |
            max by (kind) (firebreak_orphans) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $value }} {{ $labels.kind }} of chaos were left behind"
            description: >-
              Objects of kind {{ $labels.kind }} belong to runs that are over and cannot be removed, or say that they are chaos
              and are older than an hour.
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
            summary: "{{ $labels.database }} is not whole after an experiment"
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
              After {{ $labels.fault }} by {{ $labels.experiment }}, {{ $labels.database }} recovered later than it may.
            runbook_url: docs/runbook/FirebreakRecoverySlow.md
        - alert: FirebreakRecoveryObjective
          # Of at least twenty recoveries, 99 in a hundred within five minutes. Prometheus looks back as far as it keeps data.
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
            summary: "{{ $labels.database }} misses its objective of recovery"
            description: >-
              Only {{ $value | humanizePercentage }} of the recoveries of {{ $labels.database }} took five minutes or less.
            runbook_url: docs/runbook/FirebreakRecoveryObjective.md
        - alert: FirebreakRpoBreach
          expr: |
            sum by (namespace, experiment, database) (increase(firebreak_data_loss_bytes_total[1h])) > 0
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.database }} lost data"
            description: >-
              {{ $value | humanize1024 }}B that {{ $labels.database }} had acknowledged were lost while {{ $labels.experiment }} ran.
            runbook_url: docs/runbook/FirebreakRpoBreach.md
        - alert: FirebreakRpoBreach
          # The same page, before anything is lost: a day and two hours, for backups that are made once a day.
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
            summary: "{{ $labels.database }} is tried without a new backup"
            description: >-
              {{ $labels.experiment }} runs on {{ $labels.database }}, whose newest backup is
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
            summary: "{{ $labels.namespace }}/{{ $labels.experiment }} missed a tick"
            description: >-
              A tick of {{ $labels.experiment }} passed while nobody dealt with it, or was dealt with too late.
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
              More than two ticks of {{ $labels.experiment }} went by without a run that passed.
            runbook_url: docs/runbook/FirebreakScheduleStale.md
        - alert: FirebreakEmergencyStopEngaged
          expr: |
            time() - min(firebreak_emergency_stop_timestamp_seconds) > 86400
          labels:
            severity: info
          annotations:
            summary: "An EmergencyStop has been there for {{ $value | humanizeDuration }}"
            description: >-
              While there is an EmergencyStop no experiment starts in its scope. It may have been forgotten.
            runbook_url: docs/runbook/FirebreakEmergencyStopEngaged.md
    - name: firebreak-platform
      rules:
        - alert: FirebreakGuardDown
          expr: |
            absent(firebreak_build_info)
            or
            max(firebreak_leader) < 1
            or
            sum(increase(apiserver_admission_webhook_rejection_count{
              error_type="calling_webhook_error", name=~".+\\.firebreak\\.dev"}[5m])) > 0
            or
            sum(increase(apiserver_admission_webhook_fail_open_count{name=~".+\\.firebreak\\.dev"}[5m])) > 0
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "firebreak does not answer, or nobody leads"
            description: >-
              For five minutes no replica told anything, none was the leader, or the API server got no answer of the webhook.
            runbook_url: docs/runbook/FirebreakGuardDown.md
        - alert: FirebreakCertificateExpiring
          expr: |
            min(firebreak_webhook_certificate_expiry_timestamp_seconds) - time() < 604800
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "The certificate of the webhook ends in {{ $value | humanizeDuration }}"
            description: >-
              Once it has ended the API server gets no answer, and chaos objects are refused.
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
            summary: "The clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} off"
            description: >-
              Ticks, deadlines and windows are told by the clock of the replica that leads.
            runbook_url: docs/runbook/FirebreakClockSkew.md
        - alert: FirebreakOutOfSight
          # The bound that `staleness` has unless it is set.
          expr: |
            max by (instance) (firebreak_watch_staleness_seconds) > 120
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.instance }} has not seen the cluster for {{ $value | humanizeDuration }}"
            description: >-
              This replica denies all chaos that it is asked about, because it cannot tell what would be hit.
            runbook_url: docs/runbook/FirebreakOutOfSight.md
        - alert: FirebreakControllerNotRecognized
          expr: |
            time() - max by (account, cause) (firebreak_unrecognized_controller_timestamp_seconds) < 900
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.account }} is not recognized as a controller ({{ $labels.cause }})"
            description: >-
              If it is the controller of a chaos tool, add it to the setting accounts.tools. Until then only its updates that save records are admitted.
            runbook_url: docs/runbook/FirebreakControllerNotRecognized.md
    - name: firebreak-inhibition
      rules:
        - alert: FirebreakFaultActive
          # Nobody is told of it: inhibition.yaml keeps alerts of the database back by it.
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
            summary: "An experiment is at work on {{ $labels.database }}"
            description: >-
              Alerts of {{ $labels.database }} are expected while this is there.
            runbook_url: docs/runbook/FirebreakFaultActive.md
