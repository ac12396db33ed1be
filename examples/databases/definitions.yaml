# Stub CRDs for the operators. They define only the backup fields and preserve all others as unknown fields. The
# real CRDs are more complete; pass those from your cluster instead.
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: perconaxtradbclusters.pxc.percona.com
spec:
  group: pxc.percona.com
  names:
    kind: PerconaXtraDBCluster
    plural: perconaxtradbclusters
    singular: perconaxtradbcluster
  scope: Namespaced
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
              backup:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  image:
                    type: string
                  allowParallel:
                    type: boolean
                  storages:
                    type: object
                    additionalProperties:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      properties:
                        type:
                          type: string
                        verifyTLS:
                          type: boolean
                        s3:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          properties:
                            bucket:
                              type: string
                            region:
                              type: string
                            endpointUrl:
                              type: string
                            credentialsSecret:
                              type: string
                  schedule:
                    type: array
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      required:
                      - name
                      - schedule
                      - storageName
                      properties:
                        name:
                          type: string
                        schedule:
                          type: string
                        storageName:
                          type: string
                        keep:
                          type: integer
                        retention:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - type
                          - deleteFromStorage
                          properties:
                            type:
                              type: string
                              enum:
                              - count
                            count:
                              type: integer
                            deleteFromStorage:
                              type: boolean
                  pitr:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      enabled:
                        type: boolean
                      storageName:
                        type: string
                      timeBetweenUploads:
                        type: number
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: perconaservermysqls.ps.percona.com
spec:
  group: ps.percona.com
  names:
    kind: PerconaServerMySQL
    plural: perconaservermysqls
    singular: perconaservermysql
  scope: Namespaced
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
              backup:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  enabled:
                    type: boolean
                  image:
                    type: string
                  storages:
                    type: object
                    additionalProperties:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      required:
                      - type
                      properties:
                        type:
                          type: string
                        s3:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - bucket
                          properties:
                            bucket:
                              type: string
                            prefix:
                              type: string
                            region:
                              type: string
                            endpointUrl:
                              type: string
                            credentialsSecret:
                              type: string
                  schedule:
                    type: array
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      required:
                      - name
                      - schedule
                      - storageName
                      properties:
                        name:
                          type: string
                        schedule:
                          type: string
                        storageName:
                          type: string
                        keep:
                          type: integer
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: perconaservermongodbs.psmdb.percona.com
spec:
  group: psmdb.percona.com
  names:
    kind: PerconaServerMongoDB
    plural: perconaservermongodbs
    singular: perconaservermongodb
  scope: Namespaced
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
              backup:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                required:
                - enabled
                - image
                properties:
                  enabled:
                    type: boolean
                  image:
                    type: string
                  storages:
                    type: object
                    additionalProperties:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      required:
                      - type
                      properties:
                        type:
                          type: string
                        s3:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - bucket
                          properties:
                            bucket:
                              type: string
                            prefix:
                              type: string
                            region:
                              type: string
                            endpointUrl:
                              type: string
                            credentialsSecret:
                              type: string
                  tasks:
                    type: array
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      required:
                      - name
                      - enabled
                      properties:
                        name:
                          type: string
                        enabled:
                          type: boolean
                        schedule:
                          type: string
                        storageName:
                          type: string
                        keep:
                          type: integer
                        retention:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - type
                          - deleteFromStorage
                          properties:
                            type:
                              type: string
                              enum:
                              - count
                            count:
                              type: integer
                            deleteFromStorage:
                              type: boolean
                  pitr:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      enabled:
                        type: boolean
                      oplogSpanMin:
                        type: number
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusters.postgresql.cnpg.io
spec:
  group: postgresql.cnpg.io
  names:
    kind: Cluster
    plural: clusters
    singular: cluster
  scope: Namespaced
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
              plugins:
                type: array
                items:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  required:
                  - name
                  properties:
                    name:
                      type: string
                    isWALArchiver:
                      type: boolean
                    parameters:
                      type: object
                      additionalProperties:
                        type: string
              backup:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  retentionPolicy:
                    type: string
                  barmanObjectStore:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    required:
                    - destinationPath
                    properties:
                      destinationPath:
                        type: string
                      endpointURL:
                        type: string
                      s3Credentials:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          accessKeyId:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - name
                            - key
                            properties:
                              name:
                                type: string
                              key:
                                type: string
                          secretAccessKey:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - name
                            - key
                            properties:
                              name:
                                type: string
                              key:
                                type: string
                      wal:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          compression:
                            type: string
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: perconapgclusters.pgv2.percona.com
spec:
  group: pgv2.percona.com
  names:
    kind: PerconaPGCluster
    plural: perconapgclusters
    singular: perconapgcluster
  scope: Namespaced
  versions:
  - name: v2
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
              backups:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  pgbackrest:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      image:
                        type: string
                      global:
                        type: object
                        additionalProperties:
                          type: string
                      configuration:
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          properties:
                            secret:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                name:
                                  type: string
                      repos:
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - name
                          properties:
                            name:
                              type: string
                            s3:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - bucket
                              - endpoint
                              - region
                              properties:
                                bucket:
                                  type: string
                                endpoint:
                                  type: string
                                region:
                                  type: string
                            schedules:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                full:
                                  type: string
                                incremental:
                                  type: string
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: postgresclusters.postgres-operator.crunchydata.com
spec:
  group: postgres-operator.crunchydata.com
  names:
    kind: PostgresCluster
    plural: postgresclusters
    singular: postgrescluster
  scope: Namespaced
  versions:
  - name: v1beta1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
              backups:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  pgbackrest:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      image:
                        type: string
                      global:
                        type: object
                        additionalProperties:
                          type: string
                      configuration:
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          properties:
                            secret:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                name:
                                  type: string
                      repos:
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - name
                          properties:
                            name:
                              type: string
                            s3:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - bucket
                              - endpoint
                              - region
                              properties:
                                bucket:
                                  type: string
                                endpoint:
                                  type: string
                                region:
                                  type: string
                            schedules:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                full:
                                  type: string
                                incremental:
                                  type: string
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: postgresqls.acid.zalan.do
spec:
  group: acid.zalan.do
  names:
    kind: postgresql
    plural: postgresqls
    singular: postgresql
  scope: Namespaced
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
              enableLogicalBackup:
                type: boolean
              logicalBackupSchedule:
                type: string
              logicalBackupRetention:
                type: string
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: innodbclusters.mysql.oracle.com
spec:
  group: mysql.oracle.com
  names:
    kind: InnoDBCluster
    plural: innodbclusters
    singular: innodbcluster
  scope: Namespaced
  versions:
  - name: v2
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
              backupProfiles:
                type: array
                items:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  required:
                  - name
                  properties:
                    name:
                      type: string
                    dumpInstance:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      properties:
                        storage:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          properties:
                            s3:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - bucketName
                              - config
                              properties:
                                bucketName:
                                  type: string
                                config:
                                  type: string
                                prefix:
                                  type: string
                                endpoint:
                                  type: string
              backupSchedules:
                type: array
                items:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  required:
                  - name
                  - schedule
                  properties:
                    name:
                      type: string
                    schedule:
                      type: string
                    backupProfileName:
                      type: string
                    enabled:
                      type: boolean
                    deleteBackupData:
                      type: boolean
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: mariadbs.k8s.mariadb.com
spec:
  group: k8s.mariadb.com
  names:
    kind: MariaDB
    plural: mariadbs
    singular: mariadb
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
              image:
                type: string
              pointInTimeRecoveryRef:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  name:
                    type: string
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
