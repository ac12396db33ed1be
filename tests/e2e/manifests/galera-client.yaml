# The independent client of the database galera.
apiVersion: v1
kind: Pod
metadata: {name: galera-client, namespace: shop}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 0
  securityContext: {runAsUser: 65534}
  containers:
    - name: writer
      image: mariadb:e2e
      command: [python3, /pods/writer.py, mariadb, galera]
      resources: {requests: {cpu: 100m}}
      volumeMounts: [{name: pods, mountPath: /pods}]
  volumes: [{name: pods, configMap: {name: pods}}]
