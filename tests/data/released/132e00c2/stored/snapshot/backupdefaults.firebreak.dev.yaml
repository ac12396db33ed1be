# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: firebreak.dev/v1alpha1
kind: BackupDefaults
metadata:
  annotations:
    firebreak.dev/verify-storage: "true"
  creationTimestamp: "2027-01-04T21:46:49Z"
  generation: 1
  name: search
  resourceVersion: "1627"
  uid: abfda493-81fb-4fbc-9530-273ec7f09b80
spec:
  allowRestart: false
  appliesTo:
    databases:
    - Cluster.postgresql.cnpg.io
    namespaces:
      matchLabels:
        team: search
  jitterMinutes: 0
  missingSecret: Skip
  onUpdate: Never
  pointInTime:
    enabled: true
  schedules:
  - keep: 7
    name: daily
    schedule: 0 2 * * *
  storage:
    name: store
    s3:
      bucket: backups
      credentialsSecret: backup-credentials
      endpointUrl: http://127.0.0.1:41293
      prefix: "{namespace}/{name}"
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:46:50Z"
    message: ""
    observedGeneration: 1
    reason: Compiled
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:46:55Z"
    message: >-
      nothing is missing for the kinds and namespaces that spec.appliesTo names, or
      for a database that waits
    observedGeneration: 1
    reason: Met
    status: "True"
    type: PrerequisitesMet
  - lastTransitionTime: "2027-01-04T21:46:54Z"
    message: wrote and deleted a test object with Secret search/backup-credentials
    observedGeneration: 1
    reason: WrittenAndDeleted
    status: "True"
    type: StorageReachable
  injected: 1
  observedGeneration: 1
---
apiVersion: firebreak.dev/v1alpha1
kind: BackupDefaults
metadata:
  creationTimestamp: "2027-01-04T21:41:51Z"
  generation: 1
  name: staging
  resourceVersion: "1269"
  uid: 1773ed4a-c291-4172-b658-4823dd1b2df5
spec:
  allowRestart: false
  appliesTo:
    databases:
    - Cluster.postgresql.cnpg.io
    namespaces:
      matchLabels:
        team: staging
  jitterMinutes: 20
  missingSecret: Skip
  onUpdate: Never
  pointInTime:
    enabled: true
    interval: 60s
  recoveryWindow: 7d
  schedules:
  - keep: 7
    name: daily
    schedule: 0 2 * * *
  storage:
    epoch: second
    name: store
    s3:
      bucket: backups
      caKey: ca.crt
      credentialsSecret: backup-credentials
      endpointUrl: https://s3.example.com
      prefix: "{namespace}/{name}"
      region: eu-west-1
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:41:51Z"
    message: ""
    observedGeneration: 1
    reason: Compiled
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:41:51Z"
    message: "to test the storage, run: kubectl annotate backupdefaults staging firebreak.dev/verify-storage=true --overwrite --field-manager firebreak"
    observedGeneration: 1
    reason: Missing
    status: "False"
    type: PrerequisitesMet
  injected: 0
  observedGeneration: 1
  unprotected:
  - kind: Cluster
    name: drafts
    namespace: staging
    reason: >-
      neither spec.plugins nor spec.backup configures backup storage; the storage of
      BackupDefaults staging has not been verified to be reachable, and logs that
      cannot be archived fill the disk; no backups are added until the BackupDefaults are
      applied, and `firebreak doctor` finds their storage reachable
