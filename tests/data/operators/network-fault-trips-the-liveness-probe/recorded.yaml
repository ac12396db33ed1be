worlds:
  world.yaml:
    state: crunchy/healthy
