worlds:
  world.yaml:
    state: cloudnative-pg/healthy
    patches:
      Cluster/orders:
        spec:
          externalClusters:
          - name: orders-dr
            connectionParameters: {host: orders-dr.example.com, user: streaming_replica}
requests:
  request.yaml:
    update: Cluster/orders
    patch:
      spec: {replica: {enabled: true, source: orders-dr}}
  control.yaml:
    update: Cluster/orders
    patch:
      spec: {replica: {enabled: false, source: orders-dr}}
