worlds:
  world.yaml:
    state: mariadb-galera/healthy
