# A pooler for the database in advice.yaml. Its pods run on different workers, and not on that of the primary,
# whose cordon would start a switchover.
apiVersion: postgresql.cnpg.io/v1
kind: Pooler
metadata: {name: orders-pooler, namespace: advice}
spec:
  cluster: {name: orders}
  instances: 1
  type: rw
  pgbouncer: {poolMode: transaction}
  template:
    spec:
      containers: [{name: pgbouncer, image: "pgbouncer:conformance"}]
      nodeSelector: {worker: "true"}
      tolerations: [{key: worker, operator: Exists}]
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {cnpg.io/poolerName: orders-pooler}
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {cnpg.io/instanceRole: primary}
