# One role of MySQL, with the labels and the security settings of the Bitnami chart.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mysql-$role
  labels: &labels {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: $role}
spec:
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      enableServiceLinks: false
      securityContext: {fsGroup: 1001}
      containers:
        - name: mysql
          image: docker.io/bitnamilegacy/mysql:8.4.5
          securityContext:
            runAsUser: 1001
            runAsGroup: 1001
            runAsNonRoot: true
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}
          env:
            - {name: MYSQL_DATABASE, value: app}
            - {name: MYSQL_MASTER_HOST, value: "$source"}
            - {name: MYSQL_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-root-password}}}
          ports: [{name: mysql, containerPort: 3306}]
          resources: {limits: {memory: 1Gi}}
          readinessProbe: {exec: {command: [mysqladmin, -uroot, -S/tmp/mysql.sock, status]}, periodSeconds: 3, timeoutSeconds: 5}
          volumeMounts: [{name: data, mountPath: /bitnami/mysql}, {name: tmp, mountPath: /tmp}]
      volumes: [{name: tmp, emptyDir: {}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: sized, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: mysql-$role}
spec:
  selector: {app.kubernetes.io/instance: mysql, app.kubernetes.io/component: $role}
  ports: [{port: 3306}]
