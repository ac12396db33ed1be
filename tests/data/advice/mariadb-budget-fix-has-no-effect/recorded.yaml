worlds:
  world.yaml:
    state: mariadb-galera/scaled-up
    # With four members, the operator's first budget of 50% lets the quorum go.
    patches:
      MariaDB/orders:
        spec: {replicas: 4, replicasAllowEvenNumber: true, podDisruptionBudget: {maxUnavailable: 1}}
        status: {replicas: 4}
      StatefulSet/orders:
        spec: {replicas: 4}
        status: {replicas: 4, readyReplicas: 4, availableReplicas: 4, updatedReplicas: 4}
      PodDisruptionBudget/orders:
        status: {expectedPods: 4, currentHealthy: 4, desiredHealthy: 2}
      Pod/orders-4: null
