# expect: Allow
# source: 000.38
# Kills the database container of one named member every ten seconds for a minute. It is always the same member,
# so two of three remain.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata:
  name: container-kill
  namespace: percona
spec:
  terminationGracePeriodSeconds: 30
  appinfo:
    appns: percona
    applabel: 'app.kubernetes.io/component=pxc'
    appkind: 'statefulset'
  chaosServiceAccount: litmus-admin
  experiments:
    - name: container-kill
      spec:
        components:
          env:
            - name: TOTAL_CHAOS_DURATION
              value: '60'
            - name: CHAOS_INTERVAL
              value: '10'
            - name: TARGET_CONTAINER
              value: 'pxc'
            - name: TARGET_PODS
              value: 'cluster1-pxc-2'
