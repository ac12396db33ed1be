worlds:
  world.yaml:
    state: mariadb-replication/healthy
requests:
  switch.yaml:
    update: MariaDB/orders
    patch:
      spec: {replication: {enabled: false}, galera: {enabled: true}}
  control.yaml:
    update: MariaDB/orders
    patch:
      spec: {image: 'mariadb:10.11.20'}
