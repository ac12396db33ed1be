# Scrape configuration equivalent to podmonitor.yaml, for Prometheus without the Operator.
scrape_configs:
  - job_name: firebreak
    scrape_interval: 15s
    # Keeps the experiment's `namespace` label, which firebreak's own namespace would overwrite.
    honor_labels: true
    kubernetes_sd_configs:
      - role: pod
        namespaces:
          names:
            - firebreak
    relabel_configs:
      - source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_name, __meta_kubernetes_pod_container_port_name]
        regex: firebreak;ops
        action: keep
      - source_labels: [__meta_kubernetes_pod_name]
        target_label: pod
