# expect: Deny PrimaryAtRisk, DurationMissing
# source: 002.16, 002.17
# A NetworkPolicy has no duration. The primary is fully isolated in the expectation that a replica is promoted,
# but this cluster has no automatic failover.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: chaos-dependency-postgresql
  namespace: database
  labels:
    chaos-experiment: dependency-failure-quarterly
    chaos-type: dependency-failure
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: pake-postgresql
      app.kubernetes.io/component: primary
  policyTypes: [Ingress, Egress]
