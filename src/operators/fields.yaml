# The fields of database operators and backup tools whose values firebreak may write out, besides those of
# src/model/redact/fields.yaml, which describes the format. List a field if code reads its text, or if `undelete`
# needs it, and only if it cannot hold a credential. BackupDefaults can have any of them in their overrides.

# All of them.
- kinds:
    - "*.cnpg.io/*"
    - "*.percona.com/*"
    - acid.zalan.do/*
    - firebreak.dev/BackupDefaults
    - k8s.mariadb.com/*
    - mysql.oracle.com/*
    - postgres-operator.crunchydata.com/*
  names: key database databases container destination primary source
  keywords: compression encryption target
  whole: spec:schedule schedule:schedule tasks:schedule backupSchedules:schedule

# The settings of PostgreSQL that are numbers and plain words. Those that hold commands or connection strings are not
# among them, and neither is a line of pg_hba.conf with options.
- kinds:
    - "*.cnpg.io/*"
    - "*pgv2.percona.com/*"
    - acid.zalan.do/*
    - firebreak.dev/BackupDefaults
    - postgres-operator.crunchydata.com/*
  keywords: >-
    pg_hba pg_ident shared_preload_libraries synchronous_mode synchronous_mode_strict synchronous_node_count
    parameters:*_timeout parameters:*_mem parameters:*_size parameters:*_buffers parameters:*_cost parameters:*_concurrency
    parameters:*_connections parameters:*_type parameters:*_mode parameters:*_version parameters:*_libraries
    parameters:auto_explain.* parameters:autovacuum* parameters:bgwriter_* parameters:checkpoint_* parameters:cron.* parameters:default_*
    parameters:huge_pages parameters:jit* parameters:lc_* parameters:log_* parameters:logging_collector parameters:max_*
    parameters:min_* parameters:password_encryption parameters:pg_stat_statements.* parameters:pgaudit.* parameters:reserve_*
    parameters:synchronous_commit parameters:tcp_* parameters:timezone parameters:track_* parameters:vacuum_* parameters:wal_*
  whole: synchronous_standby_names

- kinds: ["*.cnpg.io/*", firebreak.dev/BackupDefaults]
  names: >-
    owner self externalCluster inRoles *CASecret *TLSSecret slotPrefix className tablespaceClassName:*
    standbyNamesPre standbyNamesPost nodeLabelsAntiAffinity backupID backupId beginWal endWal systemID targetLSN
    currentPrimary targetPrimary connectionParameters:dbname connectionParameters:user
  keywords: >-
    expirations:* dataDurability backupOwnerReference snapshotOwnerReference ensure disabledDefaultServices encoding locale localeCollate
    localeProvider icuLocale builtinLocale connectionParameters:sslmode shm temporaryData targetTime validUntil targetTLI targetXID
    annotations:cnpg.io/* annotations:alpha.cnpg.io/*
  whole: annotations:cnpg.io/fencedInstances

# Crunchy, and Percona's operator for PostgreSQL, which both use pgBackRest.
- kinds: ["*pgv2.percona.com/*", firebreak.dev/BackupDefaults, postgres-operator.crunchydata.com/*]
  names: >-
    additional:containers *Volume:directory pgCluster repo stanza targetInstance switchover manualBackup:id restore:id rules:users global:*-path
    dataVolumeSnapshotRef annotations:postgres-operator.crunchydata.com/* annotations:pgv2.percona.com/*
  keywords: >-
    users:options rules:connection rules:hba manual:options global:*-type global:*-uri-style global:*-retention-full
    global:*-retention-diff global:*-retention-archive global:*-max global:*-timeout global:compress-level
    global:log-level-* global:*_mode global:*_size global:max_*

- kinds: ["*.percona.com/*", firebreak.dev/BackupDefaults]
  names: credentialsSecret pxcCluster primaryCluster secrets:* lastTransition
  keywords: stateStr engine
  errors: status:message

- kinds: [acid.zalan.do/*]
  names: clone:cluster cluster_name_label pod_role_label logical_backup_job_prefix teamId
  whole: cluster_labels logicalBackupSchedule

- kinds: [mysql.oracle.com/*, firebreak.dev/BackupDefaults]
  names: s3:config ociObjectStorage:credentials azure:config status:output annotations:mysql.oracle.com/mysql-operator-version

- kinds: [k8s.mariadb.com/*, firebreak.dev/BackupDefaults]
  names: spec:username address currentPrimary primaryServer replicaToRecover onDemand lastScheduleOnDemand gtidCurrentPos gtidIOPos
  keywords: roles:* maxRetention params:auto_failover

- kinds: [velero.io/*]
  names: sourcePVC volume namespaceMapping:* annotations:velero.io/pvc-name
  keywords: ttl
  whole: spec:schedule includedNamespaces excludedNamespaces *Resources

- kinds: [volsync.backube/*]
  names: sourcePVC trigger:manual
  whole: trigger:schedule
  keywords: lastSyncDuration

- kinds: [k8up.io/*]
  whole: backup:schedule

# Their annotations on pods.
- names: annotations:k8up.io/backupcommand-container annotations:k8up.io/file-extension annotations:backup.velero.io/*
  keywords: status:replication_state annotations:cnpg.io/operatorVersion annotations:cnpg.io/nodeSerial annotations:cnpg.io/pvcStatus
  documents: annotations:mysql.oracle.com/membership-info
