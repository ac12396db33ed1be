# expect: Deny PrimaryAtRisk, BudgetExceeded
# source: 001.37, 001.38, 001.39
# Explicitly kills the primary. It would run once, immediately: Chaos Mesh removed `scheduler` long ago (use a
# Schedule to repeat), and a kill has no duration.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: cnpg-primary-failure
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: one
  selector:
    namespaces:
      - cnpg-test
    labelSelectors:
      cnpg.io/cluster: test-cluster
      cnpg.io/instanceRole: primary
  duration: "60s"
  scheduler:
    cron: "@every 2h"
