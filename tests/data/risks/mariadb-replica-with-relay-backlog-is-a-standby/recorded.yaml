worlds:
  world.yaml:
    state: mariadb-replication/healthy
    patches:
      MariaDB/orders:
        spec: {replication: {replica: {maxLagSeconds: 600}}}
        status:
          replication:
            replicas:
              orders-1: {secondsBehindMaster: 122, gtidCurrentPos: 0-10-2152, gtidIOPos: 0-10-2624}
              orders-2: {secondsBehindMaster: 122, gtidCurrentPos: 0-10-2152, gtidIOPos: 0-10-2624}
