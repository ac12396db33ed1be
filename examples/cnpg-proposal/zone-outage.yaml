# expect: Deny PrimaryAtRisk, BudgetExceeded
# source: 001.7
# Fails all of the database's pods in one zone for five minutes. The primary runs in
# that zone.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: zone-outage
  namespace: chaos-testing
spec:
  action: pod-failure
  mode: all
  selector:
    namespaces:
      - cnpg-test
    nodeSelectors:
      topology.kubernetes.io/zone: us-east-1c
  duration: 5m
