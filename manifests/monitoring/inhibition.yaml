# Example Alertmanager configuration. While an experiment runs on a database, warnings in the database's
# namespace are inhibited. Critical alerts, firebreak's own alerts and other namespaces are not affected.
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
      # A critical alert may be about another database, so it still pages. To mute those that your experiments
      # are expected to cause, copy this rule, and name them in place of the severity.
      - severity = "warning"
    equal:
      - namespace
receivers:
  - name: nobody
  - name: on-call
