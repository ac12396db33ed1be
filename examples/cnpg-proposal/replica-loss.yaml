# expect: Allow
# source: 001.5
# 50% packet loss on one replica.
# Even if that replica were lost entirely, the other would be enough.
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata:
  name: replica-loss
  namespace: chaos-testing
spec:
  action: loss
  mode: one
  selector:
    namespaces:
      - cnpg-test
    labelSelectors:
      cnpg.io/cluster: test-cluster
      cnpg.io/instanceRole: replica
  loss:
    loss: "50"
    correlation: "0"
  duration: 60s
