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
      metadata: {annotations: {cnpg.io/fencedInstances: '["orders-2","orders-3"]'}}
  control.yaml:
    update: Cluster/orders
    patch:
      metadata: {annotations: {cnpg.io/fencedInstances: '["orders-3"]'}}
