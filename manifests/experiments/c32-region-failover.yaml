# For a database with a replica cluster. The functions of the script are the steps of a failover; replace them with your
# own. See docs/guides/region-drills.md.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c32-region-failover
  namespace: databases
  labels:
    firebreak.dev/library: C32
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt ActionDenied, DurationExceeded, PrimaryAtRisk, QuorumLost, MinHealthyBreached
    firebreak.dev/components: Services, AntiAffinity
    firebreak.dev/needs: ReplicaCluster
    firebreak.dev/accepts: StandbysTooFew, BudgetExceeded, MaxShareExceeded, EffectDenied
spec:
  hypothesis: When the primary cluster is down and its replica cluster takes over, and again on the way back, writes return within fifteen minutes, at most five minutes of them are lost, and there are never two primaries.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Any
  template:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        firebreak.dev/replica-cluster: pg-us
        firebreak.dev/repair: >-
          give both Clusters the same spec.replica.primary, point the Service at that one, and only then remove the annotation
          cnpg.io/fencedInstances; see docs/guides/region-drills.md
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 1800
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: pg-eu-region-drill
          terminationGracePeriodSeconds: 300
          containers:
            - name: drill
              image: docker.io/alpine/kubectl:1.34.1
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -ec]
              args:
                - |
                  field() { kubectl get "clusters.postgresql.cnpg.io/$1" --output "jsonpath={$2}"; }
                  change() { await kubectl patch "clusters.postgresql.cnpg.io/$1" --type merge --patch "$2"; }
                  sql() { kubectl exec "$(field "$1" .status.currentPrimary)" --container postgres -- psql -Atc "$2"; }
                  await() { until "$@"; do sleep 1; done; }
                  is_stopped() { ! sql "$1" 'SELECT 1' && kubectl exec "$(field "$1" .status.currentPrimary)" --container postgres -- sh -c '! test -e "$PGDATA/postmaster.pid"'; }
                  is_writable() { [ "$(sql "$1" 'SELECT pg_is_in_recovery()')" = f ]; }
                  has_replayed() { [ "$(sql "$1" "SELECT pg_last_wal_replay_lsn() >= '$2' AND received_tli = CAST(x'$3' AS int) FROM pg_stat_wal_receiver")" = t ]; }
                  has_token() { token=$(field "$1" .status.demotionToken) && [ -n "$token" ]; }
                  fence() { change "$1" '{"metadata": {"annotations": {"cnpg.io/fencedInstances": "[\"*\"]"}}}'; }
                  unfence() { change "$1" '{"metadata": {"annotations": {"cnpg.io/fencedInstances": null}}}'; }
                  name_primary() { change "$1" "{\"spec\": {\"replica\": {\"primary\": \"$2\", \"promotionToken\": \"${3:-}\"}}}"; }
                  redirect() { await kubectl patch service "$SERVICE" --patch "{\"spec\": {\"selector\": {\"cnpg.io/cluster\": \"$1\"}}}"; }
                  # The operator removes the fence itself, once it has made the old primary a replica.
                  hand_over() { name_primary "$REPLICA" "$REPLICA"; redirect "$REPLICA"; name_primary "$PRIMARY" "$REPLICA"; }
                  hand_back() { name_primary "$REPLICA" "$PRIMARY"; await has_token "$REPLICA"; name_primary "$PRIMARY" "$PRIMARY" "$token"; redirect "$PRIMARY"; }

                  is_writable "$PRIMARY"
                  [ "$(field "$REPLICA" .spec.replica.primary)" = "$PRIMARY" ]
                  [ "$(kubectl get service "$SERVICE" --output 'jsonpath={.spec.selector.cnpg\.io/cluster}')" = "$PRIMARY" ]

                  # The trap on EXIT always says how to end with one primary. If this pod is lost, the fence stays.
                  trap 'exit 1' TERM
                  trap 'unfence "$PRIMARY"' EXIT
                  fence "$PRIMARY"
                  await is_stopped "$PRIMARY"
                  touch /tmp/injected

                  trap hand_over EXIT
                  name_primary "$REPLICA" "$REPLICA"
                  await is_writable "$REPLICA"
                  redirect "$REPLICA"
                  sleep "$DURATION" &
                  wait
                  hand_over
                  position=$(await sql "$REPLICA" 'SELECT pg_current_wal_flush_lsn()')
                  timeline=$(await sql "$REPLICA" 'SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8)')
                  await has_replayed "$PRIMARY" "$position" "$timeline"

                  trap hand_back EXIT
                  hand_back
                  trap - EXIT
                  await is_writable "$PRIMARY"
              env:
                - {name: DURATION, value: '600'}
                - {name: PRIMARY, value: 'pg-eu'}
                - {name: REPLICA, value: 'pg-us'}
                - {name: SERVICE, value: 'pg-global'}
              readinessProbe:
                exec: {command: [test, -e, /tmp/injected]}
                periodSeconds: 1
              resources:
                requests: {cpu: 10m}
                limits: {cpu: '1', memory: 256Mi}
  suspend: true
  approval: Required
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 0
    probes:
      - name: writes
        interval: 1s
        sql:
          engine: PostgreSQL
          host: pg-global.databases.svc
          database: app
          credentialsSecret: pg-eu-app
          mode: WriteThenRead
          tls: Encrypt
  objectives: {maxDowntime: 15m, maxDataLoss: 5m}
  recovery:
    deadline: 900s
