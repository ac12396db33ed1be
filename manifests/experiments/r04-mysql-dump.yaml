# Loads the newest dump of one schema from S3 into the image of the Bitnami chart. Set the bucket and the schema. The Secret
# mysql-restore-s3 needs AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_DEFAULT_REGION, for a key that can only read.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: r04-mysql-dump
  namespace: default
  labels:
    firebreak.dev/library: R04
    firebreak.dev/engine: MySQL
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Backups
    firebreak.dev/note: replace orders.created_at in the queries with a table that is written often, and set the bucket, the schema and the Secrets; `firebreak init drill` takes these from a CronJob
spec:
  hypothesis: The nightly dump is complete and loads within thirty minutes, and the data is at most 25 hours behind.
  database: {kind: StatefulSet, name: mysql}
  native:
    restore:
      rto: 30m
      rpo: 25h
      dataTimeQuery: SELECT max(created_at) FROM orders
      sql: {engine: MySQL, database: app, credentialsSecret: mysql, username: root, passwordKey: mysql-root-password, tls: Encrypt}
      assertions:
        - {name: has-orders, query: SELECT count(*) FROM orders, min: 1}
      job:
        template:
          spec:
            initContainers:
              - name: download
                terminationMessagePolicy: FallbackToLogsOnError
                image: docker.io/amazon/aws-cli:2.27.0
                command:
                  - bash
                  - -ec
                  - |
                    key=$(aws s3api list-objects-v2 --bucket "$BUCKET" --prefix backups/ --output json \
                      --query 'max_by(Contents, &LastModified).Key' | tr -d '"')
                    aws s3 cp --no-progress "s3://$BUCKET/$key" /dump/dump.sql
                    # A dump that was cut off between two statements would load without an error.
                    tail -n 1 /dump/dump.sql | grep -q '^-- Dump completed' || { echo "$key is incomplete"; exit 1; }
                env: [{name: BUCKET, value: mysql-backups}]
                envFrom: [{secretRef: {name: mysql-restore-s3}}]
                volumeMounts: [{name: dump, mountPath: /dump}]
            containers:
              - name: server
                image: docker.io/bitnamilegacy/mysql:8.4.5
                env:
                  - {name: MYSQL_DATABASE, value: app}
                  - {name: MYSQL_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-root-password}}}
                readinessProbe: {tcpSocket: {port: 3306}}
                volumeMounts: [{name: data, mountPath: /bitnami/mysql}]
              - name: restore
                image: docker.io/bitnamilegacy/mysql:8.4.5
                command:
                  - bash
                  - -ec
                  - |
                    # While the image initializes, a temporary server listens on 127.0.0.1. Only the final one has the pod's address.
                    until mysqladmin -h "$POD_IP" -u root ping; do sleep 2; done
                    mysql -h "$POD_IP" -u root app </dump/dump.sql
                env:
                  - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                  - {name: MYSQL_PWD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-root-password}}}
                volumeMounts: [{name: dump, mountPath: /dump}]
            volumes:
              - {name: data, emptyDir: {}}
              - {name: dump, emptyDir: {}}
  suspend: true
  recovery:
    deadline: 300s
