# expect: Deny MinHealthyBreached, MaxShareExceeded, BudgetExceeded
# source: 000.42, 000.46
# Targets the proxy that this cluster actually runs. Each round deletes one pod, but there are six rounds and
# only two pods, so clients can lose both proxies.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata:
  name: pod-delete-haproxy
  namespace: percona
spec:
  appinfo:
    appns: percona
    applabel: 'app.kubernetes.io/component=haproxy'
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
