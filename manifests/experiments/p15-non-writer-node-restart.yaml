# The Job freezes the kubelet, and wakes it after 90 s. Every pod on the node is not Ready meanwhile. An abort cannot
# reach the node any sooner.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p15-non-writer-node-restart
  namespace: percona
  labels:
    firebreak.dev/library: P15
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Exempt ActionDenied, ProtectedTarget, MaxNamespacesExceeded
    firebreak.dev/components: StatefulSets, Resources, AntiAffinity
spec:
  hypothesis: While the kubelet of a non-writer member is stopped for 90 s, writes stop for at most 30 s, and the member returns with its node.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Replicas
  template:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        firebreak.dev/takes-down: Node
        firebreak.dev/repair: log in to the node $(FIREBREAK_NODE), and run `pkill -CONT kubelet`
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 180
      template:
        spec:
          restartPolicy: Never
          nodeName: $(FIREBREAK_NODE)
          hostPID: true
          automountServiceAccountToken: false
          containers:
            - name: drill
              image: docker.io/library/busybox:1.37
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -ec]
              args:
                - |
                  kubelet=$(pidof kubelet)
                  # Several nodes can share one machine.
                  for process in $kubelet; do
                    if tr '\0=' '\n\n' <"/proc/$process/cmdline" | grep -qx $(FIREBREAK_NODE); then kubelet=$process; fi
                  done
                  # The kubelet first reports that this pod has started.
                  sleep 5
                  trap 'kill -CONT "$kubelet"' EXIT
                  kill -STOP "$kubelet"
                  sleep 90
              securityContext: {appArmorProfile: {type: Unconfined}}
              resources:
                requests: {cpu: 10m}
                limits: {cpu: '1', memory: 256Mi}
  suspend: true
  approval: Required
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql:
          database: firebreak
          credentialsSecret: firebreak-probe
          mode: WriteThenRead
  objectives: {maxDowntime: 30s}
  recovery:
    deadline: 900s
