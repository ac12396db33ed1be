# An S3 server. Anonymous users have full access, so that a scenario can list and damage the backups.
apiVersion: v1
kind: ConfigMap
metadata: {name: s3}
data:
  s3.json: |
    {"identities": [
      {"name": "anonymous", "actions": ["Admin", "Read", "Write", "List"]},
      {"name": "backups", "actions": ["Admin"], "credentials": [{"accessKey": "backups", "secretKey": "backups-secret"}]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: s3, labels: {app: s3}}
spec:
  # The server would take S3_PORT for a setting.
  enableServiceLinks: false
  containers:
    - name: s3
      image: seaweedfs:conformance
      command: [weed, server, -dir=/data, -ip=127.0.0.1, -master.volumeSizeLimitMB=512, -volume.max=32, -s3, -s3.ip.bind=0.0.0.0,
        -s3.config=/config/s3.json, -s3.port.https=8443, -s3.cert.file=/tls/tls.crt, -s3.key.file=/tls/tls.key]
      readinessProbe: {httpGet: {path: /, port: 8333}, periodSeconds: 2}
      volumeMounts: [{name: data, mountPath: /data}, {name: config, mountPath: /config}, {name: tls, mountPath: /tls}]
  volumes:
    # A backup in an emptyDir does not count.
    - {name: data, hostPath: {path: /shared/s3, type: DirectoryOrCreate}}
    - {name: config, configMap: {name: s3}}
    - {name: tls, secret: {secretName: s3}}
---
apiVersion: v1
kind: Service
metadata: {name: s3}
spec:
  selector: {app: s3}
  ports: [{name: http, port: 8333}, {name: https, port: 8443}]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
