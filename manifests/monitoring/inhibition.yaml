# Example Alertmanager configuration. While an experiment runs on a database, other alerts in the database's
# namespace are inhibited. firebreak's own alerts and other namespaces are not affected.
route:
  receiver: on-call
  routes:
    # FirebreakFaultActive only inhibits other alerts, and sends no notification.
    - matchers:
        - severity = "none"
      receiver: nobody
inhibit_rules:
  - source_matchers:
      - alertname = "FirebreakFaultActive"
    target_matchers:
      - alertname !~ "Firebreak.+"
      # Narrow this to the alerts that your experiments are expected to cause, such as alertname =~ "Percona.+|Postgres.+".
      - severity =~ "warning|critical"
    equal:
      - namespace
receivers:
  - name: nobody
  - name: on-call
