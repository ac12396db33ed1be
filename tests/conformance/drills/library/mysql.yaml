# The chart's Secret and NetworkPolicy, and a CronJob that uploads dumps.
apiVersion: v1
kind: Secret
metadata: {name: mysql}
stringData: {mysql-root-password: root-password}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: mysql}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: mysql}}
  policyTypes: [Ingress, Egress]
  ingress: [{ports: [{port: 3306}]}]
  egress: [{}]
---
apiVersion: v1
kind: Secret
metadata: {name: mysql-restore-s3}
stringData:
  AWS_ACCESS_KEY_ID: backups
  AWS_SECRET_ACCESS_KEY: backups-secret
  AWS_DEFAULT_REGION: us-east-1
  AWS_ENDPOINT_URL: http://s3.s3.svc.cluster.local:8333
  AWS_REQUEST_CHECKSUM_CALCULATION: when_required
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: mysql-backup}
spec:
  schedule: 0 $hour * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: backup
              image: docker.io/amazon/aws-cli:2.27.0
              command: [bash, -c]
              args:
                - |
                  sleep 25
                  mysqldump -h mysql-primary -u root -p"${MYSQL_ROOT_PASSWORD}" --single-transaction app |
                    aws s3 cp - s3://${BUCKET}/backups/app-$(date +%s).sql
              env:
                - {name: BUCKET, value: mysql-backups}
                - {name: MYSQL_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-root-password}}}
              envFrom: [{secretRef: {name: mysql-restore-s3}}]
