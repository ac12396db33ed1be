# expect: Deny QuorumLost, MinHealthyBreached, BudgetExceeded
# source: 000.38, 000.42
# The correct fault name. It creates a NetworkPolicy for every pod with the label, regardless of TARGET_PODS or
# a percentage, so all three members are isolated from each other and from their clients.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata:
  name: pod-network-partition
  namespace: percona
spec:
  appinfo:
    appns: percona
    applabel: 'app.kubernetes.io/component=pxc'
    appkind: 'statefulset'
  chaosServiceAccount: litmus-admin
  experiments:
    - name: pod-network-partition
      spec:
        components:
          env:
            - name: TOTAL_CHAOS_DURATION
              value: '60'
            - name: TARGET_PODS
              value: 'cluster1-pxc-2'
            - name: PODS_AFFECTED_PERC
              value: '34'
