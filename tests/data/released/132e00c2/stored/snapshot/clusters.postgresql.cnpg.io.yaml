# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    firebreak.dev/confirm-deletion: invoices
    firebreak.dev/confirm-update: 2027-01-11 BackupsStopped
    firebreak.dev/deletion-confirmed-at: "2027-01-04T21:44:00Z"
    firebreak.dev/deletion-confirmed-by: "[\"database-owner\"]"
  creationTimestamp: "2027-01-04T21:41:30Z"
  generation: 1
  name: invoices
  namespace: billing
  resourceVersion: "988"
  uid: 06fb1867-0126-43b0-8167-22abd706fdb3
spec:
  backup:
    barmanObjectStore:
      destinationPath: s3://backups/billing
      s3Credentials:
        accessKeyId:
          key: key
          name: s3
        secretAccessKey:
          key: key
          name: s3
    target: prefer-standby
  enablePDB: true
  enableSuperuserAccess: false
  failoverDelay: 0
  imageName: ghcr.io/cloudnative-pg/postgresql:17.2
  instances: 2
  logLevel: info
  maxSyncReplicas: 0
  minSyncReplicas: 0
  postgresGID: 26
  postgresUID: 26
  primaryUpdateMethod: restart
  primaryUpdateStrategy: unsupervised
  replicationSlots:
    highAvailability:
      enabled: true
      slotPrefix: _cnpg_
    updateInterval: 30
  smartShutdownTimeout: 180
  startDelay: 3600
  stopDelay: 1800
  storage:
    resizeInUseVolumes: true
    size: 1Gi
  switchoverDelay: 3600
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:41:32Z"
    message: ""
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:41:32Z"
    message: ""
    reason: ContinuousArchiving
    status: "True"
    type: ContinuousArchiving
  currentPrimary: invoices-1
  instances: 2
  phase: Cluster in healthy state
  readyInstances: 2
  targetPrimary: invoices-1
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    firebreak.dev/backup-defaults: ignore
    firebreak.dev/restored-from: invoices --to latest
  creationTimestamp: "2027-01-04T21:44:26Z"
  generation: 1
  labels:
    firebreak.dev/restore-drill: 78da789c2231c2b1
  name: restore-78da789c2231
  namespace: billing
  resourceVersion: "1059"
  uid: 652b7a22-79ac-46e1-b619-d8381d31fbd0
spec:
  affinity: {}
  bootstrap:
    recovery:
      secret:
        name: invoices-app
      source: origin
  enablePDB: false
  enableSuperuserAccess: false
  env:
  - name: PATH
    value: >-
      /projected/firebreak:/usr/lib/postgresql/20/bin:/usr/pgsql-20/bin:/usr/lib/postgresql/19/bin:/usr/pgsql-19/bin:/usr/lib/postgresql/18/bin:/usr/pgsql-18/bin:/usr/lib/postgresql/17/bin:/usr/pgsql-17/bin:/usr/lib/postgresql/16/bin:/usr/pgsql-16/bin:/usr/lib/postgresql/15/bin:/usr/pgsql-15/bin:/usr/lib/postgresql/14/bin:/usr/pgsql-14/bin:/usr/lib/postgresql/13/bin:/usr/pgsql-13/bin:/usr/lib/postgresql/12/bin:/usr/pgsql-12/bin:/venv/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
  externalClusters:
  - barmanObjectStore:
      destinationPath: s3://backups/billing
      s3Credentials:
        accessKeyId:
          key: key
          name: s3
        secretAccessKey:
          key: key
          name: s3
      serverName: invoices
    name: origin
  failoverDelay: 0
  imageName: ghcr.io/cloudnative-pg/postgresql:17.2
  inheritedMetadata:
    annotations:
      firebreak.dev/pg-ctl: |
        #!/bin/sh
        set -eu
        settings="$PGDATA/postgresql.auto.conf"
        if [ -s "$settings" ]; then
          rm -f "$settings"
          : > "$settings"
        fi
        PATH="${PATH#*:}"
        exec pg_ctl "$@"
  instances: 1
  logLevel: info
  maxSyncReplicas: 0
  minSyncReplicas: 0
  postgresGID: 26
  postgresUID: 26
  postgresql:
    parameters:
      max_logical_replication_workers: "0"
      timescaledb.max_background_workers: "0"
      timescaledb.telemetry_level: "off"
    shared_preload_libraries: []
  primaryUpdateMethod: restart
  primaryUpdateStrategy: unsupervised
  projectedVolumeTemplate:
    sources:
    - downwardAPI:
        items:
        - fieldRef:
            apiVersion: v1
            fieldPath: metadata.annotations['firebreak.dev/pg-ctl']
          mode: 365
          path: firebreak/pg_ctl
  replicationSlots:
    highAvailability:
      enabled: true
      slotPrefix: _cnpg_
    updateInterval: 30
  smartShutdownTimeout: 1
  startDelay: 3600
  stopDelay: 30
  storage:
    pvcTemplate:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
    resizeInUseVolumes: true
    size: 1Gi
  switchoverDelay: 3600
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:44:35Z"
    message: ""
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:44:35Z"
    message: ""
    reason: ContinuousArchiving
    status: "True"
    type: ContinuousArchiving
  currentPrimary: restore-78da789c2231-1
  instances: 1
  phase: Cluster in healthy state
  readyInstances: 1
  targetPrimary: restore-78da789c2231-1
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    firebreak.dev/backup-injected: "{\"added\":[\"/spec/plugins\"],\"generation\":1,\"policy\":\"search\",\"spec\":{\"plugins\":[{\"isWALArchiver\":true,\"name\":\"barman-cloud.cloudnative-pg.io\",\"parameters\":{\"barmanObjectName\":\"store\",\"serverName\":\"words-20270104-5ad03c6a\"}}]},\"stamp\":\"20270104-5ad03c6a\"}"
  creationTimestamp: "2027-01-04T21:48:35Z"
  generation: 1
  name: words
  namespace: search
  resourceVersion: "1609"
  uid: 67451709-7ca6-4fda-a860-06475bebcf08
spec:
  enablePDB: true
  enableSuperuserAccess: false
  failoverDelay: 0
  imageName: ghcr.io/cloudnative-pg/postgresql:17.2
  instances: 1
  logLevel: info
  maxSyncReplicas: 0
  minSyncReplicas: 0
  plugins:
  - enabled: true
    isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: store
      serverName: words-20270104-5ad03c6a
  postgresGID: 26
  postgresUID: 26
  primaryUpdateMethod: restart
  primaryUpdateStrategy: unsupervised
  replicationSlots:
    highAvailability:
      enabled: true
      slotPrefix: _cnpg_
    updateInterval: 30
  smartShutdownTimeout: 180
  startDelay: 3600
  stopDelay: 1800
  storage:
    resizeInUseVolumes: true
    size: 1Gi
  switchoverDelay: 3600
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:48:37Z"
    message: ""
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:48:37Z"
    message: ""
    reason: ContinuousArchiving
    status: "True"
    type: ContinuousArchiving
  currentPrimary: words-1
  instances: 1
  phase: Cluster in healthy state
  readyInstances: 1
  targetPrimary: words-1
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  creationTimestamp: "2027-01-04T21:45:54Z"
  generation: 1
  name: drafts
  namespace: staging
  resourceVersion: "1256"
  uid: c4dfa775-15d5-401b-ac4f-121b7d33382a
spec:
  enablePDB: true
  enableSuperuserAccess: false
  failoverDelay: 0
  imageName: ghcr.io/cloudnative-pg/postgresql:17.2
  instances: 1
  logLevel: info
  maxSyncReplicas: 0
  minSyncReplicas: 0
  postgresGID: 26
  postgresUID: 26
  primaryUpdateMethod: restart
  primaryUpdateStrategy: unsupervised
  replicationSlots:
    highAvailability:
      enabled: true
      slotPrefix: _cnpg_
    updateInterval: 30
  smartShutdownTimeout: 180
  startDelay: 3600
  stopDelay: 1800
  storage:
    resizeInUseVolumes: true
    size: 1Gi
  switchoverDelay: 3600
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:45:56Z"
    message: ""
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:45:56Z"
    message: ""
    reason: ContinuousArchiving
    status: "True"
    type: ContinuousArchiving
  currentPrimary: drafts-1
  instances: 1
  phase: Cluster in healthy state
  readyInstances: 1
  targetPrimary: drafts-1
