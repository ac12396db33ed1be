worlds:
  world.yaml:
    state: cloudnative-pg/healthy
    patches:
      Cluster/orders:
        spec:
          postgresql:
            synchronous: {method: any, number: 1}
requests:
  request.yaml:
    update: Cluster/orders
    patch:
      spec: {instances: 2}
  control.yaml:
    update: Cluster/orders
    patch:
      spec: {instances: 4}
