apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: pxc-pod-delete
  namespace: percona
  annotations: {firebreak.dev/scenario: single_mysql_pod_failure}
spec:
  hypothesis: After any member is deleted, writes stop for at most 30 s, none is lost, and all members are ready within two minutes.
  database: {kind: PerconaXtraDBCluster, name: pxc-cluster-pxc-db}
  targets: Any
  schedules: [{schedule: "*/30 * * * *"}]
  native: {podDelete: {count: 1}}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead, database: firebreak, credentialsSecret: firebreak-probe, tls: Encrypt}
  objectives: {maxDowntime: 30s}
  recovery: {deadline: 2m, poll: 15s}
---
# Evicts only the member. Litmus's node-drain would also evict the protected pods on its node.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: node-drain
  namespace: percona
  annotations: {firebreak.dev/scenario: kubernetes_worker_node_failure}
spec:
  hypothesis: While a member is drained from its node, writes stop for at most 30 s. It is ready within 20 minutes after the node is back.
  database: {kind: PerconaXtraDBCluster, name: pxc-cluster-pxc-db}
  targets: Any
  native: {drain: {count: 1, duration: 5m, evict: true}}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead, database: firebreak, credentialsSecret: firebreak-probe, tls: Encrypt}
  objectives: {maxDowntime: 30s}
  recovery: {deadline: 20m, poll: 30s}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: operator-pod-delete
  namespace: percona
  annotations: {firebreak.dev/scenario: percona_operator_crd_misconfiguration}
spec:
  hypothesis: After the operator's pod is deleted, writes are available 99.9% of the time, and the operator is ready within 15 minutes.
  workload: {kind: Deployment, name: percona-operator-pxc-operator}
  targets: Any
  native: {podDelete: {count: 1}}
  safety:
    minHealthy: 0
    probes:
      - name: writes
        interval: 1s
        sql:
          mode: WriteThenRead
          engine: MySQL
          host: pxc-cluster-pxc-db-proxysql.percona.svc
          database: firebreak
          credentialsSecret: firebreak-probe
          tls: Encrypt
          memberHealth: false
  objectives: {minAvailability: 99.9}
  recovery: {deadline: 15m, poll: 30s}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: proxysql-pod-delete
  namespace: percona
  annotations: {firebreak.dev/scenario: ingressvip_failure}
spec:
  hypothesis: After a ProxySQL pod is deleted, writes stop for at most 10 s, and its replacement is ready within ten minutes.
  workload: {kind: StatefulSet, name: pxc-cluster-pxc-db-proxysql}
  targets: Any
  native: {podDelete: {count: 1}}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql:
          mode: WriteThenRead
          engine: MySQL
          host: pxc-cluster-pxc-db-proxysql.percona.svc
          database: firebreak
          credentialsSecret: firebreak-probe
          tls: Encrypt
          memberHealth: false
  objectives: {maxDowntime: 10s}
  recovery: {deadline: 10m, poll: 15s}
