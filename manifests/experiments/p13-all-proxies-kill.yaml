apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p13-all-proxies-kill
  namespace: percona
  labels:
    firebreak.dev/library: P13
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Exempt MinHealthyBreached
    firebreak.dev/accepts: BudgetExceeded, MaxShareExceeded, DependencyLost
    firebreak.dev/components: Services, Resources
spec:
  hypothesis: After every proxy pod is killed, writes through their Service work again within two minutes, and no row is lost.
  workload: {kind: StatefulSet, name: cluster1-haproxy}
  targets: Any
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-kill
      mode: all
      selector:
        namespaces: [percona]
        labelSelectors:
          app.kubernetes.io/instance: cluster1
          app.kubernetes.io/component: haproxy
  suspend: true
  approval: Required
  safety:
    minHealthy: 0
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
  objectives: {maxDowntime: 120s}
  recovery:
    deadline: 120s
