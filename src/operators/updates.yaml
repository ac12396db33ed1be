# What a change of each field of an operator's resource means for its database. The keys are those of `updates` in a
# DatabaseProfile, those of profiles/workloads.yaml, and these three:
#
# database  path of the database's name, in a kind that only serves one
# deletion  what the deletion of such an object does
# stores    the fields that say where backups go, and with which key
#
# The number of members, and the part that describes them, come from the operator's `Settings`. A field that is not
# listed gets a warning. Leave it so if it may decide what runs on the data, where the data is, who is a member or who
# may write. A test compares these paths with the operators' CRDs.

- kind: Cluster.postgresql.cnpg.io
  version: [spec.imageCatalogRef.major, spec.imageName]
  claims: [spec.storage|walStorage, spec.tablespaces.*.storage]
  dataNames: [spec.tablespaces.*.name]
  stores:
    - spec.backup.barmanObjectStore.destinationPath|serverName|endpointURL|endpointCA|*Credentials
    - spec.plugins.*.parameters.barmanObjectName|serverName
  fixed: [spec.postgresUID|postgresGID]
  judged:
    - spec.postgresql.synchronous.method|number
    - spec.replica.enabled|primary|self
  harmless:
    - spec.description|logLevel|monitoring
    # The operator reads it only while it creates the first member, apart from the application's login.
    - spec.bootstrap
  settings:
    - spec.backup|plugins|externalClusters|certificates|superuserSecret|enableSuperuserAccess|managed
    - spec.enablePDB|failoverDelay|switchoverDelay|startDelay|stopDelay|smartShutdownTimeout|livenessProbeTimeout|primaryLease
    - spec.nodeMaintenanceWindow.inProgress
    - spec.primaryUpdateMethod|primaryUpdateStrategy|replicationSlots|projectedVolumeTemplate|podSelectorRefs
    - spec.bootstrap.*.database|owner|secret
    - spec.minSyncReplicas|maxSyncReplicas|serviceAccountTemplate
    - spec.ephemeralVolumeSource|ephemeralVolumesSizeLimit
    - spec.postgresql.parameters|shared_preload_libraries|extensions|enableAlterSystem|promotionTimeout|pg_hba|pg_ident
    - spec.replica.source|minApplyDelay
    - spec.tablespaces.*.owner|temporary
  unchecked:
    - spec.postgresql.parameters.fsync|full_page_writes|default_transaction_read_only
    # The operator ends the file with a line that admits every user with a password.
    - spec.postgresql.pg_hba.*reject*
    - spec.managed.services.disabledDefaultServices
  rules:
    - fields: [spec.replica]
      when: >-
        object.spec.?replica.hasValue() && object.spec.replica.?enabled.orValue(
          object.spec.replica.?primary.orValue('') != ''
          && object.spec.replica.primary != object.spec.replica.?self.orValue(object.metadata.name))
      effect: makes its postgresql database a replica of another one, so that every write fails
    - fields: [spec.replica]
      when: >-
        !object.spec.?replica.?enabled.orValue(false) && oldObject.spec.?replica.?enabled.orValue(false)
      effect: promotes its postgresql database, which then takes writes and cannot follow its source again
    - &read-only
      fields: [spec.postgresql.parameters.default_transaction_read_only]
      when: string(object.spec.?postgresql.?parameters.?default_transaction_read_only.orValue('off')) in ['on', 'true', 'yes', '1']
      effect: makes its postgresql database read-only, so that writes fail
    - fields: [spec.postgresql.synchronous]
      when: >-
        object.spec.?postgresql.?synchronous.hasValue() && [object.spec.postgresql.synchronous].exists(sync,
          sync.?maxStandbyNamesFromCluster.orValue(sync.number) < sync.number)
      effect: has commits wait for a standby that is no member, so they hang unless that one is connected
    - fields: [spec.postgresql.synchronous]
      when: "!object.spec.?postgresql.?synchronous.hasValue() && object.spec.?maxSyncReplicas.orValue(0) == 0"
      effect: ends synchronous replication, so a failover can lose acknowledged writes
    - fields: [spec.resources.limits.memory, spec.postgresql.parameters.shared_buffers]
      when: >-
        object.spec.?resources.?limits.?memory.hasValue()
        && !quantity(string(object.spec.?postgresql.?parameters.?shared_buffers.orValue('128MB'))
          .replace(' ', '').replace('kB', 'KB').replace('B', 'i')).isLessThan(quantity(string(object.spec.resources.limits.memory)))
      effect: leaves the members a memory limit that is not above shared_buffers, so they are killed for lack of memory

- kind: ObjectStore.barmancloud.cnpg.io
  stores: [spec.configuration.destinationPath|serverName|endpointURL|endpointCA|*Credentials]

- kind: Pooler.postgresql.cnpg.io
  database: spec.cluster.name
  deletion: takes a pooler, whose clients no longer reach the database
  harmless: [spec.monitoring|deploymentStrategy]
  settings: [spec.instances|pgbouncer|template|serviceTemplate|serviceAccountName]
  unchecked: [spec.pgbouncer.pg_hba]
  rules:
    - fields: [spec.instances, spec.pgbouncer.paused]
      when: object.spec.?instances.orValue(1) == 0 || object.spec.?pgbouncer.?paused.orValue(false)
      effect: stops a pooler, whose clients no longer reach the database
    - fields: [spec.cluster.name]
      when: object.spec.cluster.name != oldObject.spec.cluster.name
      effect: sends the clients of a pooler to another database
    - fields: [spec.type]
      when: object.spec.?type.orValue('rw') != 'rw'
      effect: sends the clients of a pooler to the standbys, so that their writes fail

- kind: PostgresCluster.postgres-operator.crunchydata.com
  version: [spec.postgresVersion, spec.image]
  claims: &crunchy-claims
    - spec.instances.*.dataVolumeClaimSpec|walVolumeClaimSpec
    - spec.instances.*.tablespaceVolumes.*.dataVolumeClaimSpec
  dataNames: &crunchy-names [spec.instances.*.tablespaceVolumes.*.name]
  stores: &crunchy-stores
    # The name stands for a repository on a volume, whose size may change.
    - spec.backups.pgbackrest.repos.*.name|s3|gcs|azure
    - spec.backups.pgbackrest.configuration
    - spec.backups.pgbackrest.global.repo*-path|repo*-cipher-*|repo*-s3-*|repo*-gcs-*|repo*-azure-*|repo*-storage-*
  judged: [spec.paused|shutdown, spec.instances.*.name]
  harmless: [spec.metadata|imagePullPolicy|userInterface|dataSource]
  settings:
    # These add containers to the members.
    - spec.monitoring|instrumentation
    - spec.backups|config|patroni|proxy|service|replicaService|users|customTLSSecret|customReplicationTLSSecret
    - spec.imagePullSecrets|disableDefaultPodScheduling|openshift|supplementalGroups
    - spec.instances.*.sidecars.replicaCertCopy
  unchecked:
    # The operator runs this script as soon as it is added, also in a database that has data.
    - spec.databaseInitSQL
    - spec.dataSource.volumes
    - spec.config.parameters.fsync|full_page_writes|default_transaction_read_only
    - spec.patroni.dynamicConfiguration.postgresql.parameters.fsync|full_page_writes|default_transaction_read_only
    - spec.patroni.dynamicConfiguration.postgresql.pg_hba
    - spec.patroni.dynamicConfiguration.pause|standby_cluster
    - spec.patroni.switchover
  rules:
    - &crunchy-standby
      fields: [spec.standby]
      when: object.spec.?standby.hasValue() && object.spec.standby.?enabled.orValue(true)
      effect: makes its postgresql database a standby of another one, so that every write fails
    - &crunchy-pooler
      fields: [spec.proxy]
      when: object.spec.?proxy.?pgBouncer.optMap(pooler, pooler.?replicas.orValue(1)).orValue(0) == 0
      effect: stops its pooler, whose clients no longer reach the database
    - fields: [spec.backups]
      when: >-
        object.spec.?backups.?pgbackrest.?repos.orValue([]).size() == 0
        && object.metadata.?annotations[?'postgres-operator.crunchydata.com/authorizeBackupRemoval'].orValue('') != 'true'
      effect: removes spec.backups, so its operator stops reconciling the cluster
      safeWay: >-
        to have it go on, and delete the backups that are on volumes, also add the annotation
        `postgres-operator.crunchydata.com/authorizeBackupRemoval: "true"`

- kind: PerconaPGCluster.pgv2.percona.com
  version: [spec.postgresVersion, spec.image]
  claims: *crunchy-claims
  dataNames: *crunchy-names
  stores: *crunchy-stores
  judged: [spec.pause|unmanaged]
  harmless: [spec.metadata|imagePullPolicy|dataSource]
  settings:
    - spec.backups|config|patroni|proxy|expose|exposeReplicas|users|autoCreateUserSchema|secrets|tls|extensions|pmm
    - spec.crVersion|imagePullSecrets|initContainer|openshift
    - spec.instances.*.initContainer
  unchecked:
    - spec.databaseInitSQL
    - spec.dataSource.volumes
    - spec.instances.*.name
    - spec.config.parameters.fsync|full_page_writes|default_transaction_read_only
    - spec.patroni.dynamicConfiguration.postgresql.parameters.fsync|full_page_writes|default_transaction_read_only
    - spec.patroni.dynamicConfiguration.postgresql.pg_hba
    - spec.patroni.dynamicConfiguration.pause|standby_cluster
    - spec.patroni.switchover|removeDataDirectoryOnDivergedTimelines
  rules: [*crunchy-standby, *crunchy-pooler]

- kind: postgresql.acid.zalan.do
  version: [spec.postgresql.version, spec.dockerImage]
  claims: [spec.volume]
  stores: [spec.env.WAL*_BUCKET*|WAL*_PREFIX|WAL*_KEY*|WAL*_ENDPOINT|AWS_ENDPOINT|AWS_ACCESS_KEY_ID|AWS_SECRET_ACCESS_KEY]
  harmless:
    - spec.clone|maintenanceWindows|*ServiceAnnotations
    - spec.patroni.initdb
  settings:
    - spec.allowedSourceRanges|connectionPooler|enable*LoadBalancer|*NodePort|enable*ConnectionPooler|enableShmVolume
    - spec.databases|preparedDatabases|users*|streams|tls|enableLogicalBackup|logicalBackup*|patroni
    - spec.postgresql.parameters
    - spec.volume.iops|throughput|type
  unchecked:
    - spec.patroni.pg_hba
    - spec.postgresql.parameters.fsync|full_page_writes|default_transaction_read_only
  rules:
    - *read-only
    - fields: [spec.volume.subPath]
      when: object.spec.?volume.?subPath.orValue('') != oldObject.spec.?volume.?subPath.orValue('')
      effect: moves the data directory of its postgresql database
      safeWay: the server would start without its data, so keep the path, or copy the data first
      reason: DatabaseRemoved
    - fields: [spec.standby]
      when: object.spec.?standby.hasValue()
      effect: makes its postgresql database a standby of another one, so that every write fails
    - fields: [spec.enableConnectionPooler, spec.connectionPooler]
      when: "!object.spec.?enableConnectionPooler.orValue(object.spec.?connectionPooler.hasValue())"
      effect: stops its pooler, whose clients no longer reach the database

- kind: MariaDB.k8s.mariadb.com
  version: [spec.image]
  claims: [spec.storage]
  stores: [spec.pointInTimeRecoveryRef]
  judged: [spec.suspend]
  harmless:
    - spec.metrics|bootstrapFrom|connection|primaryConnection|secondaryConnection|replicasAllowEvenNumber
    - spec.storage.waitForVolumeResize
  settings:
    - spec.args|myCnf|myCnfConfigMapKeyRef|timeZone|tls|updateStrategy|database|username|password*|rootPasswordSecretKeyRef
    - spec.service|primaryService|secondaryService|servicePorts|galera|replication|pointInTimeRecoveryRef
  unchecked: [spec.galera|replication.enabled, spec.galera|replication.primary.podIndex, spec.galera.recovery.forceClusterBootstrapInPod]
  rules:
    - fields: [spec.galera|replication.enabled]
      # The operator does turn a replicated database into a standalone one, by keeping the first member.
      when: >-
        ['galera', 'replication'].exists(mode, oldObject.spec[?mode].?enabled.orValue(false) && !object.spec[?mode].?enabled.orValue(false))
        && (oldObject.spec.?galera.?enabled.orValue(false) || object.spec.?galera.?enabled.orValue(false)
        || object.spec.?replicas.orValue(1) != 1 || oldObject.spec.?replication.?primary.?podIndex.orValue(0) != 0)
      effect: turns off Galera or the replication of members that run with it, which the operator cannot carry out
      safeWay: restore a backup into a new MariaDB that has the other topology
      reason: FixedFieldChanged
    - fields: [spec.maintenance]
      when: >-
        object.spec.?maintenance.?enabled.orValue(false)
        && (object.spec.maintenance.?readOnly.orValue(false) || object.spec.maintenance.?cordon.orValue(false))
      effect: closes its mariadb database for maintenance, so that writes fail

- kind: Backup.k8s.mariadb.com
  stores: [spec.storage.s3|volume]

- kind: PhysicalBackup.k8s.mariadb.com
  stores: [spec.storage.s3|azureBlob|volume]

- kind: InnoDBCluster.mysql.oracle.com
  version: [spec.version]
  claims: [spec.datadirVolumeClaimTemplate]
  stores:
    - spec.backupProfiles.*.dumpInstance|snapshot.storage
    - spec.backupSchedules.*.backupProfile.dumpInstance.storage
    - spec.backupSchedules.*.backupProfileName
  harmless: [spec.podAnnotations|podLabels|imagePullPolicy|initDB]
  settings:
    - spec.metrics|logs
    - spec.mycnf|router|service|backupProfiles|backupSchedules|datadirPermissions|imagePullSecrets|serviceAccountName|tls*
  rules:
    - fields: [spec.router.instances]
      when: object.spec.?router.?instances.orValue(1) == 0
      effect: stops its routers, whose clients no longer reach the database

- kind: PerconaXtraDBCluster.pxc.percona.com
  version: [spec.pxc.image, spec.upgradeOptions.apply]
  claims: [spec.pxc.volumeSpec]
  stores: [spec.backup.storages.*.type|s3|azure, spec.backup.schedule.*.storageName, spec.backup.pitr.storageName]
  judged: [spec.pause]
  harmless: [spec.ignoreAnnotations|ignoreLabels|enableCRValidationWebhook|enableVolumeExpansion|passwordGenerationOptions]
  settings:
    - spec.backup|haproxy|proxysql|pmm|logcollector|logCollectorSecretName|users|tls|ssl*|platform|crVersion
    - spec.initContainer|initImage|updateStrategy|upgradeOptions|unsafeFlags|allowUnsafeConfigurations
    - spec.pxc.expose|autoRecovery|mysqlAllocator|*Service*|*TrafficPolicy|loadBalancerSourceRanges|ssl*
  unchecked: [spec.haproxy|proxysql.enabled]
  rules:
    - fields: [spec.pxc|haproxy|proxysql.size, spec.unsafeFlags|allowUnsafeConfigurations]
      when: >-
        !object.spec.?allowUnsafeConfigurations.orValue(false) && (
          !object.spec.?unsafeFlags.?pxcSize.orValue(false) && !(object.spec.?pxc.?size.orValue(3) in [3, 5])
          || !object.spec.?unsafeFlags.?proxySize.orValue(false) && ['haproxy', 'proxysql'].exists(proxy,
            object.spec[?proxy].?enabled.orValue(false) && object.spec[proxy].?size.orValue(2) < 2))
      effect: asks for a size that the operator rejects, so it stops reconciling and starts no backup
      safeWay: keep three or five members and at least two proxies, or set `pxcSize` or `proxySize` in spec.unsafeFlags
      reason: BackupsStopped

- kind: PerconaServerMySQL.ps.percona.com
  version: [spec.mysql.image, spec.upgradeOptions.apply]
  claims: [spec.mysql.volumeSpec]
  stores:
    - spec.backup.storages.*.type|s3|gcs|azure|encryptionKeySecret
    - spec.backup.schedule.*.storageName
    - spec.backup.pitr.binlogServer.storage
  fixed: [spec.mysql.clusterType]
  judged: [spec.pause]
  harmless: [spec.ignoreAnnotations|ignoreLabels|metadata|enableVolumeExpansion]
  settings:
    - spec.backup|proxy|orchestrator|pmm|toolkit|tls|sslSecretName|crVersion|initContainer|initImage|storageScaling
    - spec.updateStrategy|upgradeOptions|unsafeFlags
    - spec.mysql.expose|exposePrimary|autoRecovery|initContainer|initImage
  unchecked: [spec.orchestrator.enabled, spec.proxy.haproxy|router.enabled]

- kind: PerconaServerMongoDB.psmdb.percona.com
  version: [spec.image, spec.upgradeOptions.apply]
  components: [spec.sharding.mongos|configsvrReplSet, spec.replsets.*.arbiter|hidden|nonvoting]
  claims: [spec.replsets.*.volumeSpec, spec.sharding.configsvrReplSet.volumeSpec]
  stores: [spec.backup.storages.*.type|main|s3|minio|gcs|azure|filesystem, spec.backup.tasks.*.storageName]
  judged: [spec.pause, spec.replsets.*.name, spec.sharding.configsvrReplSet.size]
  harmless: [spec.ignoreAnnotations|ignoreLabels|imagePullPolicy|enableVolumeExpansion|enableExternalVolumeAutoscaling]
  settings:
    - spec.backup|pmm|logcollector|users|roles|tls|platform|crVersion|initImage|initContainerSecurityContext|storageScaling
    - spec.imagePullSecrets|schedulerName|updateStrategy|upgradeOptions|unsafeFlags|allowUnsafeConfigurations
    - spec.sharding.balancer
    - spec.replsets.*.primaryPreferTagSelector
  unchecked: [spec.upgradeOptions.setFCV]
  rules:
    - fields: [spec.replsets.*.size, spec.unsafeFlags|allowUnsafeConfigurations]
      when: >-
        !object.spec.?allowUnsafeConfigurations.orValue(false) && !object.spec.?unsafeFlags.?replsetSize.orValue(false)
        && !object.spec.?unmanaged.orValue(false) && object.spec.?replsets.orValue([]).exists(set,
          !set.?arbiter.?enabled.orValue(false) && (set.?size.orValue(3) < 3 || set.?size.orValue(3) % 2 == 0))
      effect: asks for a size that the operator rejects, so it stops reconciling and starts no backup
      safeWay: keep an odd number of at least three members, or set `replsetSize` in spec.unsafeFlags
      reason: BackupsStopped
