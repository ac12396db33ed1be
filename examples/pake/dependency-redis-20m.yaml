# expect: Deny MinHealthyBreached, MaxShareExceeded
# source: 002.4, 002.16
# The only Redis pod fails for twenty minutes. The duration is allowed, but taking down the only pod is not.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: dependency-redis-20m
  namespace: chaos-testing
spec:
  action: pod-failure
  mode: all
  selector:
    namespaces:
      - pake-ai
    labelSelectors:
      app: redis
  duration: 20m
