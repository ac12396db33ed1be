# The S3 server's key, as Barman, Percona and pgBackRest read it.
apiVersion: v1
kind: Secret
metadata: {name: s3}
stringData:
  AWS_ACCESS_KEY_ID: backups
  AWS_SECRET_ACCESS_KEY: backups-secret
  s3.conf: |
    [global]
    repo1-s3-key=backups
    repo1-s3-key-secret=backups-secret
