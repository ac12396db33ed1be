worlds:
  world.yaml:
    state: cloudnative-pg/healthy
