# expect: Allow
# source: 000.31
# A safe version of pxc-pod-delete.yaml. It names one member, and its interval equals its duration, so Litmus
# runs a single round. Two of three members remain.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata:
  name: pxc-pod-delete-pinned
  namespace: percona
spec:
  terminationGracePeriodSeconds: 30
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
              value: '60'
            - name: FORCE
              value: 'false'
            - name: TARGET_PODS
              value: 'cluster1-pxc-2'
