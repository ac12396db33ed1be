worlds:
  world.yaml:
    state: zalando/replication-broken
  streaming.yaml:
    state: zalando/healthy
