# Three MariaDB members in a Galera cluster. A member loses its data with its pod, and rejoins by a state transfer.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: galera
  namespace: shop
  annotations: {firebreak.dev/database: mariadb-galera}
spec:
  replicas: 3
  serviceName: galera-members
  selector: {matchLabels: {app: galera}}
  template:
    metadata: {labels: {app: galera}}
    spec:
      securityContext: {runAsUser: 65534, runAsGroup: 65534}
      containers:
        - name: mariadb
          image: mariadb:e2e
          command: [bash, /pods/galera-start]
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          resources: {requests: {cpu: 100m}}
          ports:
            - {name: mysql, containerPort: 3306}
            - {name: galera, containerPort: 4567}
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - mariadb -h127.0.0.1 -uapp -papp -e "SHOW STATUS LIKE 'wsrep_local_state_comment'" | grep -qw Synced
            periodSeconds: 2
            timeoutSeconds: 5
          volumeMounts:
            - {name: pods, mountPath: /pods}
            - {name: data, mountPath: /data}
            - {name: shared, mountPath: /shared}
      volumes:
        - {name: pods, configMap: {name: pods}}
        - {name: data, emptyDir: {}}
        - {name: shared, hostPath: {path: /shared}}
---
apiVersion: v1
kind: Service
metadata: {name: galera, namespace: shop}
spec:
  selector: {app: galera}
  ports: [{port: 3306}]
---
apiVersion: v1
kind: Service
metadata: {name: galera-members, namespace: shop}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: galera}
