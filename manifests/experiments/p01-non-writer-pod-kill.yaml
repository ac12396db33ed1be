# Deletes one member, once. It is equivalent to Chaos Mesh `pod-kill` or Litmus `pod-delete`, but needs neither tool.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p01-non-writer-pod-kill
  namespace: percona
  labels:
    firebreak.dev/library: P01
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, Services, ClusterVersions
    firebreak.dev/scenario: single_mysql_pod_failure
spec:
  hypothesis: After a non-writer member is deleted, the other two keep serving, and all three are Synced within two minutes.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Replicas
  native:
    podDelete:
      count: 1
  suspend: true
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql:
          database: firebreak
          credentialsSecret: firebreak-probe
          mode: WriteThenRead
  objectives: {maxDowntime: 30s}
  recovery:
    deadline: 120s
