# MariaDB's Galera behind HAProxy, with the names and labels that Percona's operator gives to XtraDB.
# No operator runs, so the two resources say what one would report.
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata: {name: sales}
spec: {crVersion: 1.19.0, pxc: {size: 3}, haproxy: {enabled: true, size: 2}}
status: {observedGeneration: 1, state: ready, pxc: {size: 3, ready: 3, status: ready}}
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata: {name: sales}
spec: {pxcCluster: sales}
status: {state: Succeeded, destination: "s3://backups/sales", completed: "$completed"}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: sales-pxc}
spec:
  replicas: 3
  serviceName: sales-pxc
  selector:
    matchLabels: &labels {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: sales, app.kubernetes.io/component: pxc}
  template:
    metadata: {labels: *labels}
    spec:
      securityContext: {runAsUser: 1001, runAsGroup: 1001}
      nodeSelector: {worker: "true"}
      tolerations: [{key: worker, operator: Exists}]
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: *labels}}]
      containers:
        - name: pxc
          image: mariadb:e2e
          command: [bash, -ec]
          args:
            - |
              set -- --defaults-file=/pods/galera.cnf
              if mkdir /data/mariadb && [ "$HOSTNAME" = sales-pxc-0 ]; then
                mariadb-install-db "$@" --skip-test-db --auth-root-authentication-method=normal
                set -- "$@" --wsrep-new-cluster --init-file=/pods/galera.sql
              fi
              exec mariadbd "$@" --wsrep-node-address="$POD_IP" --ssl-cert=/tls/tls.crt --ssl-key=/tls/tls.key \
                --wsrep-cluster-address=gcomm://sales-pxc-0.sales-pxc,sales-pxc-1.sales-pxc,sales-pxc-2.sales-pxc
          env: [{name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
          ports: [{name: mysql, containerPort: 3306}]
          resources: {limits: {memory: 1Gi}}
          readinessProbe:
            exec:
              command: [sh, -c, "mariadb -h127.0.0.1 -uapp -papp -e \"SHOW STATUS LIKE 'wsrep_local_state_comment'\" | grep -qw Synced"]
            periodSeconds: 3
            timeoutSeconds: 5
          volumeMounts: [{name: pods, mountPath: /pods}, {name: datadir, mountPath: /data}, {name: tls, mountPath: /tls}]
      volumes: [{name: pods, configMap: {name: pods}}, {name: tls, secret: {secretName: sales-ssl-internal}}]
  volumeClaimTemplates:
    - metadata: {name: datadir}
      spec: {storageClassName: sized, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: sales-pxc}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/component: pxc}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: haproxy}
data:
  # Each member has a Service of its own, which refuses connections unless it is Synced.
  haproxy.cfg: |
    global
      maxconn 200
    listen writer
      bind :3306
      timeout connect 1s
      timeout client 1h
      timeout server 1h
      default-server check inter 1s fall 2 on-marked-down shutdown-sessions
      server first member-0:3306
      server third member-2:3306 backup
      server second member-1:3306 backup
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: sales-haproxy}
spec:
  replicas: 2
  selector:
    matchLabels: &labels {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: sales, app.kubernetes.io/component: haproxy}
  template:
    metadata: {labels: *labels}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: haproxy
          image: haproxy:e2e
          command: [haproxy, -f, /config/haproxy.cfg]
          readinessProbe: {tcpSocket: {port: 3306}, periodSeconds: 2}
          volumeMounts: [{name: config, mountPath: /config}]
      volumes: [{name: config, configMap: {name: haproxy}}]
---
apiVersion: v1
kind: Service
metadata: {name: sales-haproxy}
spec:
  selector: {app.kubernetes.io/component: haproxy}
  ports: [{port: 3306}]
