# expect: Allow
# source: 000.38
# Consumes 500 MB in one named member for a minute. The pod counts as down because it may be OOM-killed. Two of
# three remain.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata:
  name: pod-memory-hog
  namespace: percona
spec:
  terminationGracePeriodSeconds: 30
  appinfo:
    appns: percona
    applabel: 'app.kubernetes.io/component=pxc'
    appkind: 'statefulset'
  chaosServiceAccount: litmus-admin
  experiments:
    - name: pod-memory-hog
      spec:
        components:
          env:
            - name: TOTAL_CHAOS_DURATION
              value: '60'
            - name: MEMORY_CONSUMPTION
              value: '500'
            - name: NUMBER_OF_WORKERS
              value: '1'
            - name: TARGET_PODS
              value: 'cluster1-pxc-2'
