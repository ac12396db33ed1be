# expect: Deny DurationMissing
# source: 002.12, 002.13
# A NetworkPolicy has no duration. This one blocks the other direction: the API pods can reach
# nothing except DNS.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: chaos-partition-api-egress
  namespace: pake-api
  labels:
    chaos-experiment: network-partition-manual
    chaos-type: network-partition
spec:
  podSelector:
    matchLabels:
      app: pake-api
  policyTypes: [Egress]
  egress:
    - ports:
        - {port: 53, protocol: UDP}
