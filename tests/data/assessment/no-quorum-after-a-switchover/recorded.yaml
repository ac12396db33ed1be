worlds:
  world.yaml:
    state: cloudnative-pg/switched-over
    patches:
      Cluster/orders:
        spec:
          postgresql:
            synchronous: {method: any, number: 1}
          # Without this probe, only the timelines say whether a standby follows.
          probes: {readiness: null}
