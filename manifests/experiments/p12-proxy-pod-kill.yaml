apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p12-proxy-pod-kill
  namespace: percona
  labels:
    firebreak.dev/library: P12
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services, Resources
    firebreak.dev/scenario: ingressvip_failure
spec:
  hypothesis: After one proxy pod is deleted, writes through its Service stop for at most 10 s, and the replacement is ready within a minute.
  workload: {kind: StatefulSet, name: cluster1-haproxy}
  targets: Any
  native:
    podDelete:
      count: 1
  suspend: true
  safety:
    minHealthy: 1
    probes:
      - name: writes
        interval: 1s
        sql:
          engine: MySQL
          host: cluster1-haproxy.percona.svc
          database: firebreak
          credentialsSecret: firebreak-probe
          mode: WriteThenRead
          tls: Encrypt
          memberHealth: false
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 60s
