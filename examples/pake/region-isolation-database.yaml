# expect: Deny PrimaryAtRisk, DurationMissing, MinHealthyBreached, BudgetExceeded
# source: 002.5, 002.19, 002.41
# A NetworkPolicy has no duration. An empty selector matches the entire namespace, so the primary and both
# replicas are isolated.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: chaos-region-isolation
  namespace: database
  labels:
    chaos-experiment: region-failover-annual
    chaos-type: region-failover
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
