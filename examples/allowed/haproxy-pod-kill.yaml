# expect: Allow
# source: 000.46
# Kills one of two proxies. The other keeps serving clients, and the PDB allows one disruption.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: haproxy-pod-kill
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: one
  selector:
    namespaces:
      - percona
    labelSelectors:
      app.kubernetes.io/instance: cluster1
      app.kubernetes.io/component: haproxy
  gracePeriod: 30
