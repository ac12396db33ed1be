# expect: Deny PrimaryAtRisk, DurationMissing
# source: 002.12, 002.13, 002.40, 002.41
# A NetworkPolicy has no duration. This one blocks the API's traffic to the primary, on the database side. It is
# meant to last three to five minutes, but the manifest does not specify that.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: chaos-partition-api-database
  namespace: database
  labels:
    chaos-experiment: network-partition-manual
    chaos-type: network-partition
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: pake-postgresql
      app.kubernetes.io/component: primary
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchExpressions:
              - {key: kubernetes.io/metadata.name, operator: NotIn, values: [pake-api]}
