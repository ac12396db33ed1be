# Only the operator's restore controller runs. The init container of its Job finds no script, and fails.
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata: {name: source}
spec:
  crVersion: 1.19.0
  initContainer: {image: "busybox:e2e"}
  pxc:
    size: 3
    image: percona-xtradb-cluster:8.0.42
    imagePullPolicy: IfNotPresent
    volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 1Gi}}}}
  haproxy: {enabled: true, size: 2, image: "haproxy:2.8.15"}
  backup:
    image: busybox:e2e
    imagePullPolicy: IfNotPresent
    storages:
      main: {type: s3, s3: {bucket: backups, credentialsSecret: s3, endpointUrl: "http://s3.s3.svc.cluster.local:8333"}}
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata: {name: nightly}
spec: {pxcCluster: source, storageName: main}
