worlds:
  world.yaml:
    state: zalando/backed-up
