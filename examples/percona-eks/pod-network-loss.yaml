# expect: Allow
# source: 000.38
# Drops 10% of one named member's packets for a minute. Even if the member left the cluster, two of three would
# still form a quorum.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata:
  name: pod-network-loss
  namespace: percona
spec:
  terminationGracePeriodSeconds: 30
  appinfo:
    appns: percona
    applabel: 'app.kubernetes.io/component=pxc'
    appkind: 'statefulset'
  chaosServiceAccount: litmus-admin
  experiments:
    - name: pod-network-loss
      spec:
        components:
          env:
            - name: TOTAL_CHAOS_DURATION
              value: '60'
            - name: NETWORK_PACKET_LOSS_PERCENTAGE
              value: '10'
            - name: TARGET_PODS
              value: 'cluster1-pxc-2'
