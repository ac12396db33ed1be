worlds:
  world.yaml:
    state: cloudnative-pg/healthy
    patches:
      Cluster/orders:
        spec:
          postgresql:
            parameters: {shared_buffers: 1GB}
requests:
  request.yaml:
    update: Cluster/orders
    patch:
      spec: {resources: {limits: {memory: 512Mi}}}
  control.yaml:
    update: Cluster/orders
    patch:
      spec: {resources: {limits: {memory: 4Gi}}}
