worlds:
  world.yaml:
    state: cloudnative-pg/healthy
    patches:
      Cluster/orders:
        metadata: {annotations: {firebreak.dev/backup-injected: null}}
        spec: {backup: null}
        status: {lastSuccessfulBackup: null, lastSuccessfulBackupByMethod: null}
      Backup/orders: null
      ScheduledBackup/orders: null
