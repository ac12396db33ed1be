# Generated; do not edit. Also printed by `firebreak manifests`.
---
aggregationRule:
  clusterRoleSelectors:
  - matchLabels:
      firebreak.dev/aggregate-to-firebreak: "true"
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    firebreak.dev/aggregate-to-firebreak: "true"
  name: firebreak-watch
rules:
- apiGroups:
  - ""
  resources:
  - limitranges
  - namespaces
  - nodes
  - persistentvolumeclaims
  - persistentvolumes
  - pods
  - replicationcontrollers
  - resourcequotas
  - services
  verbs:
  - list
  - watch
- apiGroups:
  - acid.zalan.do
  resources:
  - operatorconfigurations
  - postgresqls
  verbs:
  - list
  - watch
- apiGroups:
  - apps
  resources:
  - daemonsets
  - deployments
  - replicasets
  - statefulsets
  verbs:
  - list
  - watch
- apiGroups:
  - apps.foundationdb.org
  resources:
  - foundationdbclusters
  verbs:
  - list
  - watch
- apiGroups:
  - apps.k8s.appscode.com
  resources:
  - petsets
  verbs:
  - list
  - watch
- apiGroups:
  - argoproj.io
  resources:
  - clusterworkflowtemplates
  - cronworkflows
  - rollouts
  - workflowtemplates
  verbs:
  - list
  - watch
- apiGroups:
  - barmancloud.cnpg.io
  resources:
  - objectstores
  verbs:
  - list
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - list
  - watch
- apiGroups:
  - ceph.rook.io
  resources:
  - cephblockpools
  - cephclusters
  - cephfilesystems
  verbs:
  - list
  - watch
- apiGroups:
  - chaos-mesh.org
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - chaos.datadoghq.com
  resources:
  - disruptioncrons
  - disruptionrollouts
  - disruptions
  verbs:
  - list
  - watch
- apiGroups:
  - chaosblade.io
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - chaosmeta.io
  resources:
  - experiments
  - loadtests
  verbs:
  - list
  - watch
- apiGroups:
  - chaostoolkit.org
  resources:
  - chaosexperiments
  verbs:
  - list
  - watch
- apiGroups:
  - cilium.io
  resources:
  - ciliumclusterwidenetworkpolicies
  - ciliumnetworkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - clickhouse-keeper.altinity.com
  resources:
  - clickhousekeeperinstallations
  verbs:
  - list
  - watch
- apiGroups:
  - clickhouse.altinity.com
  resources:
  - clickhouseinstallations
  verbs:
  - list
  - watch
- apiGroups:
  - cluster.redpanda.com
  resources:
  - redpandas
  verbs:
  - list
  - watch
- apiGroups:
  - core.pingcap.com
  resources:
  - pdgroups
  - pds
  - tikvgroups
  verbs:
  - list
  - watch
- apiGroups:
  - core.strimzi.io
  resources:
  - strimzipodsets
  verbs:
  - list
  - watch
- apiGroups:
  - crd.projectcalico.org
  resources:
  - globalnetworkpolicies
  - networkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - crdb.cockroachlabs.com
  resources:
  - crdbnodes
  verbs:
  - list
  - watch
- apiGroups:
  - databases.spotahome.com
  resources:
  - redisfailovers
  verbs:
  - list
  - watch
- apiGroups:
  - elasticsearch.k8s.elastic.co
  resources:
  - elasticsearches
  verbs:
  - list
  - watch
- apiGroups:
  - etcd-operator.cozystack.io
  resources:
  - etcdclusters
  verbs:
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - backupdefaults
  - blastradiuspolicies
  - databaseprofiles
  - emergencystops
  - exemptions
  - restoretests
  verbs:
  - list
  - watch
- apiGroups:
  - inject.chaosmeta.io
  resources:
  - experiments
  verbs:
  - list
  - watch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - databases
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - list
  - watch
- apiGroups:
  - k8up.io
  resources:
  - snapshots
  verbs:
  - list
  - watch
- apiGroups:
  - kafka.strimzi.io
  resources:
  - kafkas
  - kafkatopics
  verbs:
  - list
  - watch
- apiGroups:
  - khaos.stackzoo.io
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - krkn-chaos.krkn-chaos.dev
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - krkn.krkn-chaos.dev
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - kubedb.com
  resources:
  - postgreses
  verbs:
  - list
  - watch
- apiGroups:
  - litmuschaos.io
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - longhorn.io
  resources:
  - replicas
  verbs:
  - list
  - watch
- apiGroups:
  - minio.min.io
  resources:
  - tenants
  verbs:
  - list
  - watch
- apiGroups:
  - moco.cybozu.com
  resources:
  - mysqlclusters
  verbs:
  - list
  - watch
- apiGroups:
  - mongodbcommunity.mongodb.com
  resources:
  - mongodbcommunity
  verbs:
  - list
  - watch
- apiGroups:
  - mysql.oracle.com
  resources:
  - innodbclusters
  - mysqlbackups
  verbs:
  - list
  - watch
- apiGroups:
  - networking.istio.io
  resources:
  - virtualservices
  verbs:
  - list
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - opensearch.opster.io
  resources:
  - opensearchclusters
  verbs:
  - list
  - watch
- apiGroups:
  - opensearch.org
  resources:
  - opensearchclusters
  verbs:
  - list
  - watch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
  verbs:
  - list
  - watch
- apiGroups:
  - pgv2.percona.com
  resources:
  - perconapgbackups
  - perconapgclusters
  - perconapgrestores
  - perconapgupgrades
  verbs:
  - list
  - watch
- apiGroups:
  - pingcap.com
  resources:
  - iochaos
  - kernelchaos
  - networkchaos
  - podchaos
  - stresschaos
  - tidbclusters
  - timechaos
  verbs:
  - list
  - watch
- apiGroups:
  - planetscale.com
  resources:
  - vitesskeyspaces
  - vitessshards
  verbs:
  - list
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
  - watch
- apiGroups:
  - policy.networking.k8s.io
  resources:
  - adminnetworkpolicies
  - baselineadminnetworkpolicies
  - clusternetworkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - list
  - watch
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  - clusters
  - databases
  - failoverquorums
  - poolers
  - scheduledbackups
  verbs:
  - list
  - watch
- apiGroups:
  - projectcalico.org
  resources:
  - globalnetworkpolicies
  - networkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - ps.percona.com
  resources:
  - perconaservermysqlbackups
  - perconaservermysqlclustersets
  - perconaservermysqlrestores
  - perconaservermysqls
  verbs:
  - list
  - watch
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  - perconaservermongodbrestores
  - perconaservermongodbs
  verbs:
  - list
  - watch
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - list
  - watch
- apiGroups:
  - rabbitmq.com
  resources:
  - rabbitmqclusters
  verbs:
  - list
  - watch
- apiGroups:
  - rbac.authorization.k8s.io
  resources:
  - clusterrolebindings
  - clusterroles
  - rolebindings
  - roles
  verbs:
  - list
  - watch
- apiGroups:
  - redis.redis.opstreelabs.in
  resources:
  - redissentinels
  verbs:
  - list
  - watch
- apiGroups:
  - scheduling.k8s.io
  resources:
  - priorityclasses
  verbs:
  - list
  - watch
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshotclasses
  - volumesnapshots
  verbs:
  - list
  - watch
- apiGroups:
  - stackgres.io
  resources:
  - sgclusters
  verbs:
  - list
  - watch
- apiGroups:
  - upstream.pgv2.percona.com
  resources:
  - postgresclusters
  verbs:
  - list
  - watch
- apiGroups:
  - velero.io
  resources:
  - backups
  - datauploads
  - podvolumebackups
  - restores
  verbs:
  - list
  - watch
- apiGroups:
  - volsync.backube
  resources:
  - replicationsources
  verbs:
  - list
  - watch
- apiGroups:
  - workloads.kubeblocks.io
  resources:
  - instancesets
  verbs:
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-webhooks
rules:
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - firebreak
  - firebreak-deletions
  - firebreak-data
  resources:
  - mutatingwebhookconfigurations
  - validatingwebhookconfigurations
  verbs:
  - get
  - patch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - backupdefaults/status
  - blastradiuspolicies/status
  - databaseprofiles/status
  - exemptions/status
  verbs:
  - patch
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-backups
rules:
- apiGroups:
  - ""
  resourceNames:
  - backup-credentials
  resources:
  - secrets
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-companions
rules:
- apiGroups:
  - k8s.mariadb.com
  resources:
  - physicalbackups
  verbs:
  - create
  - delete
  - patch
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - scheduledbackups
  verbs:
  - create
  - delete
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-experiments
rules:
- apiGroups:
  - firebreak.dev
  resources:
  - sanctionedexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - experimentsuites
  verbs:
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - emergencystops
  verbs:
  - create
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - emergencystops/status
  - experimentruns/status
  - experimentsuites/status
  - sanctionedexperiments/status
  verbs:
  - update
- apiGroups:
  - argoproj.io
  resources:
  - workflows
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - create
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    firebreak.dev/aggregate-to-runs: "true"
  name: firebreak-injections
rules:
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - delete
  - patch
- apiGroups:
  - ""
  resources:
  - pods/eviction
  verbs:
  - create
- apiGroups:
  - ""
  resources:
  - nodes
  verbs:
  - get
  - patch
- apiGroups:
  - apps
  resources:
  - deployments
  - statefulsets
  verbs:
  - get
  - patch
- apiGroups:
  - batch
  resources:
  - jobs
  verbs:
  - create
  - delete
  - get
  - patch
- apiGroups:
  - batch
  resources:
  - cronjobs
  verbs:
  - get
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - create
  - delete
  - get
  - patch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - get
  - patch
- apiGroups:
  - chaos-mesh.org
  resources:
  - blockchaos
  - dnschaos
  - httpchaos
  - iochaos
  - jvmchaos
  - kernelchaos
  - networkchaos
  - podchaos
  - stresschaos
  - timechaos
  verbs:
  - create
  - delete
  - get
  - patch
- apiGroups:
  - litmuschaos.io
  resources:
  - chaosengines
  verbs:
  - create
  - delete
  - get
  - patch
- apiGroups:
  - chaos-mesh.org
  resources:
  - podhttpchaos
  - podiochaos
  - podnetworkchaos
  verbs:
  - patch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - physicalbackups
  verbs:
  - create
  - get
- apiGroups:
  - mysql.oracle.com
  resources:
  - mysqlbackups
  verbs:
  - create
  - get
- apiGroups:
  - pgv2.percona.com
  resources:
  - perconapgbackups
  verbs:
  - create
  - get
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  verbs:
  - create
  - get
- apiGroups:
  - ps.percona.com
  resources:
  - perconaservermysqlbackups
  verbs:
  - create
  - get
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  verbs:
  - create
  - get
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  verbs:
  - create
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    firebreak.dev/aggregate-to-runs: "true"
  name: firebreak-restores
rules:
- apiGroups:
  - batch
  resources:
  - jobs
  verbs:
  - create
  - delete
  - get
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - create
  - delete
  - get
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - clusters
  verbs:
  - create
  - delete
  - get
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - create
  - delete
  - get
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusters
  verbs:
  - patch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - patch
- apiGroups:
  - ""
  resources:
  - persistentvolumeclaims
  verbs:
  - create
  - delete
  - list
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - pods/log
  verbs:
  - get
- apiGroups:
  - batch
  resources:
  - jobs
  verbs:
  - patch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - create
  - delete
- apiGroups:
  - firebreak.dev
  resources:
  - restoretests
  verbs:
  - create
  - get
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    firebreak.dev/aggregate-to-runs: "true"
  name: firebreak-suites
rules:
- apiGroups:
  - firebreak.dev
  resources:
  - sanctionedexperiments
  verbs:
  - create
  - delete
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-stops
rules:
- apiGroups:
  - chaos-mesh.org
  resources:
  - podchaos
  - networkchaos
  - iochaos
  - stresschaos
  - timechaos
  - dnschaos
  - kernelchaos
  - httpchaos
  - jvmchaos
  - blockchaos
  - awschaos
  - azurechaos
  - gcpchaos
  - physicalmachinechaos
  verbs:
  - delete
  - patch
- apiGroups:
  - chaos-mesh.org
  resources:
  - schedules
  - workflows
  verbs:
  - patch
- apiGroups:
  - chaos-mesh.org
  resources:
  - schedule
  - workflow
  verbs:
  - create
- apiGroups:
  - litmuschaos.io
  resources:
  - chaosengines
  - chaosschedules
  verbs:
  - patch
- apiGroups:
  - argoproj.io
  resources:
  - cronworkflows
  - workflows
  verbs:
  - patch
- apiGroups:
  - chaosblade.io
  resources:
  - chaosblades
  verbs:
  - delete
  - patch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - patch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - delete
  - patch
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  verbs:
  - stop
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-audits
rules:
- apiGroups:
  - openreports.io
  resources:
  - reports
  - clusterreports
  verbs:
  - create
  - delete
  - list
  - update
- apiGroups:
  - wgpolicyk8s.io
  resources:
  - policyreports
  - clusterpolicyreports
  verbs:
  - create
  - delete
  - list
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-history
rules:
- apiGroups:
  - firebreak.dev
  resources:
  - historypages
  verbs:
  - create
  - delete
  - get
  - list
  - update
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - restoretests
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-notifications
rules:
- apiGroups:
  - firebreak.dev
  resources:
  - notificationroutes
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - notificationroutes/status
  verbs:
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    firebreak.dev/aggregate-to-runs: "true"
  name: firebreak-viewer
rules:
- apiGroups:
  - ""
  resources:
  - limitranges
  - namespaces
  - nodes
  - persistentvolumeclaims
  - persistentvolumes
  - pods
  - replicationcontrollers
  - resourcequotas
  - services
  verbs:
  - get
  - list
- apiGroups:
  - acid.zalan.do
  resources:
  - operatorconfigurations
  - postgresqls
  verbs:
  - get
  - list
- apiGroups:
  - apps
  resources:
  - daemonsets
  - deployments
  - replicasets
  - statefulsets
  verbs:
  - get
  - list
- apiGroups:
  - apps.foundationdb.org
  resources:
  - foundationdbclusters
  verbs:
  - get
  - list
- apiGroups:
  - apps.k8s.appscode.com
  resources:
  - petsets
  verbs:
  - get
  - list
- apiGroups:
  - argoproj.io
  resources:
  - clusterworkflowtemplates
  - cronworkflows
  - rollouts
  - workflowtemplates
  verbs:
  - get
  - list
- apiGroups:
  - barmancloud.cnpg.io
  resources:
  - objectstores
  verbs:
  - get
  - list
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - get
  - list
- apiGroups:
  - ceph.rook.io
  resources:
  - cephblockpools
  - cephclusters
  - cephfilesystems
  verbs:
  - get
  - list
- apiGroups:
  - chaos-mesh.org
  resources:
  - "*"
  verbs:
  - get
  - list
- apiGroups:
  - chaos.datadoghq.com
  resources:
  - disruptioncrons
  - disruptionrollouts
  - disruptions
  verbs:
  - get
  - list
- apiGroups:
  - chaosblade.io
  resources:
  - "*"
  verbs:
  - get
  - list
- apiGroups:
  - chaosmeta.io
  resources:
  - experiments
  - loadtests
  verbs:
  - get
  - list
- apiGroups:
  - chaostoolkit.org
  resources:
  - chaosexperiments
  verbs:
  - get
  - list
- apiGroups:
  - cilium.io
  resources:
  - ciliumclusterwidenetworkpolicies
  - ciliumnetworkpolicies
  verbs:
  - get
  - list
- apiGroups:
  - clickhouse-keeper.altinity.com
  resources:
  - clickhousekeeperinstallations
  verbs:
  - get
  - list
- apiGroups:
  - clickhouse.altinity.com
  resources:
  - clickhouseinstallations
  verbs:
  - get
  - list
- apiGroups:
  - cluster.redpanda.com
  resources:
  - redpandas
  verbs:
  - get
  - list
- apiGroups:
  - core.pingcap.com
  resources:
  - pdgroups
  - pds
  - tikvgroups
  verbs:
  - get
  - list
- apiGroups:
  - core.strimzi.io
  resources:
  - strimzipodsets
  verbs:
  - get
  - list
- apiGroups:
  - crd.projectcalico.org
  resources:
  - globalnetworkpolicies
  - networkpolicies
  verbs:
  - get
  - list
- apiGroups:
  - crdb.cockroachlabs.com
  resources:
  - crdbnodes
  verbs:
  - get
  - list
- apiGroups:
  - databases.spotahome.com
  resources:
  - redisfailovers
  verbs:
  - get
  - list
- apiGroups:
  - elasticsearch.k8s.elastic.co
  resources:
  - elasticsearches
  verbs:
  - get
  - list
- apiGroups:
  - etcd-operator.cozystack.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - backupdefaults
  - blastradiuspolicies
  - databaseprofiles
  - emergencystops
  - exemptions
  - restoretests
  verbs:
  - get
  - list
- apiGroups:
  - inject.chaosmeta.io
  resources:
  - experiments
  verbs:
  - get
  - list
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - databases
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - get
  - list
- apiGroups:
  - k8up.io
  resources:
  - snapshots
  verbs:
  - get
  - list
- apiGroups:
  - kafka.strimzi.io
  resources:
  - kafkas
  - kafkatopics
  verbs:
  - get
  - list
- apiGroups:
  - khaos.stackzoo.io
  resources:
  - "*"
  verbs:
  - get
  - list
- apiGroups:
  - krkn-chaos.krkn-chaos.dev
  resources:
  - "*"
  verbs:
  - get
  - list
- apiGroups:
  - krkn.krkn-chaos.dev
  resources:
  - "*"
  verbs:
  - get
  - list
- apiGroups:
  - kubedb.com
  resources:
  - postgreses
  verbs:
  - get
  - list
- apiGroups:
  - litmuschaos.io
  resources:
  - "*"
  verbs:
  - get
  - list
- apiGroups:
  - longhorn.io
  resources:
  - replicas
  verbs:
  - get
  - list
- apiGroups:
  - minio.min.io
  resources:
  - tenants
  verbs:
  - get
  - list
- apiGroups:
  - moco.cybozu.com
  resources:
  - mysqlclusters
  verbs:
  - get
  - list
- apiGroups:
  - mongodbcommunity.mongodb.com
  resources:
  - mongodbcommunity
  verbs:
  - get
  - list
- apiGroups:
  - mysql.oracle.com
  resources:
  - innodbclusters
  - mysqlbackups
  verbs:
  - get
  - list
- apiGroups:
  - networking.istio.io
  resources:
  - virtualservices
  verbs:
  - get
  - list
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - get
  - list
- apiGroups:
  - opensearch.opster.io
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
- apiGroups:
  - opensearch.org
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
- apiGroups:
  - pgv2.percona.com
  resources:
  - perconapgbackups
  - perconapgclusters
  - perconapgrestores
  - perconapgupgrades
  verbs:
  - get
  - list
- apiGroups:
  - pingcap.com
  resources:
  - iochaos
  - kernelchaos
  - networkchaos
  - podchaos
  - stresschaos
  - tidbclusters
  - timechaos
  verbs:
  - get
  - list
- apiGroups:
  - planetscale.com
  resources:
  - vitesskeyspaces
  - vitessshards
  verbs:
  - get
  - list
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
- apiGroups:
  - policy.networking.k8s.io
  resources:
  - adminnetworkpolicies
  - baselineadminnetworkpolicies
  - clusternetworkpolicies
  verbs:
  - get
  - list
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  - clusters
  - databases
  - failoverquorums
  - poolers
  - scheduledbackups
  verbs:
  - get
  - list
- apiGroups:
  - projectcalico.org
  resources:
  - globalnetworkpolicies
  - networkpolicies
  verbs:
  - get
  - list
- apiGroups:
  - ps.percona.com
  resources:
  - perconaservermysqlbackups
  - perconaservermysqlclustersets
  - perconaservermysqlrestores
  - perconaservermysqls
  verbs:
  - get
  - list
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  - perconaservermongodbrestores
  - perconaservermongodbs
  verbs:
  - get
  - list
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - get
  - list
- apiGroups:
  - rabbitmq.com
  resources:
  - rabbitmqclusters
  verbs:
  - get
  - list
- apiGroups:
  - rbac.authorization.k8s.io
  resources:
  - clusterrolebindings
  - clusterroles
  - rolebindings
  - roles
  verbs:
  - get
  - list
- apiGroups:
  - redis.redis.opstreelabs.in
  resources:
  - redissentinels
  verbs:
  - get
  - list
- apiGroups:
  - scheduling.k8s.io
  resources:
  - priorityclasses
  verbs:
  - get
  - list
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshotclasses
  - volumesnapshots
  verbs:
  - get
  - list
- apiGroups:
  - stackgres.io
  resources:
  - sgclusters
  verbs:
  - get
  - list
- apiGroups:
  - upstream.pgv2.percona.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
- apiGroups:
  - velero.io
  resources:
  - backups
  - datauploads
  - podvolumebackups
  - restores
  verbs:
  - get
  - list
- apiGroups:
  - volsync.backube
  resources:
  - replicationsources
  verbs:
  - get
  - list
- apiGroups:
  - workloads.kubeblocks.io
  resources:
  - instancesets
  verbs:
  - get
  - list
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - experimentsuites
  - sanctionedexperiments
  verbs:
  - get
  - list
- apiGroups:
  - argoproj.io
  resources:
  - workflows
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-console
rules:
- apiGroups:
  - ""
  resources:
  - limitranges
  - namespaces
  - nodes
  - persistentvolumeclaims
  - persistentvolumes
  - pods
  - replicationcontrollers
  - resourcequotas
  - services
  verbs:
  - list
  - watch
- apiGroups:
  - acid.zalan.do
  resources:
  - operatorconfigurations
  - postgresqls
  verbs:
  - list
  - watch
- apiGroups:
  - apps
  resources:
  - daemonsets
  - deployments
  - replicasets
  - statefulsets
  verbs:
  - list
  - watch
- apiGroups:
  - apps.foundationdb.org
  resources:
  - foundationdbclusters
  verbs:
  - list
  - watch
- apiGroups:
  - apps.k8s.appscode.com
  resources:
  - petsets
  verbs:
  - list
  - watch
- apiGroups:
  - argoproj.io
  resources:
  - clusterworkflowtemplates
  - cronworkflows
  - rollouts
  - workflowtemplates
  verbs:
  - list
  - watch
- apiGroups:
  - barmancloud.cnpg.io
  resources:
  - objectstores
  verbs:
  - list
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - list
  - watch
- apiGroups:
  - ceph.rook.io
  resources:
  - cephblockpools
  - cephclusters
  - cephfilesystems
  verbs:
  - list
  - watch
- apiGroups:
  - chaos-mesh.org
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - chaos.datadoghq.com
  resources:
  - disruptioncrons
  - disruptionrollouts
  - disruptions
  verbs:
  - list
  - watch
- apiGroups:
  - chaosblade.io
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - chaosmeta.io
  resources:
  - experiments
  - loadtests
  verbs:
  - list
  - watch
- apiGroups:
  - chaostoolkit.org
  resources:
  - chaosexperiments
  verbs:
  - list
  - watch
- apiGroups:
  - cilium.io
  resources:
  - ciliumclusterwidenetworkpolicies
  - ciliumnetworkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - clickhouse-keeper.altinity.com
  resources:
  - clickhousekeeperinstallations
  verbs:
  - list
  - watch
- apiGroups:
  - clickhouse.altinity.com
  resources:
  - clickhouseinstallations
  verbs:
  - list
  - watch
- apiGroups:
  - cluster.redpanda.com
  resources:
  - redpandas
  verbs:
  - list
  - watch
- apiGroups:
  - core.pingcap.com
  resources:
  - pdgroups
  - pds
  - tikvgroups
  verbs:
  - list
  - watch
- apiGroups:
  - core.strimzi.io
  resources:
  - strimzipodsets
  verbs:
  - list
  - watch
- apiGroups:
  - crd.projectcalico.org
  resources:
  - globalnetworkpolicies
  - networkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - crdb.cockroachlabs.com
  resources:
  - crdbnodes
  verbs:
  - list
  - watch
- apiGroups:
  - databases.spotahome.com
  resources:
  - redisfailovers
  verbs:
  - list
  - watch
- apiGroups:
  - elasticsearch.k8s.elastic.co
  resources:
  - elasticsearches
  verbs:
  - list
  - watch
- apiGroups:
  - etcd-operator.cozystack.io
  resources:
  - etcdclusters
  verbs:
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - backupdefaults
  - blastradiuspolicies
  - databaseprofiles
  - emergencystops
  - exemptions
  - restoretests
  verbs:
  - list
  - watch
- apiGroups:
  - inject.chaosmeta.io
  resources:
  - experiments
  verbs:
  - list
  - watch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - databases
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - list
  - watch
- apiGroups:
  - k8up.io
  resources:
  - snapshots
  verbs:
  - list
  - watch
- apiGroups:
  - kafka.strimzi.io
  resources:
  - kafkas
  - kafkatopics
  verbs:
  - list
  - watch
- apiGroups:
  - khaos.stackzoo.io
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - krkn-chaos.krkn-chaos.dev
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - krkn.krkn-chaos.dev
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - kubedb.com
  resources:
  - postgreses
  verbs:
  - list
  - watch
- apiGroups:
  - litmuschaos.io
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - longhorn.io
  resources:
  - replicas
  verbs:
  - list
  - watch
- apiGroups:
  - minio.min.io
  resources:
  - tenants
  verbs:
  - list
  - watch
- apiGroups:
  - moco.cybozu.com
  resources:
  - mysqlclusters
  verbs:
  - list
  - watch
- apiGroups:
  - mongodbcommunity.mongodb.com
  resources:
  - mongodbcommunity
  verbs:
  - list
  - watch
- apiGroups:
  - mysql.oracle.com
  resources:
  - innodbclusters
  - mysqlbackups
  verbs:
  - list
  - watch
- apiGroups:
  - networking.istio.io
  resources:
  - virtualservices
  verbs:
  - list
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - opensearch.opster.io
  resources:
  - opensearchclusters
  verbs:
  - list
  - watch
- apiGroups:
  - opensearch.org
  resources:
  - opensearchclusters
  verbs:
  - list
  - watch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
  verbs:
  - list
  - watch
- apiGroups:
  - pgv2.percona.com
  resources:
  - perconapgbackups
  - perconapgclusters
  - perconapgrestores
  - perconapgupgrades
  verbs:
  - list
  - watch
- apiGroups:
  - pingcap.com
  resources:
  - iochaos
  - kernelchaos
  - networkchaos
  - podchaos
  - stresschaos
  - tidbclusters
  - timechaos
  verbs:
  - list
  - watch
- apiGroups:
  - planetscale.com
  resources:
  - vitesskeyspaces
  - vitessshards
  verbs:
  - list
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
  - watch
- apiGroups:
  - policy.networking.k8s.io
  resources:
  - adminnetworkpolicies
  - baselineadminnetworkpolicies
  - clusternetworkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - list
  - watch
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  - clusters
  - databases
  - failoverquorums
  - poolers
  - scheduledbackups
  verbs:
  - list
  - watch
- apiGroups:
  - projectcalico.org
  resources:
  - globalnetworkpolicies
  - networkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - ps.percona.com
  resources:
  - perconaservermysqlbackups
  - perconaservermysqlclustersets
  - perconaservermysqlrestores
  - perconaservermysqls
  verbs:
  - list
  - watch
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  - perconaservermongodbrestores
  - perconaservermongodbs
  verbs:
  - list
  - watch
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - list
  - watch
- apiGroups:
  - rabbitmq.com
  resources:
  - rabbitmqclusters
  verbs:
  - list
  - watch
- apiGroups:
  - rbac.authorization.k8s.io
  resources:
  - clusterrolebindings
  - clusterroles
  - rolebindings
  - roles
  verbs:
  - list
  - watch
- apiGroups:
  - redis.redis.opstreelabs.in
  resources:
  - redissentinels
  verbs:
  - list
  - watch
- apiGroups:
  - scheduling.k8s.io
  resources:
  - priorityclasses
  verbs:
  - list
  - watch
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshotclasses
  - volumesnapshots
  verbs:
  - list
  - watch
- apiGroups:
  - stackgres.io
  resources:
  - sgclusters
  verbs:
  - list
  - watch
- apiGroups:
  - upstream.pgv2.percona.com
  resources:
  - postgresclusters
  verbs:
  - list
  - watch
- apiGroups:
  - velero.io
  resources:
  - backups
  - datauploads
  - podvolumebackups
  - restores
  verbs:
  - list
  - watch
- apiGroups:
  - volsync.backube
  resources:
  - replicationsources
  verbs:
  - list
  - watch
- apiGroups:
  - workloads.kubeblocks.io
  resources:
  - instancesets
  verbs:
  - list
  - watch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - blastledgers
  - experimentruns
  - experimentsuites
  - historypages
  - sanctionedexperiments
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-team-viewer
rules:
- apiGroups:
  - ""
  resources:
  - limitranges
  - persistentvolumeclaims
  - pods
  - replicationcontrollers
  - resourcequotas
  - services
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - acid.zalan.do
  resources:
  - operatorconfigurations
  - postgresqls
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps
  resources:
  - daemonsets
  - deployments
  - replicasets
  - statefulsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps.foundationdb.org
  resources:
  - foundationdbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps.k8s.appscode.com
  resources:
  - petsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - argoproj.io
  resources:
  - cronworkflows
  - rollouts
  - workflows
  - workflowtemplates
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - barmancloud.cnpg.io
  resources:
  - objectstores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ceph.rook.io
  resources:
  - cephblockpools
  - cephclusters
  - cephfilesystems
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos-mesh.org
  resources:
  - awschaos
  - azurechaos
  - blockchaos
  - dnschaos
  - gcpchaos
  - httpchaos
  - iochaos
  - jvmchaos
  - kernelchaos
  - networkchaos
  - physicalmachinechaos
  - physicalmachines
  - podchaos
  - podhttpchaos
  - podiochaos
  - podnetworkchaos
  - schedules
  - statuschecks
  - stresschaos
  - timechaos
  - workflownodes
  - workflows
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos.datadoghq.com
  resources:
  - disruptioncrons
  - disruptionrollouts
  - disruptions
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaosmeta.io
  resources:
  - experiments
  - loadtests
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaostoolkit.org
  resources:
  - chaosexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cilium.io
  resources:
  - ciliumnetworkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse-keeper.altinity.com
  resources:
  - clickhousekeeperinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse.altinity.com
  resources:
  - clickhouseinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cluster.redpanda.com
  resources:
  - redpandas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.pingcap.com
  resources:
  - pdgroups
  - pds
  - tikvgroups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.strimzi.io
  resources:
  - strimzipodsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crd.projectcalico.org
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crdb.cockroachlabs.com
  resources:
  - crdbnodes
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - databases.spotahome.com
  resources:
  - redisfailovers
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - elasticsearch.k8s.elastic.co
  resources:
  - elasticsearches
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - etcd-operator.cozystack.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  - restoretests
  - sanctionedexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - inject.chaosmeta.io
  resources:
  - experiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - databases
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8up.io
  resources:
  - snapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kafka.strimzi.io
  resources:
  - kafkas
  - kafkatopics
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - khaos.stackzoo.io
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - krkn.krkn-chaos.dev
  resources:
  - krknairuns
  - krkngraphruns
  - krknscenarioruns
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kubedb.com
  resources:
  - postgreses
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - litmuschaos.io
  resources:
  - chaosengines
  - chaosexperiments
  - chaosresults
  - chaosschedules
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - longhorn.io
  resources:
  - replicas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - minio.min.io
  resources:
  - tenants
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - moco.cybozu.com
  resources:
  - mysqlclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mongodbcommunity.mongodb.com
  resources:
  - mongodbcommunity
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mysql.oracle.com
  resources:
  - innodbclusters
  - mysqlbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.istio.io
  resources:
  - virtualservices
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.opster.io
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.org
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pgv2.percona.com
  resources:
  - perconapgbackups
  - perconapgclusters
  - perconapgrestores
  - perconapgupgrades
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pingcap.com
  resources:
  - iochaos
  - kernelchaos
  - networkchaos
  - podchaos
  - stresschaos
  - tidbclusters
  - timechaos
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - planetscale.com
  resources:
  - vitesskeyspaces
  - vitessshards
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  - clusters
  - databases
  - failoverquorums
  - poolers
  - scheduledbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - projectcalico.org
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ps.percona.com
  resources:
  - perconaservermysqlbackups
  - perconaservermysqlclustersets
  - perconaservermysqlrestores
  - perconaservermysqls
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  - perconaservermongodbrestores
  - perconaservermongodbs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - rabbitmq.com
  resources:
  - rabbitmqclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - redis.redis.opstreelabs.in
  resources:
  - redissentinels
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - stackgres.io
  resources:
  - sgclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - upstream.pgv2.percona.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - velero.io
  resources:
  - backups
  - datauploads
  - podvolumebackups
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - volsync.backube
  resources:
  - replicationsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workloads.kubeblocks.io
  resources:
  - instancesets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-author
rules:
- apiGroups:
  - ""
  resources:
  - limitranges
  - persistentvolumeclaims
  - pods
  - replicationcontrollers
  - resourcequotas
  - services
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - acid.zalan.do
  resources:
  - operatorconfigurations
  - postgresqls
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps
  resources:
  - daemonsets
  - deployments
  - replicasets
  - statefulsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps.foundationdb.org
  resources:
  - foundationdbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps.k8s.appscode.com
  resources:
  - petsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - argoproj.io
  resources:
  - cronworkflows
  - rollouts
  - workflows
  - workflowtemplates
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - barmancloud.cnpg.io
  resources:
  - objectstores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ceph.rook.io
  resources:
  - cephblockpools
  - cephclusters
  - cephfilesystems
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos-mesh.org
  resources:
  - awschaos
  - azurechaos
  - blockchaos
  - dnschaos
  - gcpchaos
  - httpchaos
  - iochaos
  - jvmchaos
  - kernelchaos
  - networkchaos
  - physicalmachinechaos
  - physicalmachines
  - podchaos
  - podhttpchaos
  - podiochaos
  - podnetworkchaos
  - schedules
  - statuschecks
  - stresschaos
  - timechaos
  - workflownodes
  - workflows
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos.datadoghq.com
  resources:
  - disruptioncrons
  - disruptionrollouts
  - disruptions
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaosmeta.io
  resources:
  - experiments
  - loadtests
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaostoolkit.org
  resources:
  - chaosexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cilium.io
  resources:
  - ciliumnetworkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse-keeper.altinity.com
  resources:
  - clickhousekeeperinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse.altinity.com
  resources:
  - clickhouseinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cluster.redpanda.com
  resources:
  - redpandas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.pingcap.com
  resources:
  - pdgroups
  - pds
  - tikvgroups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.strimzi.io
  resources:
  - strimzipodsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crd.projectcalico.org
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crdb.cockroachlabs.com
  resources:
  - crdbnodes
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - databases.spotahome.com
  resources:
  - redisfailovers
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - elasticsearch.k8s.elastic.co
  resources:
  - elasticsearches
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - etcd-operator.cozystack.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  - restoretests
  - sanctionedexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - inject.chaosmeta.io
  resources:
  - experiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - databases
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8up.io
  resources:
  - snapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kafka.strimzi.io
  resources:
  - kafkas
  - kafkatopics
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - khaos.stackzoo.io
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - krkn.krkn-chaos.dev
  resources:
  - krknairuns
  - krkngraphruns
  - krknscenarioruns
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kubedb.com
  resources:
  - postgreses
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - litmuschaos.io
  resources:
  - chaosengines
  - chaosexperiments
  - chaosresults
  - chaosschedules
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - longhorn.io
  resources:
  - replicas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - minio.min.io
  resources:
  - tenants
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - moco.cybozu.com
  resources:
  - mysqlclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mongodbcommunity.mongodb.com
  resources:
  - mongodbcommunity
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mysql.oracle.com
  resources:
  - innodbclusters
  - mysqlbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.istio.io
  resources:
  - virtualservices
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.opster.io
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.org
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pgv2.percona.com
  resources:
  - perconapgbackups
  - perconapgclusters
  - perconapgrestores
  - perconapgupgrades
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pingcap.com
  resources:
  - iochaos
  - kernelchaos
  - networkchaos
  - podchaos
  - stresschaos
  - tidbclusters
  - timechaos
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - planetscale.com
  resources:
  - vitesskeyspaces
  - vitessshards
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  - clusters
  - databases
  - failoverquorums
  - poolers
  - scheduledbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - projectcalico.org
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ps.percona.com
  resources:
  - perconaservermysqlbackups
  - perconaservermysqlclustersets
  - perconaservermysqlrestores
  - perconaservermysqls
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  - perconaservermongodbrestores
  - perconaservermongodbs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - rabbitmq.com
  resources:
  - rabbitmqclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - redis.redis.opstreelabs.in
  resources:
  - redissentinels
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - stackgres.io
  resources:
  - sgclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - upstream.pgv2.percona.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - velero.io
  resources:
  - backups
  - datauploads
  - podvolumebackups
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - volsync.backube
  resources:
  - replicationsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workloads.kubeblocks.io
  resources:
  - instancesets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - sanctionedexperiments
  verbs:
  - create
  - delete
  - patch
  - update
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  verbs:
  - create
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-approver
rules:
- apiGroups:
  - ""
  resources:
  - limitranges
  - persistentvolumeclaims
  - pods
  - replicationcontrollers
  - resourcequotas
  - services
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - acid.zalan.do
  resources:
  - operatorconfigurations
  - postgresqls
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps
  resources:
  - daemonsets
  - deployments
  - replicasets
  - statefulsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps.foundationdb.org
  resources:
  - foundationdbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps.k8s.appscode.com
  resources:
  - petsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - argoproj.io
  resources:
  - cronworkflows
  - rollouts
  - workflows
  - workflowtemplates
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - barmancloud.cnpg.io
  resources:
  - objectstores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ceph.rook.io
  resources:
  - cephblockpools
  - cephclusters
  - cephfilesystems
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos-mesh.org
  resources:
  - awschaos
  - azurechaos
  - blockchaos
  - dnschaos
  - gcpchaos
  - httpchaos
  - iochaos
  - jvmchaos
  - kernelchaos
  - networkchaos
  - physicalmachinechaos
  - physicalmachines
  - podchaos
  - podhttpchaos
  - podiochaos
  - podnetworkchaos
  - schedules
  - statuschecks
  - stresschaos
  - timechaos
  - workflownodes
  - workflows
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos.datadoghq.com
  resources:
  - disruptioncrons
  - disruptionrollouts
  - disruptions
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaosmeta.io
  resources:
  - experiments
  - loadtests
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaostoolkit.org
  resources:
  - chaosexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cilium.io
  resources:
  - ciliumnetworkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse-keeper.altinity.com
  resources:
  - clickhousekeeperinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse.altinity.com
  resources:
  - clickhouseinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cluster.redpanda.com
  resources:
  - redpandas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.pingcap.com
  resources:
  - pdgroups
  - pds
  - tikvgroups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.strimzi.io
  resources:
  - strimzipodsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crd.projectcalico.org
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crdb.cockroachlabs.com
  resources:
  - crdbnodes
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - databases.spotahome.com
  resources:
  - redisfailovers
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - elasticsearch.k8s.elastic.co
  resources:
  - elasticsearches
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - etcd-operator.cozystack.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  - restoretests
  - sanctionedexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - inject.chaosmeta.io
  resources:
  - experiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - databases
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8up.io
  resources:
  - snapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kafka.strimzi.io
  resources:
  - kafkas
  - kafkatopics
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - khaos.stackzoo.io
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - krkn.krkn-chaos.dev
  resources:
  - krknairuns
  - krkngraphruns
  - krknscenarioruns
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kubedb.com
  resources:
  - postgreses
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - litmuschaos.io
  resources:
  - chaosengines
  - chaosexperiments
  - chaosresults
  - chaosschedules
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - longhorn.io
  resources:
  - replicas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - minio.min.io
  resources:
  - tenants
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - moco.cybozu.com
  resources:
  - mysqlclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mongodbcommunity.mongodb.com
  resources:
  - mongodbcommunity
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mysql.oracle.com
  resources:
  - innodbclusters
  - mysqlbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.istio.io
  resources:
  - virtualservices
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.opster.io
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.org
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pgv2.percona.com
  resources:
  - perconapgbackups
  - perconapgclusters
  - perconapgrestores
  - perconapgupgrades
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pingcap.com
  resources:
  - iochaos
  - kernelchaos
  - networkchaos
  - podchaos
  - stresschaos
  - tidbclusters
  - timechaos
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - planetscale.com
  resources:
  - vitesskeyspaces
  - vitessshards
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  - clusters
  - databases
  - failoverquorums
  - poolers
  - scheduledbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - projectcalico.org
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ps.percona.com
  resources:
  - perconaservermysqlbackups
  - perconaservermysqlclustersets
  - perconaservermysqlrestores
  - perconaservermysqls
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  - perconaservermongodbrestores
  - perconaservermongodbs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - rabbitmq.com
  resources:
  - rabbitmqclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - redis.redis.opstreelabs.in
  resources:
  - redissentinels
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - stackgres.io
  resources:
  - sgclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - upstream.pgv2.percona.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - velero.io
  resources:
  - backups
  - datauploads
  - podvolumebackups
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - volsync.backube
  resources:
  - replicationsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workloads.kubeblocks.io
  resources:
  - instancesets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  verbs:
  - approve
  - patch
- apiGroups:
  - firebreak.dev
  resources:
  - sanctionedexperiments
  verbs:
  - approve
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-suite-author
rules:
- apiGroups:
  - firebreak.dev
  resources:
  - experimentsuites
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - update
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-stop-viewer
rules:
- apiGroups:
  - firebreak.dev
  resources:
  - emergencystops
  verbs:
  - get
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-on-call
rules:
- apiGroups:
  - chaos-mesh.org
  resources:
  - podchaos
  - networkchaos
  - iochaos
  - stresschaos
  - timechaos
  - dnschaos
  - kernelchaos
  - httpchaos
  - jvmchaos
  - blockchaos
  - awschaos
  - azurechaos
  - gcpchaos
  - physicalmachinechaos
  verbs:
  - delete
  - patch
- apiGroups:
  - chaos-mesh.org
  resources:
  - schedules
  - workflows
  verbs:
  - patch
- apiGroups:
  - chaos-mesh.org
  resources:
  - schedule
  - workflow
  verbs:
  - create
- apiGroups:
  - litmuschaos.io
  resources:
  - chaosengines
  - chaosschedules
  verbs:
  - patch
- apiGroups:
  - argoproj.io
  resources:
  - cronworkflows
  - workflows
  verbs:
  - patch
- apiGroups:
  - chaosblade.io
  resources:
  - chaosblades
  verbs:
  - delete
  - patch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - patch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - delete
  - patch
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  verbs:
  - stop
- apiGroups:
  - firebreak.dev
  resources:
  - exemptions
  verbs:
  - create
  - delete
  - override
  - patch
- apiGroups:
  - ""
  resources:
  - limitranges
  - namespaces
  - nodes
  - persistentvolumeclaims
  - persistentvolumes
  - pods
  - replicationcontrollers
  - resourcequotas
  - services
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - acid.zalan.do
  resources:
  - operatorconfigurations
  - postgresqls
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps
  resources:
  - daemonsets
  - deployments
  - replicasets
  - statefulsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps.foundationdb.org
  resources:
  - foundationdbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps.k8s.appscode.com
  resources:
  - petsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - argoproj.io
  resources:
  - clusterworkflowtemplates
  - cronworkflows
  - rollouts
  - workflowtemplates
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - barmancloud.cnpg.io
  resources:
  - objectstores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ceph.rook.io
  resources:
  - cephblockpools
  - cephclusters
  - cephfilesystems
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos-mesh.org
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos.datadoghq.com
  resources:
  - disruptioncrons
  - disruptionrollouts
  - disruptions
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaosblade.io
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaosmeta.io
  resources:
  - experiments
  - loadtests
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaostoolkit.org
  resources:
  - chaosexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cilium.io
  resources:
  - ciliumclusterwidenetworkpolicies
  - ciliumnetworkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse-keeper.altinity.com
  resources:
  - clickhousekeeperinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse.altinity.com
  resources:
  - clickhouseinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cluster.redpanda.com
  resources:
  - redpandas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.pingcap.com
  resources:
  - pdgroups
  - pds
  - tikvgroups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.strimzi.io
  resources:
  - strimzipodsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crd.projectcalico.org
  resources:
  - globalnetworkpolicies
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crdb.cockroachlabs.com
  resources:
  - crdbnodes
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - databases.spotahome.com
  resources:
  - redisfailovers
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - elasticsearch.k8s.elastic.co
  resources:
  - elasticsearches
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - etcd-operator.cozystack.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - backupdefaults
  - blastradiuspolicies
  - databaseprofiles
  - emergencystops
  - exemptions
  - restoretests
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - inject.chaosmeta.io
  resources:
  - experiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - databases
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8up.io
  resources:
  - snapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kafka.strimzi.io
  resources:
  - kafkas
  - kafkatopics
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - khaos.stackzoo.io
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - krkn-chaos.krkn-chaos.dev
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - krkn.krkn-chaos.dev
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kubedb.com
  resources:
  - postgreses
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - litmuschaos.io
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - longhorn.io
  resources:
  - replicas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - minio.min.io
  resources:
  - tenants
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - moco.cybozu.com
  resources:
  - mysqlclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mongodbcommunity.mongodb.com
  resources:
  - mongodbcommunity
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mysql.oracle.com
  resources:
  - innodbclusters
  - mysqlbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.istio.io
  resources:
  - virtualservices
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.opster.io
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.org
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pgv2.percona.com
  resources:
  - perconapgbackups
  - perconapgclusters
  - perconapgrestores
  - perconapgupgrades
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pingcap.com
  resources:
  - iochaos
  - kernelchaos
  - networkchaos
  - podchaos
  - stresschaos
  - tidbclusters
  - timechaos
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - planetscale.com
  resources:
  - vitesskeyspaces
  - vitessshards
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - policy.networking.k8s.io
  resources:
  - adminnetworkpolicies
  - baselineadminnetworkpolicies
  - clusternetworkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  - clusters
  - databases
  - failoverquorums
  - poolers
  - scheduledbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - projectcalico.org
  resources:
  - globalnetworkpolicies
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ps.percona.com
  resources:
  - perconaservermysqlbackups
  - perconaservermysqlclustersets
  - perconaservermysqlrestores
  - perconaservermysqls
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  - perconaservermongodbrestores
  - perconaservermongodbs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - rabbitmq.com
  resources:
  - rabbitmqclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - rbac.authorization.k8s.io
  resources:
  - clusterrolebindings
  - clusterroles
  - rolebindings
  - roles
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - redis.redis.opstreelabs.in
  resources:
  - redissentinels
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - scheduling.k8s.io
  resources:
  - priorityclasses
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshotclasses
  - volumesnapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - stackgres.io
  resources:
  - sgclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - upstream.pgv2.percona.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - velero.io
  resources:
  - backups
  - datauploads
  - podvolumebackups
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - volsync.backube
  resources:
  - replicationsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workloads.kubeblocks.io
  resources:
  - instancesets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - blastledgers
  - experimentruns
  - experimentsuites
  - historypages
  - sanctionedexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - argoproj.io
  resources:
  - workflows
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - emergencystops
  verbs:
  - create
  - delete
  - get
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  verbs:
  - patch
- apiGroups:
  - apiregistration.k8s.io
  resources:
  - apiservices
  verbs:
  - list
- apiGroups:
  - discovery.k8s.io
  resources:
  - endpointslices
  verbs:
  - get
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - notificationroutes
  verbs:
  - get
  - list
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - firebreak
  - firebreak-deletions
  - firebreak-data
  resources:
  - mutatingwebhookconfigurations
  - validatingwebhookconfigurations
  verbs:
  - get
- apiGroups:
  - ""
  resourceNames:
  - firebreak-doctor-dry-run
  resources:
  - pods/eviction
  verbs:
  - create
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-on-call
  namespace: firebreak
rules:
- apiGroups:
  - ""
  resources:
  - configmaps
  - pods/log
  verbs:
  - get
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - get
  - list
- apiGroups:
  - cert-manager.io
  resources:
  - certificates
  verbs:
  - get
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-notifications
  namespace: firebreak
rules:
- apiGroups:
  - ""
  resourceNames:
  - firebreak-notifications
  resources:
  - secrets
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak
  namespace: firebreak
rules:
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
- apiGroups:
  - coordination.k8s.io
  resourceNames:
  - firebreak
  resources:
  - leases
  verbs:
  - get
  - update
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - create
- apiGroups:
  - ""
  resourceNames:
  - firebreak-tls
  resources:
  - secrets
  verbs:
  - get
  - update
- apiGroups:
  - firebreak.dev
  resources:
  - blastledgers
  verbs:
  - create
  - delete
  - get
  - list
  - update
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-webhooks
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-webhooks
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-backups
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-backups
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-companions
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-companions
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-experiments
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-experiments
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-stops
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-stops
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-audits
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-audits
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-history
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-history
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-notifications
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-notifications
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-notifications
  namespace: firebreak
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: firebreak-notifications
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak
  namespace: firebreak
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: firebreak
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
