# The CSI hostpath driver's classes, and a PostgreSQL on one of its volumes.
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: hostpath.csi.k8s.io}
spec: {attachRequired: false, fsGroupPolicy: File, podInfoOnMount: true}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: csi}
provisioner: hostpath.csi.k8s.io
---
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotClass
metadata: {name: csi, labels: {velero.io/csi-volumesnapshot-class: "true"}}
driver: hostpath.csi.k8s.io
deletionPolicy: Delete
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: source}
spec:
  selector: {matchLabels: {app: source}}
  template:
    metadata: {labels: {app: source}}
    spec:
      terminationGracePeriodSeconds: 5
      securityContext: {runAsUser: 26, fsGroup: 26}
      containers:
        - name: postgres
          image: postgresql:15
          env: [{name: PGDATA, value: /data/pgdata}, {name: PGHOST, value: /tmp}]
          command: [sh, -c, 'test -d "$PGDATA" || initdb; chmod 700 "$PGDATA"; exec postgres -k /tmp']
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: csi, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
