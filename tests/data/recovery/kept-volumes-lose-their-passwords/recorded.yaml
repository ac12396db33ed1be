worlds:
  world.yaml:
    state: xtradb/healthy
    patches:
      PerconaXtraDBCluster/orders:
        metadata: {annotations: {firebreak.dev/confirm-deletion: orders}}
requests:
  review.yaml:
    delete: PerconaXtraDBCluster/orders
