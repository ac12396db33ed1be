# The independent client of the database pg.
apiVersion: v1
kind: Pod
metadata: {name: pg-client, namespace: shop}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 0
  securityContext: {runAsUser: 65534}
  containers:
    - name: writer
      image: postgres:e2e
      command: [python3, /pods/writer.py, postgres, pg-rw]
      resources: {requests: {cpu: 100m}}
      volumeMounts: [{name: pods, mountPath: /pods}]
  volumes: [{name: pods, configMap: {name: pods}}]
