# expect: Deny DurationExceeded, PrimaryAtRisk, MinHealthyBreached, MaxShareExceeded, BudgetExceeded
# source: 002.5
# Simulates a 30-minute region outage in one cluster. Every pod of the system is fully isolated, for three times
# the maximum duration of a partition.
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata:
  name: region-30m
  namespace: chaos-testing
spec:
  action: partition
  mode: all
  selector:
    namespaces:
      - pake-api
      - pake-ai
      - database
  direction: both
  duration: 30m
