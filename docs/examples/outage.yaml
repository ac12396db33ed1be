# A made-up database whose volume is full.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: orders-db, namespace: orders}
spec: {instances: 1, storage: {size: 10Gi}}
status: {phase: Not enough disk space, currentPrimary: orders-db-1, targetPrimary: orders-db-1}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-db-1
  namespace: orders
  labels: {cnpg.io/cluster: orders-db, cnpg.io/podRole: instance, cnpg.io/instanceRole: primary}
spec:
  nodeName: worker-1
  containers: [{name: postgres, image: 'ghcr.io/cloudnative-pg/postgresql:17.6'}]
  volumes: [{name: pgdata, persistentVolumeClaim: {claimName: orders-db-1}}]
status:
  phase: Running
  conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-11-21T09:48:00Z'}]
  containerStatuses:
    - name: postgres
      restartCount: 6
      state: {waiting: {reason: CrashLoopBackOff}}
      lastState: {terminated: {exitCode: 4, reason: Error, finishedAt: '2026-11-21T09:58:00Z'}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: orders-db-1
  namespace: orders
  labels: {cnpg.io/cluster: orders-db, cnpg.io/instanceName: orders-db-1, cnpg.io/pvcRole: PG_DATA}
spec: {resources: {requests: {storage: 10Gi}}}
status: {phase: Bound, capacity: {storage: 10Gi}}
