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
      spec:
        postgresql:
          synchronous: {method: first, standbyNamesPre: [dr-site], maxStandbyNamesFromCluster: 0}
  control.yaml:
    update: Cluster/orders
    patch:
      spec:
        postgresql:
          synchronous: {method: first}
