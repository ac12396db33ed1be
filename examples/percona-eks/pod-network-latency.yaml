# expect: Allow
# source: 000.38
# The correct fault name. Adds 100 ms to one named member for five minutes. The pod is degraded but keeps serving.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata:
  name: pod-network-latency
  namespace: percona
spec:
  terminationGracePeriodSeconds: 30
  appinfo:
    appns: percona
    applabel: 'app.kubernetes.io/component=pxc'
    appkind: 'statefulset'
  chaosServiceAccount: litmus-admin
  experiments:
    - name: pod-network-latency
      spec:
        components:
          env:
            - name: TOTAL_CHAOS_DURATION
              value: '300'
            - name: NETWORK_LATENCY
              value: '100'
            - name: TARGET_PODS
              value: 'cluster1-pxc-2'
