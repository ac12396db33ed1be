# expect: Deny QuorumLost, MinHealthyBreached, BudgetExceeded
# source: 000.31, 000.32, 000.33, 000.34, 000.54
# This appears to delete one pod, but it picks a member again every ten seconds for a minute, and does not wait
# for a member that is still terminating. Six rounds can delete all three. In addition, the label selects a
# component, not a cluster; the percentage and the state use the Litmus defaults (one pod, active); and the
# ChaosExperiment is in another namespace, where Litmus does not look for it.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata:
  name: pxc-pod-delete
  namespace: percona
spec:
  appinfo:
    appns: percona
    applabel: 'app.kubernetes.io/component=pxc'
    appkind: 'statefulset'
  chaosServiceAccount: litmus-admin
  experiments:
    - name: pod-delete
      spec:
        components:
          env:
            - name: TOTAL_CHAOS_DURATION
              value: '60'
            - name: CHAOS_INTERVAL
              value: '10'
            - name: FORCE
              value: 'false'
