# expect: Allow
# source: 000.38
# Duplicates 10% of one named member's packets for a minute. The pod is degraded but keeps serving.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata:
  name: pod-network-duplication
  namespace: percona
spec:
  terminationGracePeriodSeconds: 30
  appinfo:
    appns: percona
    applabel: 'app.kubernetes.io/component=pxc'
    appkind: 'statefulset'
  chaosServiceAccount: litmus-admin
  experiments:
    - name: pod-network-duplication
      spec:
        components:
          env:
            - name: TOTAL_CHAOS_DURATION
              value: '60'
            - name: NETWORK_PACKET_DUPLICATION_PERCENTAGE
              value: '10'
            - name: TARGET_PODS
              value: 'cluster1-pxc-2'
