# expect: Allow
# source: 000.38
# One named member cannot resolve names for a minute. Galera keeps its existing connections, and the other two
# members are unaffected.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata:
  name: pod-dns-error
  namespace: percona
spec:
  terminationGracePeriodSeconds: 30
  appinfo:
    appns: percona
    applabel: 'app.kubernetes.io/component=pxc'
    appkind: 'statefulset'
  chaosServiceAccount: litmus-admin
  experiments:
    - name: pod-dns-error
      spec:
        components:
          env:
            - name: TOTAL_CHAOS_DURATION
              value: '60'
            - name: TARGET_PODS
              value: 'cluster1-pxc-2'
