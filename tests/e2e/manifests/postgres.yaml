# Three PostgreSQL members under Patroni, with asynchronous replication. A member loses its data with its pod, as it
# would with its node, and then clones the primary.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pg
  namespace: shop
  annotations: {firebreak.dev/database: postgresql}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: pg}}
  template:
    metadata: {labels: {app: pg, cluster-name: pg}}
    spec:
      serviceAccountName: patroni
      securityContext: {runAsUser: 65534, runAsGroup: 65534}
      containers:
        - name: postgres
          image: postgres:e2e
          command: [patroni, /pods/patroni.yaml]
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: PATRONI_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: PATRONI_POSTGRESQL_CONNECT_ADDRESS, value: "$(POD_IP):5432"}
            - {name: PATRONI_RESTAPI_CONNECT_ADDRESS, value: "$(POD_IP):8008"}
            - {name: PGBACKREST_CONFIG, value: /pods/pgbackrest.conf}
            - {name: PGBACKREST_STANZA, value: pg}
          resources: {requests: {cpu: 100m}}
          ports:
            - {name: postgres, containerPort: 5432}
            - {name: patroni, containerPort: 8008}
          readinessProbe:
            httpGet: {path: /readiness, port: patroni}
            periodSeconds: 1
            timeoutSeconds: 5
          volumeMounts:
            - {name: pods, mountPath: /pods}
            - {name: data, mountPath: /data}
            - {name: shared, mountPath: /shared}
      volumes:
        - {name: pods, configMap: {name: pods}}
        - {name: data, emptyDir: {}}
        # Holds the pgBackRest repository and the server logs, which outlive the pods.
        - {name: shared, hostPath: {path: /shared}}
---
apiVersion: v1
kind: Service
metadata: {name: pg-rw, namespace: shop}
spec:
  selector: {app: pg, role: master}
  ports: [{port: 5432}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: patroni, namespace: shop}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: patroni, namespace: shop}
rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [create, delete, get, list, patch, update, watch]}
  - {apiGroups: [""], resources: [pods], verbs: [get, list, patch, update, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: patroni, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: patroni}
subjects: [{kind: ServiceAccount, name: patroni, namespace: shop}]
