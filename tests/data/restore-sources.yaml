# Databases for restore drills. Every value that must not reach a scratch instance contains `source-only`.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: orders, namespace: db, labels: {team: source-only}}
spec:
  instances: 3
  imageName: ghcr.io/cloudnative-pg/postgresql:17.2
  priorityClassName: source-only
  inheritedMetadata: {labels: {app: source-only}}
  bootstrap:
    initdb: {database: shop, owner: shop, postInitSQL: [source-only]}
  postgresql:
    parameters: {max_connections: "500", archive_timeout: source-only}
    shared_preload_libraries: [timescaledb, source-only]
    synchronous: {method: any, number: 1, dataDurability: required, standbyNamesPre: [source-only]}
  storage:
    size: 10Gi
    storageClass: fast
    pvcTemplate: {volumeName: source-only, selector: {matchLabels: {disk: source-only}}}
  walStorage: {size: 2Gi}
  tablespaces: [{name: cold, storage: {size: 1Gi}}]
  externalClusters: [{name: source-only, connectionParameters: {host: source-only}}]
  backup:
    retentionPolicy: 30d
    barmanObjectStore:
      destinationPath: s3://backups/
      serverName: orders-2
      s3Credentials: {inheritFromIAMRole: true}
---
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata: {name: orders-old, namespace: db}
spec: {cluster: {name: orders}, method: barmanObjectStore}
status: {phase: completed, stoppedAt: "2026-09-30T02:00:00Z"}
---
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata: {name: orders-nightly, namespace: db}
spec: {cluster: {name: orders}, method: barmanObjectStore}
status: {phase: completed, stoppedAt: "2026-10-01T02:00:00Z"}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: invoices, namespace: db}
spec:
  instances: 3
  storage: {size: 10Gi}
  plugins:
    - {name: source-only.example.com}
    - {name: barman-cloud.cloudnative-pg.io, isWALArchiver: true, parameters: {barmanObjectName: store}}
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: {name: store, namespace: db}
spec:
  configuration: {destinationPath: s3://backups/}
---
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata: {name: invoices-nightly, namespace: db}
spec: {cluster: {name: invoices}, method: plugin, pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}}
status: {phase: completed, stoppedAt: "2026-10-01T02:00:00Z"}
---
apiVersion: postgres-operator.crunchydata.com/v1beta1
kind: PostgresCluster
metadata: {name: hippo, namespace: db}
spec:
  postgresVersion: 17
  metadata: {labels: {app: source-only}}
  customTLSSecret: {name: source-only}
  users: [{name: source-only}]
  patroni:
    dynamicConfiguration:
      synchronous_mode: true
      standby_cluster: {host: source-only}
      postgresql:
        parameters: {max_connections: 500, synchronous_standby_names: source-only, shared_preload_libraries: "timescaledb,source-only"}
  instances:
    - name: source-only
      replicas: 3
      priorityClassName: source-only
      dataVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}, volumeName: source-only}
  backups:
    pgbackrest:
      global: {repo2-path: /source-only}
      repos:
        - {name: repo1, s3: {bucket: source-only, endpoint: s3.example.com, region: eu}}
        - {name: repo2, s3: {bucket: source-only, endpoint: s3.example.com, region: eu}}
status:
  pgbackrest:
    scheduledBackups:
      - {repo: repo1, type: full, succeeded: 1, completionTime: "2026-09-30T02:00:00Z"}
      - {repo: repo2, type: full, succeeded: 1, completionTime: "2026-10-01T02:00:00Z"}
      - {repo: repo1, type: full, failed: 1, completionTime: "2026-10-01T03:00:00Z"}
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata: {name: galera, namespace: db}
spec:
  crVersion: 1.18.0
  sslSecretName: source-only
  pxc:
    size: 3
    image: percona/percona-xtradb-cluster:8.0.42
    labels: {app: source-only}
    configuration: "[mysqld]\nlower_case_table_names=1\nwsrep_cluster_address=gcomm://source-only\n"
    replicationChannels: [{name: source-only, isSource: false, sourcesList: [{host: source-only}]}]
    volumeSpec:
      persistentVolumeClaim: {resources: {requests: {storage: 10Gi}}, volumeName: source-only}
  haproxy: {enabled: true, size: 2, image: source-only}
  backup:
    image: percona/percona-xtrabackup:8.0.35
    pitr: {enabled: true, storageName: binlogs}
    schedule: [{name: source-only, schedule: "0 2 * * *", keep: 3, storageName: s3}]
    storages:
      s3: {type: s3, s3: {bucket: backups, credentialsSecret: s3}}
      binlogs: {type: s3, s3: {bucket: binlogs, credentialsSecret: s3}}
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata: {name: galera-old, namespace: db}
spec: {pxcCluster: galera, storageName: s3}
status: {state: Succeeded, storage_type: s3, completed: "2026-09-30T02:00:00Z"}
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata: {name: galera-new, namespace: db}
spec: {pxcCluster: galera, storageName: s3}
status: {state: Succeeded, storage_type: s3, completed: "2026-10-01T02:00:00Z"}
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata: {name: galera-failed, namespace: db}
spec: {pxcCluster: galera, storageName: s3}
status: {state: Failed, storage_type: s3, completed: "2026-10-01T03:00:00Z"}
---
apiVersion: v1
kind: Service
metadata: {name: orders-rw, namespace: db}
spec: {selector: {cnpg.io/cluster: orders, cnpg.io/instanceRole: primary}, ports: [{port: 5432}]}
---
apiVersion: v1
kind: Service
metadata: {name: galera-pxc, namespace: db}
spec: {selector: {app.kubernetes.io/instance: galera, app.kubernetes.io/component: pxc}, ports: [{port: 3306}]}
---
apiVersion: v1
kind: Service
metadata: {name: hippo-pods, namespace: db}
spec: {selector: {postgres-operator.crunchydata.com/cluster: hippo}, ports: [{port: 5432}]}
---
apiVersion: v1
kind: Service
metadata: {name: ledger, namespace: db}
spec: {selector: {app: ledger}, ports: [{port: 3306}]}
---
apiVersion: v1
kind: Service
metadata: {name: ledger-proxy, namespace: db}
spec: {selector: {app: proxy}, ports: [{port: 3306}]}
---
apiVersion: v1
kind: Service
metadata: {name: ledger-minio, namespace: db}
spec: {selector: {app: minio}, ports: [{port: 9000}]}
