# Writes that tests/cluster/manifests/confinement.rs sends with firebreak's token. A row has a part of the expected error (or `ok`),
# the arguments of kubectl, and the patch or the new object.
objects:
  # `kubectl patch` gets the object first, which the server does not.
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: kubectl},
      rules: [{apiGroups: [argoproj.io, batch, chaos-mesh.org, litmuschaos.io, networking.k8s.io, postgresql.cnpg.io], resources: ["*"], verbs: [get]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: kubectl},
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kubectl}, subjects: [{kind: ServiceAccount, namespace: firebreak, name: firebreak}]}
  - {apiVersion: firebreak.dev/v1alpha1, kind: SanctionedExperiment, metadata: {name: by-hand},
      spec: &experiment {hypothesis: it holds, workload: {kind: Deployment, name: web}, native: {podDelete: {}}}}
  - {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: "@yearly", jobTemplate: {spec: &job {
      template: {spec: &pod {restartPolicy: Never, containers: [{name: main, image: main}]}}}}}}
  - {apiVersion: batch/v1, kind: CronJob, metadata: {name: suspended}, spec: {schedule: "@yearly", suspend: true, jobTemplate: {spec: *job}}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: migrate, finalizers: [internal.percona.com/keep-job]}, spec: *job}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: stress, labels: &run {firebreak.dev/run: drill, firebreak.dev/run-uid: uid}}, spec: *job}
  - {apiVersion: batch/v1, kind: Job, spec: *job, metadata: {name: restore-job, finalizers: [internal.percona.com/keep-job],
      ownerReferences: [{apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBClusterRestore, name: restore-0123456789ab, uid: uid}]}}
  - {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: *pod}
  - {apiVersion: v1, kind: Node, metadata: {name: worker}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: main}]}}}}
  - {apiVersion: v1, kind: Secret, metadata: {name: password}}
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, labels: {cnpg.io/cluster: pg}},
      spec: &claim {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: scratch, labels: {cnpg.io/cluster: restore-0123456789ab}}, spec: *claim}
  - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}
  - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: opted-out, labels: {chaos: "false"}}, spec: {podSelector: {}}}
  - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: cut, labels: {chaos: "true"}}, spec: {podSelector: {}}}
  - {apiVersion: argoproj.io/v1alpha1, kind: Workflow, metadata: {name: build}, spec: {entrypoint: main}}
  - {apiVersion: chaos-mesh.org/v1alpha1, kind: PodChaos, metadata: {name: failure},
      spec: &failure {action: pod-failure, mode: one, selector: {labelSelectors: {app: web}}}}
  - {apiVersion: chaos-mesh.org/v1alpha1, kind: PodChaos, metadata: {name: paused, annotations: {experiment.chaos-mesh.org/pause: "true"}}, spec: *failure}
  - {apiVersion: chaos-mesh.org/v1alpha1, kind: PodNetworkChaos, metadata: {name: web}, spec: {tcs: [{type: netem, source: shop/a}, {type: netem, source: shop/b}]}}
  - {apiVersion: litmuschaos.io/v1alpha1, kind: ChaosEngine, metadata: {name: stopped}, spec: {engineState: stop}}
  - {apiVersion: litmuschaos.io/v1alpha1, kind: ChaosEngine, metadata: {name: drill, labels: *run, finalizers: [chaosengine.litmuschaos.io/finalizer]},
      spec: {engineState: active}}
  - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg, labels: *run}, spec: {instances: 1}}
  - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: restore-0123456789ab}, spec: {instances: 1}}
  - {apiVersion: postgresql.cnpg.io/v1, kind: ScheduledBackup, metadata: {name: theirs}, spec: &schedule {schedule: "@daily", cluster: {name: pg}}}
  - {apiVersion: postgresql.cnpg.io/v1, kind: ScheduledBackup, metadata: {name: managed, labels: &managed {app.kubernetes.io/managed-by: firebreak}}, spec: *schedule}
  - {apiVersion: postgres-operator.crunchydata.com/v1beta1, kind: PostgresCluster, metadata: {name: hippo},
      spec: &crunchy {postgresVersion: 17, instances: [{dataVolumeClaimSpec: *claim}]}}
  - {apiVersion: postgres-operator.crunchydata.com/v1beta1, kind: PostgresCluster, metadata: {name: restore-0123456789ab}, spec: *crunchy}
  - {apiVersion: firebreak.dev/v1alpha1, kind: ExperimentRun, metadata: {name: waiting}, spec: {experiment: drill}}
  - {apiVersion: firebreak.dev/v1alpha1, kind: ExperimentRun, metadata: {name: approved}, spec: {experiment: drill, approvedBy: dba}}

default:
  - [cannot create, create, &of-suite {apiVersion: firebreak.dev/v1alpha1, kind: SanctionedExperiment, metadata: {name: new,
      ownerReferences: &suite [{apiVersion: firebreak.dev/v1alpha1, kind: ExperimentSuite, name: all, uid: "1"}]},
      spec: *experiment}]
  - [ok, get pods --all-namespaces]
  - [ok, create, {apiVersion: firebreak.dev/v1alpha1, kind: RestoreTest, metadata: {name: deleted-1}, spec: {database: {name: pg, uid: "1"}}}]
  - [may record a drill only, create, {apiVersion: firebreak.dev/v1alpha1, kind: RestoreTest, metadata: {name: deleted-2},
      spec: {database: {name: pg, uid: "1"}, run: drill, restoredAt: "2026-01-01T00:00:00Z"}}]
  - [ok, patch validatingwebhookconfiguration firebreak-deletions, [{op: add, path: /webhooks/0/clientConfig/caBundle, value: Y2E=}]]
  - [ok, patch mutatingwebhookconfiguration firebreak, [{op: add, path: /webhooks/0/clientConfig/caBundle, value: Y2E=}]]
  - [only the caBundle, patch mutatingwebhookconfiguration firebreak, [{op: add, path: /webhooks/0/clientConfig/service/namespace, value: shop}]]
  - [only the caBundle, patch mutatingwebhookconfiguration firebreak, [{op: add, path: /webhooks/0/rules/0/resources, value: [secrets]}]]
  - [only the caBundle, patch mutatingwebhookconfiguration firebreak, [{op: remove, path: /webhooks/0/rules}]]
  - [only the caBundle, patch validatingwebhookconfiguration firebreak-deletions, [{op: add, path: /webhooks/0/failurePolicy, value: Fail}]]
  - [only the caBundle, patch validatingwebhookconfiguration firebreak-deletions, {webhooks: null}]
  - [to metadata.ownerReferences, patch mutatingwebhookconfiguration firebreak, &orphan {metadata: {ownerReferences: [{apiVersion: v1, kind: Node, name: gone, uid: uid}]}}]
  - [cannot delete, delete validatingadmissionpolicybinding firebreak-confinement]

  - [ok, create, {apiVersion: v1, kind: Secret, metadata: {name: firebreak-tls, namespace: firebreak}}]
  - [create only, create, {apiVersion: v1, kind: Secret, metadata: {name: firebreak-notifications, namespace: firebreak, labels: *run}}]
  - [create only, create, {apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token,
      metadata: {name: firebreak-tls, namespace: firebreak, annotations: {kubernetes.io/service-account.name: firebreak}}}]
  - [cannot get, get secret password]

  - [ok, patch cronjob report, {metadata: {annotations: {firebreak.dev/stopped-by: me}}, spec: {suspend: true}}]
  - [ok, patch job migrate, {spec: {suspend: true}}]
  - [to spec.suspend, patch cronjob suspended, {spec: {suspend: false}}]
  - [to spec.jobTemplate, patch cronjob report, {spec: {suspend: true, jobTemplate: {spec: {template: {spec: {serviceAccountName: admin}}}}}}]
  - [to annotation firebreak.dev/backs-up, patch cronjob report, {metadata: {annotations: {firebreak.dev/backs-up: pg}}}]
  - [to metadata.ownerReferences, patch cronjob report, *orphan]
  - [ok, patch workflow.argoproj.io build, {spec: {shutdown: Stop}}]
  - [to spec.serviceAccountName, patch workflow.argoproj.io build, {spec: {serviceAccountName: admin}}]
  - [to status, patch workflow.argoproj.io build, {status: {phase: Running}}]

  - [ok, patch podchaos failure, {metadata: {annotations: {experiment.chaos-mesh.org/pause: "true"}}}]
  - [ok, delete podchaos failure]
  - [to spec.mode, patch podchaos failure, {spec: {mode: all}}]
  - [to annotation experiment, patch podchaos paused, {metadata: {annotations: null}}]
  - [to annotation chaos-mesh, patch podchaos failure, {metadata: {annotations: {chaos-mesh.chaos-mesh.org/cleanFinalizer: forced}}}]
  - [ok, patch chaosengine drill, {spec: {engineState: stop}}]
  - [to spec.engineState, patch chaosengine stopped, {spec: {engineState: active}}]

  - [ok, delete networkpolicy cut]
  - [delete only, delete networkpolicy deny]
  - [delete only, delete networkpolicy opted-out]
  - [to label chaos, patch networkpolicy deny, {metadata: {labels: {chaos: "true"}}}]
  - [to annotation firebreak.dev/fence, patch networkpolicy deny, {metadata: {annotations: {firebreak.dev/fence: "1"}}}]
  - [to spec.ingress, patch networkpolicy cut, {spec: {ingress: [{}]}}]

  - [ok, patch scheduledbackup managed, {spec: {schedule: "@hourly"}}]
  - [ok, delete scheduledbackup managed]
  - [delete only, delete scheduledbackup theirs]
  - [to spec.suspend, patch scheduledbackup theirs, {spec: {suspend: true}}]
  - [to label app.kubernetes.io/managed-by, patch scheduledbackup theirs, {metadata: {labels: *managed}}]
  - [ok, create, {apiVersion: k8s.mariadb.com/v1alpha1, kind: PhysicalBackup, metadata: {name: new, labels: *managed},
      spec: {mariaDbRef: {name: maria}, storage: &s3 {s3: {bucket: any, endpoint: s3.invalid}}}}]
  - [pod of a backup, create, &backup {apiVersion: k8s.mariadb.com/v1alpha1, kind: PhysicalBackup, metadata: {name: new, labels: *run},
      spec: {mariaDbRef: {name: maria}, storage: *s3, serviceAccountName: admin}}]
  - [pod of a backup, create, {apiVersion: k8s.mariadb.com/v1alpha1, kind: PhysicalBackup, metadata: {name: new, labels: *managed},
      spec: {mariaDbRef: {name: maria}, storage: {volume: {hostPath: {path: /data}}}}}]

  - [ok, create, {apiVersion: firebreak.dev/v1alpha1, kind: EmergencyStop, metadata: {name: new}, spec: {reason: any}}]
  - [ok, patch experimentrun approved, {spec: {abort: true}}]
  - [ok, patch experimentrun waiting, {spec: {approvedBy: "firebreak.dev/approved: 1",
      frozen: {approval: Once, hypothesis: it recovers, workload: {kind: Deployment, name: web}, native: {podDelete: {count: 1}}}}}]
  - [not approve, patch experimentrun waiting, {spec: {approvedBy: "firebreak.dev/approved: 1"}}]
  - [not approve, patch experimentrun waiting, {spec: {approvedBy: dba}}]
  - [not approve, patch experimentrun approved, {metadata: {annotations: {firebreak.dev/approver: dba}}}]
  - [not approve, patch experimentrun approved, {metadata: {annotations: {firebreak.dev/requester: other}}}]
  - [ok, create, {apiVersion: firebreak.dev/v1alpha1, kind: ExperimentRun, metadata: {name: new, annotations: {firebreak.dev/requester: author}}, spec: {experiment: drill}}]
  - [not approve, create, {apiVersion: firebreak.dev/v1alpha1, kind: ExperimentRun, metadata: {name: new}, spec: {experiment: drill, approvedBy: dba}}]

  - [cannot delete, delete pod web]
  - [cannot create, create, &stress {apiVersion: batch/v1, kind: Job, metadata: {name: new, labels: *run},
      spec: {template: {spec: {serviceAccountName: admin, restartPolicy: Never, containers: [{name: main, image: any}]}}}}]

# With the roles for runs, restore drills and probes.
optional:
  - [ok, create, *of-suite]
  - [delete only, delete sanctionedexperiment by-hand]
  - [create only, create, {apiVersion: firebreak.dev/v1alpha1, kind: SanctionedExperiment, metadata: {name: new},
      spec: *experiment}]
  - [may not make this change, replace, {apiVersion: firebreak.dev/v1alpha1, kind: SanctionedExperiment, metadata: {name: by-hand, ownerReferences: *suite},
      spec: *experiment}]
  - [may not approve, create, {apiVersion: firebreak.dev/v1alpha1, kind: SanctionedExperiment, metadata: {name: new, ownerReferences: *suite, annotations: {firebreak.dev/approved: "1"}},
      spec: *experiment}]
  - [ok, get secret password]
  - [ok, delete pod web]
  - [ServiceAccount admin, create, *stress]
  - [ok, create, {apiVersion: batch/v1, kind: Job, metadata: &new {name: new, labels: *run}, spec: *job}]
  - [ServiceAccount drill, create, &drill {apiVersion: batch/v1, kind: Job, metadata: *new,
      spec: {template: {spec: {serviceAccount: drill, restartPolicy: Never, containers: &main [{name: main, image: any}]}}}}]
  - [reaches its node, create, &on-node {apiVersion: batch/v1, kind: Job, metadata: *new,
      spec: {template: {spec: {hostPID: true, restartPolicy: Never, containers: *main}}}}]
  - [reaches its node, create, {apiVersion: batch/v1, kind: Job, metadata: *new,
      spec: {template: {spec: {restartPolicy: Never, containers: *main, volumes: [{name: root, hostPath: {path: /}}]}}}}]
  - [reaches its node, create, {apiVersion: batch/v1, kind: Job, metadata: *new,
      spec: {template: {spec: {restartPolicy: Never, containers: *main, initContainers: [{name: first, image: any, securityContext: {privileged: true}}]}}}}]
  - [reaches its node, create, {apiVersion: batch/v1, kind: Job, metadata: *new,
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: any, securityContext: {capabilities: {add: [SYS_ADMIN]}}}]}}}}]
  - [ok, create, {apiVersion: batch/v1, kind: Job, metadata: *new,
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: any, securityContext: {capabilities: {add: [CHOWN]}}}]}}}}]
  - [ServiceAccount admin, create, {apiVersion: litmuschaos.io/v1alpha1, kind: ChaosEngine, metadata: *new,
      spec: {chaosServiceAccount: admin, experiments: [{name: pod-delete}]}}]
  - [ServiceAccount admin, create, {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: &scratch {name: restore-ba9876543210},
      spec: {instances: 1, serviceAccountName: admin}}]
  - [ok, create, {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: *scratch, spec: {instances: 1}}]
  - [ServiceAccount admin, create, &xtradb {apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBCluster, metadata: *scratch, spec: {pxc: {serviceAccountName: admin}}}]
  - [ServiceAccount admin, create, *backup]
  - [create only, create, {apiVersion: batch/v1, kind: Job, metadata: {name: new}, spec: *job}]
  - [ok, delete job stress]
  - [delete only, delete job migrate]
  - [to label firebreak.dev/run, patch job migrate, {metadata: {labels: *run}}]
  - [ok, patch job restore-job, {metadata: {finalizers: []}}]
  - [to metadata.finalizers, patch job migrate, {metadata: {finalizers: []}}]
  - [ok, patch chaosengine drill, {metadata: {finalizers: null}}]
  - [ok, patch deployment web, {metadata: &mark {labels: {firebreak.dev/changed-by: uid, firebreak.dev/run: drill},
      annotations: {firebreak.dev/change: "{}", firebreak.dev/run-namespace: shop}}, spec: {replicas: 0}}]
  - [to spec.template, patch deployment web, {spec: {template: {spec: {serviceAccountName: admin}}}}]
  - [ok, patch pod web, {metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: "-1"}}}]
  - [to spec.containers, patch pod web, [{op: add, path: /spec/containers/0/image, value: other}]]
  - [ok, patch node worker, {metadata: *mark, spec: {unschedulable: true}}]
  - [to spec.taints, patch node worker, {spec: {taints: [{key: out, effect: NoExecute}]}}]
  - [ok, patch podnetworkchaos web, {spec: {tcs: [{type: netem, source: shop/b}]}}]
  - [only remove, patch podnetworkchaos web, {spec: {tcs: [{type: netem, source: shop/c}]}}]

  - [ok, patch postgrescluster hippo, {metadata: {annotations: {postgres-operator.crunchydata.com/pgbackrest-backup: drill}}}]
  - [to spec.shutdown, patch postgrescluster hippo, {spec: {shutdown: true}}]
  - [ok, patch postgrescluster restore-0123456789ab, {metadata: {annotations: {firebreak.dev/deletion-retries: "1"}}}]
  - [ok, delete cluster.postgresql.cnpg.io restore-0123456789ab]
  - [delete only, delete cluster.postgresql.cnpg.io pg]
  - [create only, create, {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: new, labels: *run}, spec: {instances: 1}}]
  - [ok, delete pvc scratch]
  - [delete only, delete pvc data]
  # Only as a dry run, which every `ok` row is.
  - [ok, create, &volume {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: new, labels: *run}, spec: *claim}]
  - [create only, create, *volume]
  - [ok, create, {apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBClusterRestore, metadata: {name: restore-0123456789ab}, spec: {pxcCluster: restore-0123456789ab}}]
  - [only into a scratch, create, {apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBClusterRestore, metadata: {name: restore-0123456789ab}, spec: {pxcCluster: orders}}]

# With the ServiceAccounts `drill` and `default` in the namespace's annotation firebreak.dev/run-accounts.
listed:
  - [ok, create, *drill]
  - [ok, create, *on-node]
  - [ok, create, {apiVersion: k8s.mariadb.com/v1alpha1, kind: PhysicalBackup, metadata: *new,
      spec: {mariaDbRef: {name: maria}, storage: *s3, serviceAccountName: drill}}]
  - [ServiceAccount admin, create, *stress]
  - [ServiceAccount admin, create, *xtradb]
