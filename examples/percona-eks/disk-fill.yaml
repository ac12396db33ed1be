# expect: Allow
# source: 000.38
# Fills the ephemeral storage (not the volume) of one named member to 80%. The member counts as down. Two of
# three remain.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata:
  name: disk-fill
  namespace: percona
spec:
  terminationGracePeriodSeconds: 30
  appinfo:
    appns: percona
    applabel: 'app.kubernetes.io/component=pxc'
    appkind: 'statefulset'
  chaosServiceAccount: litmus-admin
  experiments:
    - name: disk-fill
      spec:
        components:
          env:
            - name: TOTAL_CHAOS_DURATION
              value: '60'
            - name: FILL_PERCENTAGE
              value: '80'
            - name: TARGET_PODS
              value: 'cluster1-pxc-2'
