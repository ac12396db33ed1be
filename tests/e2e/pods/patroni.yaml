scope: pg
kubernetes:
  namespace: shop
  labels: {app: pg}
restapi:
  listen: 0.0.0.0:8008
watchdog:
  mode: "off"
bootstrap:
  post_init: bash /pods/postgres-init
  dcs:
    ttl: 30
    loop_wait: 2
    retry_timeout: 10
    # Promote a standby even if it is behind: one test loses writes on purpose.
    maximum_lag_on_failover: 1073741824
postgresql:
  listen: 0.0.0.0:5432
  data_dir: /data/postgres
  bin_dir: /usr/lib/postgresql/15/bin
  pgpass: /tmp/pgpass
  use_unix_socket: true
  # Stands in for a fencing script. It makes the outage clearly longer than the tolerance with which it is compared.
  pre_promote: sleep 4
  basebackup: [{checkpoint: fast}]
  authentication:
    superuser: {username: postgres, password: postgres}
    replication: {username: replicator, password: replicator}
  pg_hba:
    - local all all trust
    - local replication all trust
    - host all all all scram-sha-256
    - host replication replicator all scram-sha-256
  parameters:
    unix_socket_directories: /tmp
    shared_buffers: 16MB
    jit: "off"
    wal_retrieve_retry_interval: 1s
    archive_mode: "on"
    archive_command: pgbackrest archive-push %p
    logging_collector: "on"
    log_directory: /shared/postgres-logs
