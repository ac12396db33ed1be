# For GKE Autopilot. It follows Google's documented rules, and is UNTESTED on Autopilot.

# Autopilot rejects mutating webhooks and admission policies that name nodes, volumes or a wildcard.
gkeAutopilot: true

rbac:
  # No admission policy could confine this right. Use a StorageClass with `reclaimPolicy: Retain` instead.
  keepVolumes: false

resources:
  # Autopilot requires half a CPU for a pod with anti-affinity, and 1 GiB of memory for each CPU.
  requests: {cpu: 500m, memory: 512Mi}
