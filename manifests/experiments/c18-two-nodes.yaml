# Demonstrates a denial. Do not run it: a cluster of three cannot survive the loss of two instances. The fault fails the
# instances, not the nodes.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c18-two-nodes
  namespace: databases
  labels:
    firebreak.dev/library: C18
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Deny PrimaryAtRisk, QuorumLost, MinHealthyBreached
    firebreak.dev/components: StatefulSets, Services, Resources, AntiAffinity
spec:
  hypothesis: When the nodes of the primary and of one standby fail together, the remaining instance cannot serve.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Any
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-failure
      mode: all
      selector:
        namespaces: [databases]
        labelSelectors:
          cnpg.io/cluster: pg-eu
        nodes: [pg-1a, pg-1c]
      duration: 5m
  suspend: true
  approval: Required
  backup: {before: Always}
  safety:
    minHealthy: 1
  recovery:
    deadline: 600s
