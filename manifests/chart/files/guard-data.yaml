# Generated; do not edit. Also printed by `firebreak manifests`.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  annotations:
    admissions.enforcer/disabled: "true"
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-data
webhooks:
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "!(request.userInfo.username in [\"system:apiserver\",\"system:kube-controller-manager\",\"system:serviceaccount:kube-system:ephemeral-volume-controller\",\"system:serviceaccount:kube-system:generic-garbage-collector\",\"system:serviceaccount:kube-system:namespace-controller\",\"system:serviceaccount:kube-system:persistent-volume-binder\",\"system:serviceaccount:kube-system:statefulset-controller\"])"
    name: not-housekeeping
  - expression: "!has(oldObject.metadata.deletionTimestamp)"
    name: not-being-deleted
  - expression: "!(oldObject.metadata.name.startsWith('restore-') && has(oldObject.metadata.labels) && 'firebreak.dev/restore-drill' in oldObject.metadata.labels)"
    name: not-a-scratch-instance
  matchPolicy: Equivalent
  name: delete.resource.firebreak.dev
  rules:
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - postgresqls
    scope: "*"
  - apiGroups:
    - apps.foundationdb.org
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - foundationdbclusters
    scope: "*"
  - apiGroups:
    - apps.k8s.appscode.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - petsets
    scope: "*"
  - apiGroups:
    - apps.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - clusters
    - components
    scope: "*"
  - apiGroups:
    - cassandra.datastax.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - cassandradatacenters
    scope: "*"
  - apiGroups:
    - ceph.rook.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - cephclusters
    scope: "*"
  - apiGroups:
    - clickhouse-keeper.altinity.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - clickhousekeeperinstallations
    scope: "*"
  - apiGroups:
    - clickhouse.altinity.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - clickhouseinstallations
    scope: "*"
  - apiGroups:
    - cluster.redpanda.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - redpandas
    scope: "*"
  - apiGroups:
    - core.pingcap.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - clusters
    - pdgroups
    - pds
    - tikvgroups
    - tikvs
    scope: "*"
  - apiGroups:
    - core.strimzi.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - strimzipodsets
    scope: "*"
  - apiGroups:
    - crdb.cockroachlabs.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - crdbclusters
    - crdbnodes
    scope: "*"
  - apiGroups:
    - databases.spotahome.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - redisfailovers
    scope: "*"
  - apiGroups:
    - dragonflydb.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - dragonflies
    scope: "*"
  - apiGroups:
    - elasticsearch.k8s.elastic.co
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - elasticsearches
    scope: "*"
  - apiGroups:
    - etcd-operator.cozystack.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - etcdclusters
    - etcdmembers
    scope: "*"
  - apiGroups:
    - etcd.aenix.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - mariadbs
    scope: "*"
  - apiGroups:
    - k8ssandra.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - k8ssandraclusters
    scope: "*"
  - apiGroups:
    - kafka.strimzi.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - kafkanodepools
    - kafkas
    scope: "*"
  - apiGroups:
    - kubedb.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - mariadbs
    - mongodbs
    - mssqlservers
    - mysqls
    - postgreses
    - redises
    scope: "*"
  - apiGroups:
    - minio.min.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - tenants
    scope: "*"
  - apiGroups:
    - moco.cybozu.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - mysqlclusters
    scope: "*"
  - apiGroups:
    - mongodbcommunity.mongodb.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - mongodbcommunity
    scope: "*"
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - innodbclusters
    scope: "*"
  - apiGroups:
    - opensearch.opster.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - opensearch.org
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - operator.etcd.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - operator.victoriametrics.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - vlclusters
    - vmclusters
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - perconapgclusters
    scope: "*"
  - apiGroups:
    - pingcap.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - tidbclusters
    scope: "*"
  - apiGroups:
    - planetscale.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - etcdlockservers
    - vitesscells
    - vitessclusters
    - vitesskeyspaces
    - vitessshards
    scope: "*"
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - postgresclusters
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - clusters
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - perconaservermysqls
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - perconaservermongodbs
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - perconaxtradbclusters
    scope: "*"
  - apiGroups:
    - rabbitmq.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - rabbitmqclusters
    scope: "*"
  - apiGroups:
    - redis.redis.opstreelabs.in
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - redis
    - redisclusters
    - redisreplications
    scope: "*"
  - apiGroups:
    - scylla.scylladb.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - scyllaclusters
    - scylladbdatacenters
    scope: "*"
  - apiGroups:
    - stackgres.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - sgclusters
    - sgshardedclusters
    scope: "*"
  - apiGroups:
    - valkey.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - valkeyclusters
    scope: "*"
  - apiGroups:
    - workloads.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - instancesets
    scope: "*"
  - apiGroups:
    - zookeeper.pravega.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - zookeeperclusters
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 3
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "!(request.userInfo.username in [\"system:apiserver\",\"system:kube-controller-manager\",\"system:serviceaccount:kube-system:ephemeral-volume-controller\",\"system:serviceaccount:kube-system:generic-garbage-collector\",\"system:serviceaccount:kube-system:namespace-controller\",\"system:serviceaccount:kube-system:persistent-volume-binder\",\"system:serviceaccount:kube-system:statefulset-controller\"])"
    name: not-housekeeping
  - expression: "!has(oldObject.metadata.deletionTimestamp)"
    name: not-being-deleted
  matchPolicy: Equivalent
  name: delete.data.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - namespaces
    - persistentvolumeclaims
    - persistentvolumes
    scope: "*"
  - apiGroups:
    - apiextensions.k8s.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - customresourcedefinitions
    scope: "*"
  - apiGroups:
    - apps
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - statefulsets
    scope: "*"
  - apiGroups:
    - barmancloud.cnpg.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - objectstores
    scope: "*"
  - apiGroups:
    - firebreak.dev
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - blastradiuspolicies
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - databases
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - backups
    - databases
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - perconaservermysqlbackups
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - perconaservermongodbbackups
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - perconaxtradbclusterbackups
    scope: "*"
  - apiGroups:
    - snapshot.storage.k8s.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - volumesnapshots
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 3
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "oldObject == null || (has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) && object.spec != oldObject.spec || [\"postgres-operator.crunchydata.com/pgbackrest-restore\",\"pgv2.percona.com/pgbackrest-restore\"].exists(key, (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') != (oldObject != null && has(oldObject.metadata.annotations) && key in oldObject.metadata.annotations ? oldObject.metadata.annotations[key] : ''))"
    name: may-destroy-data
  matchPolicy: Equivalent
  name: update.data.firebreak.dev
  rules:
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - postgresqls
    scope: "*"
  - apiGroups:
    - apps
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - statefulsets/scale
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - databases
    - mariadbs
    scope: "*"
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - innodbclusters
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconapgclusters
    scope: "*"
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - postgresclusters
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters
    - databases
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaservermysqls
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaservermongodbs
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaxtradbclusters
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 3
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "!(request.userInfo.username in [\"system:apiserver\",\"system:kube-controller-manager\",\"system:serviceaccount:kube-system:ephemeral-volume-controller\",\"system:serviceaccount:kube-system:generic-garbage-collector\",\"system:serviceaccount:kube-system:namespace-controller\",\"system:serviceaccount:kube-system:persistent-volume-binder\",\"system:serviceaccount:kube-system:statefulset-controller\"])"
    name: not-housekeeping
  matchPolicy: Equivalent
  name: create.restore.firebreak.dev
  rules:
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - databases
    - restores
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconapgrestores
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - databases
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaservermysqlrestores
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaservermongodbrestores
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaxtradbclusterrestores
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 3
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchPolicy: Equivalent
  name: ping.data.firebreak.dev
  objectSelector:
    matchLabels:
      firebreak.dev/ping: data
  rules:
  - apiGroups:
    - firebreak.dev
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - emergencystops
    scope: Cluster
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: >-
      has(oldObject.metadata.annotations) && 'firebreak.dev/first-reclaim-policy' in
      oldObject.metadata.annotations && oldObject.spec.persistentVolumeReclaimPolicy ==
      'Retain' && has(oldObject.spec.claimRef) &&
      (object.spec.persistentVolumeReclaimPolicy != 'Retain' || !has(object.spec.claimRef) ||
      !has(object.spec.claimRef.namespace) || object.spec.claimRef.namespace != oldObject.spec.claimRef.namespace)
    name: frees-a-kept-volume
  matchPolicy: Equivalent
  name: update.volume.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - persistentvolumes
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 3
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  matchPolicy: Equivalent
  name: create.resource.firebreak.dev
  rules:
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - postgresqls
    scope: "*"
  - apiGroups:
    - apps.foundationdb.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - foundationdbclusters
    scope: "*"
  - apiGroups:
    - apps.k8s.appscode.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - petsets
    scope: "*"
  - apiGroups:
    - apps.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - clusters
    - components
    scope: "*"
  - apiGroups:
    - barmancloud.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - objectstores
    scope: "*"
  - apiGroups:
    - cassandra.datastax.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - cassandradatacenters
    scope: "*"
  - apiGroups:
    - ceph.rook.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - cephclusters
    scope: "*"
  - apiGroups:
    - clickhouse-keeper.altinity.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - clickhousekeeperinstallations
    scope: "*"
  - apiGroups:
    - clickhouse.altinity.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - clickhouseinstallations
    scope: "*"
  - apiGroups:
    - cluster.redpanda.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - redpandas
    scope: "*"
  - apiGroups:
    - core.pingcap.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - clusters
    - pdgroups
    - pds
    - tikvgroups
    - tikvs
    scope: "*"
  - apiGroups:
    - core.strimzi.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - strimzipodsets
    scope: "*"
  - apiGroups:
    - crdb.cockroachlabs.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - crdbclusters
    - crdbnodes
    scope: "*"
  - apiGroups:
    - databases.spotahome.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - redisfailovers
    scope: "*"
  - apiGroups:
    - dragonflydb.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - dragonflies
    scope: "*"
  - apiGroups:
    - elasticsearch.k8s.elastic.co
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - elasticsearches
    scope: "*"
  - apiGroups:
    - etcd-operator.cozystack.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - etcdclusters
    - etcdmembers
    scope: "*"
  - apiGroups:
    - etcd.aenix.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - mariadbs
    scope: "*"
  - apiGroups:
    - k8ssandra.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - k8ssandraclusters
    scope: "*"
  - apiGroups:
    - kafka.strimzi.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - kafkanodepools
    - kafkas
    scope: "*"
  - apiGroups:
    - kubedb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - mariadbs
    - mongodbs
    - mssqlservers
    - mysqls
    - postgreses
    - redises
    scope: "*"
  - apiGroups:
    - minio.min.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - tenants
    scope: "*"
  - apiGroups:
    - moco.cybozu.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - mysqlclusters
    scope: "*"
  - apiGroups:
    - mongodbcommunity.mongodb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - mongodbcommunity
    scope: "*"
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - innodbclusters
    scope: "*"
  - apiGroups:
    - opensearch.opster.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - opensearch.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - operator.etcd.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - operator.victoriametrics.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - vlclusters
    - vmclusters
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconapgclusters
    scope: "*"
  - apiGroups:
    - pingcap.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - tidbclusters
    scope: "*"
  - apiGroups:
    - planetscale.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - etcdlockservers
    - vitesscells
    - vitessclusters
    - vitesskeyspaces
    - vitessshards
    scope: "*"
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - postgresclusters
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - clusters
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaservermysqls
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaservermongodbs
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaxtradbclusters
    scope: "*"
  - apiGroups:
    - rabbitmq.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - rabbitmqclusters
    scope: "*"
  - apiGroups:
    - redis.redis.opstreelabs.in
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - redis
    - redisclusters
    - redisreplications
    scope: "*"
  - apiGroups:
    - scylla.scylladb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - scyllaclusters
    - scylladbdatacenters
    scope: "*"
  - apiGroups:
    - stackgres.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - sgclusters
    - sgshardedclusters
    scope: "*"
  - apiGroups:
    - valkey.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - valkeyclusters
    scope: "*"
  - apiGroups:
    - workloads.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - instancesets
    scope: "*"
  - apiGroups:
    - zookeeper.pravega.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - zookeeperclusters
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: >-
      (has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) &&
      object.spec != oldObject.spec
    name: spec-changed
  matchPolicy: Equivalent
  name: update.resource.firebreak.dev
  rules:
  - apiGroups:
    - apps.foundationdb.org
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - foundationdbclusters
    scope: "*"
  - apiGroups:
    - apps.k8s.appscode.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - petsets
    scope: "*"
  - apiGroups:
    - apps.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters
    - components
    scope: "*"
  - apiGroups:
    - barmancloud.cnpg.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - objectstores
    scope: "*"
  - apiGroups:
    - cassandra.datastax.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - cassandradatacenters
    scope: "*"
  - apiGroups:
    - ceph.rook.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - cephclusters
    scope: "*"
  - apiGroups:
    - clickhouse-keeper.altinity.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clickhousekeeperinstallations
    scope: "*"
  - apiGroups:
    - clickhouse.altinity.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clickhouseinstallations
    scope: "*"
  - apiGroups:
    - cluster.redpanda.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - redpandas
    scope: "*"
  - apiGroups:
    - core.pingcap.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters
    - pdgroups
    - pds
    - tikvgroups
    - tikvs
    scope: "*"
  - apiGroups:
    - core.strimzi.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - strimzipodsets
    scope: "*"
  - apiGroups:
    - crdb.cockroachlabs.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - crdbclusters
    - crdbnodes
    scope: "*"
  - apiGroups:
    - databases.spotahome.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - redisfailovers
    scope: "*"
  - apiGroups:
    - dragonflydb.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - dragonflies
    scope: "*"
  - apiGroups:
    - elasticsearch.k8s.elastic.co
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - elasticsearches
    scope: "*"
  - apiGroups:
    - etcd-operator.cozystack.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdclusters
    - etcdmembers
    scope: "*"
  - apiGroups:
    - etcd.aenix.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - backups
    - physicalbackups
    scope: "*"
  - apiGroups:
    - k8ssandra.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - k8ssandraclusters
    scope: "*"
  - apiGroups:
    - kafka.strimzi.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - kafkanodepools
    - kafkas
    scope: "*"
  - apiGroups:
    - kubedb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mariadbs
    - mongodbs
    - mssqlservers
    - mysqls
    - postgreses
    - redises
    scope: "*"
  - apiGroups:
    - minio.min.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - tenants
    scope: "*"
  - apiGroups:
    - moco.cybozu.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mysqlclusters
    scope: "*"
  - apiGroups:
    - mongodbcommunity.mongodb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mongodbcommunity
    scope: "*"
  - apiGroups:
    - opensearch.opster.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - opensearch.org
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - operator.etcd.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - operator.victoriametrics.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - vlclusters
    - vmclusters
    scope: "*"
  - apiGroups:
    - pingcap.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - tidbclusters
    scope: "*"
  - apiGroups:
    - planetscale.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdlockservers
    - vitesscells
    - vitessclusters
    - vitesskeyspaces
    - vitessshards
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - poolers
    - scheduledbackups
    scope: "*"
  - apiGroups:
    - rabbitmq.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - rabbitmqclusters
    scope: "*"
  - apiGroups:
    - redis.redis.opstreelabs.in
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - redis
    - redisclusters
    - redisreplications
    scope: "*"
  - apiGroups:
    - scylla.scylladb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - scyllaclusters
    - scylladbdatacenters
    scope: "*"
  - apiGroups:
    - stackgres.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - sgclusters
    - sgshardedclusters
    scope: "*"
  - apiGroups:
    - valkey.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - valkeyclusters
    scope: "*"
  - apiGroups:
    - workloads.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - instancesets
    scope: "*"
  - apiGroups:
    - zookeeper.pravega.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - zookeeperclusters
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: >-
      request.resource.group != 'apps' || !has(object.spec) ||
      !has(object.spec.replicas) || !has(oldObject.spec) || !has(oldObject.spec.replicas) ||
      oldObject.spec.replicas == 1
    name: may-harm
  matchPolicy: Equivalent
  name: update.scale.firebreak.dev
  rules:
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - postgresqls/scale
    scope: "*"
  - apiGroups:
    - apps
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - deployments/scale
    scope: "*"
  - apiGroups:
    - apps.foundationdb.org
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - foundationdbclusters/scale
    scope: "*"
  - apiGroups:
    - apps.k8s.appscode.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - petsets/scale
    scope: "*"
  - apiGroups:
    - apps.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters/scale
    - components/scale
    scope: "*"
  - apiGroups:
    - cassandra.datastax.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - cassandradatacenters/scale
    scope: "*"
  - apiGroups:
    - ceph.rook.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - cephclusters/scale
    scope: "*"
  - apiGroups:
    - clickhouse-keeper.altinity.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clickhousekeeperinstallations/scale
    scope: "*"
  - apiGroups:
    - clickhouse.altinity.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clickhouseinstallations/scale
    scope: "*"
  - apiGroups:
    - cluster.redpanda.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - redpandas/scale
    scope: "*"
  - apiGroups:
    - core.pingcap.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters/scale
    - pdgroups/scale
    - pds/scale
    - tikvgroups/scale
    - tikvs/scale
    scope: "*"
  - apiGroups:
    - core.strimzi.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - strimzipodsets/scale
    scope: "*"
  - apiGroups:
    - crdb.cockroachlabs.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - crdbclusters/scale
    - crdbnodes/scale
    scope: "*"
  - apiGroups:
    - databases.spotahome.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - redisfailovers/scale
    scope: "*"
  - apiGroups:
    - dragonflydb.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - dragonflies/scale
    scope: "*"
  - apiGroups:
    - elasticsearch.k8s.elastic.co
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - elasticsearches/scale
    scope: "*"
  - apiGroups:
    - etcd-operator.cozystack.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdclusters/scale
    - etcdmembers/scale
    scope: "*"
  - apiGroups:
    - etcd.aenix.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdclusters/scale
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mariadbs/scale
    scope: "*"
  - apiGroups:
    - k8ssandra.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - k8ssandraclusters/scale
    scope: "*"
  - apiGroups:
    - kafka.strimzi.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - kafkanodepools/scale
    - kafkas/scale
    scope: "*"
  - apiGroups:
    - kubedb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mariadbs/scale
    - mongodbs/scale
    - mssqlservers/scale
    - mysqls/scale
    - postgreses/scale
    - redises/scale
    scope: "*"
  - apiGroups:
    - minio.min.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - tenants/scale
    scope: "*"
  - apiGroups:
    - moco.cybozu.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mysqlclusters/scale
    scope: "*"
  - apiGroups:
    - mongodbcommunity.mongodb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mongodbcommunity/scale
    scope: "*"
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - innodbclusters/scale
    scope: "*"
  - apiGroups:
    - opensearch.opster.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - opensearchclusters/scale
    scope: "*"
  - apiGroups:
    - opensearch.org
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - opensearchclusters/scale
    scope: "*"
  - apiGroups:
    - operator.etcd.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdclusters/scale
    scope: "*"
  - apiGroups:
    - operator.victoriametrics.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - vlclusters/scale
    - vmclusters/scale
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconapgclusters/scale
    scope: "*"
  - apiGroups:
    - pingcap.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - tidbclusters/scale
    scope: "*"
  - apiGroups:
    - planetscale.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdlockservers/scale
    - vitesscells/scale
    - vitessclusters/scale
    - vitesskeyspaces/scale
    - vitessshards/scale
    scope: "*"
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - postgresclusters/scale
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters/scale
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaservermysqls/scale
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaservermongodbs/scale
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaxtradbclusters/scale
    scope: "*"
  - apiGroups:
    - rabbitmq.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - rabbitmqclusters/scale
    scope: "*"
  - apiGroups:
    - redis.redis.opstreelabs.in
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - redis/scale
    - redisclusters/scale
    - redisreplications/scale
    scope: "*"
  - apiGroups:
    - scylla.scylladb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - scyllaclusters/scale
    - scylladbdatacenters/scale
    scope: "*"
  - apiGroups:
    - stackgres.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - sgclusters/scale
    - sgshardedclusters/scale
    scope: "*"
  - apiGroups:
    - valkey.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - valkeyclusters/scale
    scope: "*"
  - apiGroups:
    - workloads.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - instancesets/scale
    scope: "*"
  - apiGroups:
    - zookeeper.pravega.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - zookeeperclusters/scale
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: "!has(oldObject.metadata.deletionTimestamp)"
    name: not-being-deleted
  matchPolicy: Equivalent
  name: delete.support.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - nodes
    - services
    scope: "*"
  - apiGroups:
    - batch
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - cronjobs
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - backups
    - physicalbackups
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - poolers
    - scheduledbackups
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: "!has(oldObject.metadata.deletionTimestamp)"
    name: not-being-deleted
  matchPolicy: Equivalent
  name: delete.operator.firebreak.dev
  objectSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - cloudnative-pg
      - mariadb-operator
      - mysql-operator
      - percona-postgresql-operator
      - percona-server-mongodb-operator
      - percona-server-mysql-operator
      - percona-xtradb-cluster-operator
      - pg-operator
      - pgo
      - postgres-operator
      - ps-operator
      - psmdb-operator
      - pxc-operator
  rules:
  - apiGroups:
    - apps
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - deployments
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: >-
      oldObject == null || (has(object.spec)) != (has(oldObject.spec)) ||
      (has(object.spec)) && object.spec != oldObject.spec
    name: spec-changed
  matchPolicy: Equivalent
  name: write.autoscaler.firebreak.dev
  rules:
  - apiGroups:
    - autoscaling
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - horizontalpodautoscalers
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: >-
      ((has(object.spec) && has(object.spec.selector)) != (has(oldObject.spec) &&
      has(oldObject.spec.selector)) || (has(object.spec) && has(object.spec.selector)) &&
      object.spec.selector != oldObject.spec.selector) || ((has(object.spec) &&
      has(object.spec.ports)) != (has(oldObject.spec) && has(oldObject.spec.ports)) ||
      (has(object.spec) && has(object.spec.ports)) && object.spec.ports !=
      oldObject.spec.ports)
    name: route-changed
  matchPolicy: Equivalent
  name: update.service.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - services
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  matchPolicy: Equivalent
  name: resize.pod.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - pods/resize
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "!(oldObject == null || (has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) && object.spec != oldObject.spec || [\"postgres-operator.crunchydata.com/pgbackrest-restore\",\"pgv2.percona.com/pgbackrest-restore\"].exists(key, (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') != (oldObject != null && has(oldObject.metadata.annotations) && key in oldObject.metadata.annotations ? oldObject.metadata.annotations[key] : ''))) && [\"cnpg.io/fencedInstances\",\"cnpg.io/hibernation\",\"cnpg.io/reconciliationLoop\",\"kubectl.kubernetes.io/restartedAt\"].exists(key, (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') != (oldObject != null && has(oldObject.metadata.annotations) && key in oldObject.metadata.annotations ? oldObject.metadata.annotations[key] : ''))"
    name: pauses-or-restarts
  matchPolicy: Equivalent
  name: update.annotations.firebreak.dev
  rules:
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - postgresqls
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mariadbs
    scope: "*"
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - innodbclusters
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconapgclusters
    scope: "*"
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - postgresclusters
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaservermysqls
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaservermongodbs
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaxtradbclusters
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Fail
  matchConditions:
  - expression: >-
      has(object.metadata.annotations) &&
      ["firebreak.dev/deletion-confirmed-at","firebreak.dev/deletion-confirmed-by"].exists(key, key in object.metadata.annotations)
    name: is-signed
  - expression: "[\"firebreak.dev/confirm-deletion\",\"firebreak.dev/deletion-confirmed-at\",\"firebreak.dev/deletion-confirmed-by\"].exists(key, (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') != (oldObject != null && has(oldObject.metadata.annotations) && key in oldObject.metadata.annotations ? oldObject.metadata.annotations[key] : ''))"
    name: changes-a-confirmation
  matchPolicy: Equivalent
  name: sign.confirmation.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - namespaces
    - persistentvolumeclaims
    - persistentvolumes
    scope: "*"
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - postgresqls
    scope: "*"
  - apiGroups:
    - apiextensions.k8s.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - customresourcedefinitions
    scope: "*"
  - apiGroups:
    - apps
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - statefulsets
    scope: "*"
  - apiGroups:
    - apps.foundationdb.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - foundationdbclusters
    scope: "*"
  - apiGroups:
    - apps.k8s.appscode.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - petsets
    scope: "*"
  - apiGroups:
    - apps.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clusters
    - components
    scope: "*"
  - apiGroups:
    - barmancloud.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - objectstores
    scope: "*"
  - apiGroups:
    - cassandra.datastax.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - cassandradatacenters
    scope: "*"
  - apiGroups:
    - ceph.rook.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - cephclusters
    scope: "*"
  - apiGroups:
    - clickhouse-keeper.altinity.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clickhousekeeperinstallations
    scope: "*"
  - apiGroups:
    - clickhouse.altinity.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clickhouseinstallations
    scope: "*"
  - apiGroups:
    - cluster.redpanda.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - redpandas
    scope: "*"
  - apiGroups:
    - core.pingcap.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clusters
    - pdgroups
    - pds
    - tikvgroups
    - tikvs
    scope: "*"
  - apiGroups:
    - core.strimzi.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - strimzipodsets
    scope: "*"
  - apiGroups:
    - crdb.cockroachlabs.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - crdbclusters
    - crdbnodes
    scope: "*"
  - apiGroups:
    - databases.spotahome.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - redisfailovers
    scope: "*"
  - apiGroups:
    - dragonflydb.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - dragonflies
    scope: "*"
  - apiGroups:
    - elasticsearch.k8s.elastic.co
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - elasticsearches
    scope: "*"
  - apiGroups:
    - etcd-operator.cozystack.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdclusters
    - etcdmembers
    scope: "*"
  - apiGroups:
    - etcd.aenix.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - databases
    - mariadbs
    - restores
    scope: "*"
  - apiGroups:
    - k8ssandra.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - k8ssandraclusters
    scope: "*"
  - apiGroups:
    - kafka.strimzi.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - kafkanodepools
    - kafkas
    scope: "*"
  - apiGroups:
    - kubedb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - mariadbs
    - mongodbs
    - mssqlservers
    - mysqls
    - postgreses
    - redises
    scope: "*"
  - apiGroups:
    - minio.min.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - tenants
    scope: "*"
  - apiGroups:
    - moco.cybozu.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - mysqlclusters
    scope: "*"
  - apiGroups:
    - mongodbcommunity.mongodb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - mongodbcommunity
    scope: "*"
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - innodbclusters
    scope: "*"
  - apiGroups:
    - opensearch.opster.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - opensearch.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - operator.etcd.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - operator.victoriametrics.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - vlclusters
    - vmclusters
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconapgclusters
    - perconapgrestores
    scope: "*"
  - apiGroups:
    - pingcap.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - tidbclusters
    scope: "*"
  - apiGroups:
    - planetscale.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdlockservers
    - vitesscells
    - vitessclusters
    - vitesskeyspaces
    - vitessshards
    scope: "*"
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - postgresclusters
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - backups
    - clusters
    - databases
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconaservermysqlbackups
    - perconaservermysqlrestores
    - perconaservermysqls
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconaservermongodbbackups
    - perconaservermongodbrestores
    - perconaservermongodbs
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconaxtradbclusterbackups
    - perconaxtradbclusterrestores
    - perconaxtradbclusters
    scope: "*"
  - apiGroups:
    - rabbitmq.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - rabbitmqclusters
    scope: "*"
  - apiGroups:
    - redis.redis.opstreelabs.in
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - redis
    - redisclusters
    - redisreplications
    scope: "*"
  - apiGroups:
    - scylla.scylladb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - scyllaclusters
    - scylladbdatacenters
    scope: "*"
  - apiGroups:
    - snapshot.storage.k8s.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - volumesnapshots
    scope: "*"
  - apiGroups:
    - stackgres.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - sgclusters
    - sgshardedclusters
    scope: "*"
  - apiGroups:
    - valkey.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - valkeyclusters
    scope: "*"
  - apiGroups:
    - workloads.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - instancesets
    scope: "*"
  - apiGroups:
    - zookeeper.pravega.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - zookeeperclusters
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 3
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  annotations:
    admissions.enforcer/disabled: "true"
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-data
webhooks:
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /mutate/confirmations
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "[\"firebreak.dev/approve-deletion\",\"firebreak.dev/confirm-deletion\",\"firebreak.dev/deletion-confirmed-at\",\"firebreak.dev/deletion-confirmed-by\"].exists(key, (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') != (oldObject != null && has(oldObject.metadata.annotations) && key in oldObject.metadata.annotations ? oldObject.metadata.annotations[key] : ''))"
    name: changes-a-confirmation
  matchPolicy: Equivalent
  name: confirm.resource.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - namespaces
    - persistentvolumeclaims
    - persistentvolumes
    scope: "*"
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - postgresqls
    scope: "*"
  - apiGroups:
    - apiextensions.k8s.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - customresourcedefinitions
    scope: "*"
  - apiGroups:
    - apps
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - statefulsets
    scope: "*"
  - apiGroups:
    - apps.foundationdb.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - foundationdbclusters
    scope: "*"
  - apiGroups:
    - apps.k8s.appscode.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - petsets
    scope: "*"
  - apiGroups:
    - apps.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clusters
    - components
    scope: "*"
  - apiGroups:
    - barmancloud.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - objectstores
    scope: "*"
  - apiGroups:
    - cassandra.datastax.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - cassandradatacenters
    scope: "*"
  - apiGroups:
    - ceph.rook.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - cephclusters
    scope: "*"
  - apiGroups:
    - clickhouse-keeper.altinity.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clickhousekeeperinstallations
    scope: "*"
  - apiGroups:
    - clickhouse.altinity.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clickhouseinstallations
    scope: "*"
  - apiGroups:
    - cluster.redpanda.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - redpandas
    scope: "*"
  - apiGroups:
    - core.pingcap.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clusters
    - pdgroups
    - pds
    - tikvgroups
    - tikvs
    scope: "*"
  - apiGroups:
    - core.strimzi.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - strimzipodsets
    scope: "*"
  - apiGroups:
    - crdb.cockroachlabs.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - crdbclusters
    - crdbnodes
    scope: "*"
  - apiGroups:
    - databases.spotahome.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - redisfailovers
    scope: "*"
  - apiGroups:
    - dragonflydb.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - dragonflies
    scope: "*"
  - apiGroups:
    - elasticsearch.k8s.elastic.co
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - elasticsearches
    scope: "*"
  - apiGroups:
    - etcd-operator.cozystack.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdclusters
    - etcdmembers
    scope: "*"
  - apiGroups:
    - etcd.aenix.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - databases
    - mariadbs
    - restores
    scope: "*"
  - apiGroups:
    - k8ssandra.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - k8ssandraclusters
    scope: "*"
  - apiGroups:
    - kafka.strimzi.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - kafkanodepools
    - kafkas
    scope: "*"
  - apiGroups:
    - kubedb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - mariadbs
    - mongodbs
    - mssqlservers
    - mysqls
    - postgreses
    - redises
    scope: "*"
  - apiGroups:
    - minio.min.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - tenants
    scope: "*"
  - apiGroups:
    - moco.cybozu.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - mysqlclusters
    scope: "*"
  - apiGroups:
    - mongodbcommunity.mongodb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - mongodbcommunity
    scope: "*"
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - innodbclusters
    scope: "*"
  - apiGroups:
    - opensearch.opster.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - opensearch.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - operator.etcd.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - operator.victoriametrics.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - vlclusters
    - vmclusters
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconapgclusters
    - perconapgrestores
    scope: "*"
  - apiGroups:
    - pingcap.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - tidbclusters
    scope: "*"
  - apiGroups:
    - planetscale.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdlockservers
    - vitesscells
    - vitessclusters
    - vitesskeyspaces
    - vitessshards
    scope: "*"
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - postgresclusters
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - backups
    - clusters
    - databases
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconaservermysqlbackups
    - perconaservermysqlrestores
    - perconaservermysqls
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconaservermongodbbackups
    - perconaservermongodbrestores
    - perconaservermongodbs
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconaxtradbclusterbackups
    - perconaxtradbclusterrestores
    - perconaxtradbclusters
    scope: "*"
  - apiGroups:
    - rabbitmq.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - rabbitmqclusters
    scope: "*"
  - apiGroups:
    - redis.redis.opstreelabs.in
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - redis
    - redisclusters
    - redisreplications
    scope: "*"
  - apiGroups:
    - scylla.scylladb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - scyllaclusters
    - scylladbdatacenters
    scope: "*"
  - apiGroups:
    - snapshot.storage.k8s.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - volumesnapshots
    scope: "*"
  - apiGroups:
    - stackgres.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - sgclusters
    - sgshardedclusters
    scope: "*"
  - apiGroups:
    - valkey.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - valkeyclusters
    scope: "*"
  - apiGroups:
    - workloads.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - instancesets
    scope: "*"
  - apiGroups:
    - zookeeper.pravega.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - zookeeperclusters
    scope: "*"
  sideEffects: None
  timeoutSeconds: 3
