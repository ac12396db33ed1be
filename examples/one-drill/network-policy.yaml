# expect: Deny PrimaryAtRisk, DurationMissing
# source: 002.7
# Isolates the primary instead of killing it. The missing duration is a second reason for the denial.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: one-drill
  namespace: database
  labels: {chaos-experiment: one-drill}
spec:
  podSelector:
    matchLabels: {statefulset.kubernetes.io/pod-name: pake-postgresql-primary-0}
  policyTypes: [Ingress, Egress]
