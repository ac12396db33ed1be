# Agents that run on every node, with access to it.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: log-shipper
  namespace: ops
  labels: {app: log-shipper}
spec:
  selector:
    matchLabels: {app: log-shipper}
  template:
    metadata:
      labels: {app: log-shipper}
    spec:
      serviceAccountName: admin
      volumes:
      - name: h
        hostPath: {path: /var/log}
      containers:
      - name: main
        image: fluent/fluent-bit:3
        volumeMounts:
        - {name: h, mountPath: /host}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: node-exporter
  namespace: ops
  labels: {app: node-exporter}
spec:
  selector:
    matchLabels: {app: node-exporter}
  template:
    metadata:
      labels: {app: node-exporter}
    spec:
      serviceAccountName: admin
      volumes:
      - name: h
        hostPath: {path: /}
      hostPID: true
      hostNetwork: true
      containers:
      - name: main
        image: prom/node-exporter:v1
        volumeMounts:
        - {name: h, mountPath: /host}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: network-plugin
  namespace: ops
  labels: {app: network-plugin}
spec:
  selector:
    matchLabels: {app: network-plugin}
  template:
    metadata:
      labels: {app: network-plugin}
    spec:
      serviceAccountName: admin
      volumes:
      - name: h
        hostPath: {path: /run}
      hostNetwork: true
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          iptables -t nat -A POSTROUTING -s 10.1.0.0/16 -j MASQUERADE
          exec agent
        volumeMounts:
        - {name: h, mountPath: /host}
        securityContext: {privileged: true}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: storage-plugin
  namespace: ops
  labels: {app: storage-plugin}
spec:
  selector:
    matchLabels: {app: storage-plugin}
  template:
    metadata:
      labels: {app: storage-plugin}
    spec:
      serviceAccountName: admin
      volumes:
      - name: h
        hostPath: {path: /var/lib/kubelet}
      containers:
      - name: main
        image: example.com/csi:1
        volumeMounts:
        - {name: h, mountPath: /host}
        securityContext: {privileged: true}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: kernel-tuning
  namespace: ops
  labels: {app: kernel-tuning}
spec:
  selector:
    matchLabels: {app: kernel-tuning}
  template:
    metadata:
      labels: {app: kernel-tuning}
    spec:
      serviceAccountName: admin
      volumes:
      - name: h
        hostPath: {path: /sys}
      hostPID: true
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          nsenter -t 1 -m -- sysctl -w vm.max_map_count=262144
          sleep infinity
        volumeMounts:
        - {name: h, mountPath: /host}
        securityContext: {privileged: true}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: reboot-coordinator
  namespace: ops
  labels: {app: reboot-coordinator}
spec:
  selector:
    matchLabels: {app: reboot-coordinator}
  template:
    metadata:
      labels: {app: reboot-coordinator}
    spec:
      serviceAccountName: admin
      volumes:
      - name: h
        hostPath: {path: /var/run}
      hostPID: true
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          while sleep 3600; do
            [ -f /host/reboot-required ] && kubectl drain "$NODE_NAME" --ignore-daemonsets
          done
        volumeMounts:
        - {name: h, mountPath: /host}
        securityContext: {privileged: true}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: trim-disks, namespace: ops}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: admin
          volumes:
          - name: h
            hostPath: {path: /}
          hostPID: true
          containers:
          - name: main
            image: example.com/tools:1
            command:
            - sh
            - -c
            - |
              nsenter -t 1 -m -- fstrim -av
            volumeMounts:
            - {name: h, mountPath: /host}
            securityContext: {privileged: true}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: prune-images, namespace: ops}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: admin
          volumes:
          - name: h
            hostPath: {path: /run/containerd}
          containers:
          - name: main
            image: example.com/tools:1
            command:
            - sh
            - -c
            - |
              crictl rmi --prune
            volumeMounts:
            - {name: h, mountPath: /host}
            securityContext: {privileged: true}
---
apiVersion: batch/v1
kind: Job
metadata: {name: disk-benchmark, namespace: ci}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      volumes:
      - name: v
        persistentVolumeClaim: {claimName: scratch}
      containers:
      - name: main
        image: example.com/fio:1
        command: [fio, --name=t, --directory=/v, --size=1G]
        volumeMounts:
        - {name: v, mountPath: /v}
