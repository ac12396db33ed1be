# Optional recording rules: firebreak's metrics under the names that dashboards of other chaos frameworks query.
# Sums of counters drop when a replica is replaced, so compute rates from the metrics in docs/reference/metrics.md.
groups:
  - name: firebreak-former-names
    rules:
      # Open runs by phase, and experiments by the outcome of their last run.
      - record: chaos_experiment_status
        expr: |
          sum by (experiment_type, status) (label_replace(label_replace(
            max by (fault, run, phase) (firebreak_run_phase),
            "experiment_type", "$1", "fault", "(.*)"), "status", "$1", "phase", "(.*)"))
          or
          count by (experiment_type, status) (label_replace(label_replace(
            max by (namespace, experiment, fault, outcome) (firebreak_last_run_timestamp_seconds),
            "experiment_type", "$1", "fault", "(.*)"), "status", "$1", "outcome", "(.*)"))
      # Mean run duration over the last day.
      - record: chaos_experiment_duration_seconds
        expr: |
          sum by (experiment_type) (label_replace(
            increase(firebreak_run_duration_seconds_sum[1d]), "experiment_type", "$1", "fault", "(.*)"))
          / (sum by (experiment_type) (label_replace(
            increase(firebreak_run_duration_seconds_count[1d]), "experiment_type", "$1", "fault", "(.*)")) > 0)
      - record: chaos_pods_killed_total
        expr: |
          sum by (namespace, app, scenario) (label_replace(label_replace(
            firebreak_pods_affected_total{fault=~"PodKill|PodFailure|ContainerKill"},
            "app", "$1", "database", ".*/(.*)"), "scenario", "$1", "experiment", "(.*)"))
      - record: chaos_pod_kill_failures_total
        expr: |
          sum by (namespace, pod_name) (label_replace(
            firebreak_missed_targets_total{fault=~"PodKill|PodFailure|ContainerKill"},
            "pod_name", "$1", "target", "(.*)"))
      - record: chaos_network_partitions_created_total
        expr: |
          sum by (scenario, partition_type) (label_replace(label_replace(
            firebreak_injections_total{fault=~"Network.+", outcome="Confirmed"},
            "scenario", "$1", "experiment", "(.*)"), "partition_type", "$1", "fault", "(.*)"))
      - record: chaos_partition_health_status
        expr: |
          min by (service) (label_replace(
            firebreak_probe_success{fault=~"Network.+"}, "service", "$1", "database", ".*/(.*)"))
      - record: chaos_stress_pods_created_total
        expr: |
          sum by (scenario, resource_type) (label_replace(label_replace(
            firebreak_injections_total{fault=~".+Stress", outcome="Confirmed"},
            "scenario", "$1", "experiment", "(.*)"), "resource_type", "$1", "fault", "(.*)Stress"))
      - record: chaos_stress_health_status
        expr: |
          min by (service) (label_replace(
            firebreak_probe_success{fault=~".+Stress"}, "service", "$1", "database", ".*/(.*)"))
      # A partition is the failure of a dependency if its experiment is named so.
      - record: chaos_dependency_failures_created_total
        expr: |
          sum by (scenario, failure_type) (label_replace(label_replace(
            firebreak_injections_total{fault=~"Dns.+|HttpFault", outcome="Confirmed"}
              or firebreak_injections_total{experiment=~".*dependency.*", outcome="Confirmed"},
            "scenario", "$1", "experiment", "(.*)"), "failure_type", "$1", "fault", "(.*)"))
      - record: chaos_fallback_verification_status
        expr: |
          min by (scenario, check_type) (label_replace(label_replace(
            firebreak_probe_success, "scenario", "$1", "experiment", "(.*)"), "check_type", "$1", "probe", "(.*)"))
      - record: chaos_region_isolation_status
        expr: |
          max by (region, status) (label_replace(firebreak_region_isolated, "status", "isolated", "region", ".*"))
      - record: chaos_database_promotion_status
        expr: |
          max by (region, service) (label_replace(firebreak_region_promoted, "service", "$1", "database", ".*/(.*)"))
      - record: chaos_traffic_redirection_status
        expr: |
          max by (source_region, target_region) (firebreak_region_redirected)
      # Keeps the `le` label, so that histogram_quantile(0.99, cnpg_chaos_recovery_time_seconds) works unchanged.
      - record: cnpg_chaos_recovery_time_seconds
        expr: |
          sum by (le) (firebreak_recovery_seconds_bucket{database=~"Cluster .+"})
      - record: cnpg_chaos_data_inconsistency_total
        expr: |
          sum(firebreak_data_inconsistencies_total{database=~"Cluster .+"})
