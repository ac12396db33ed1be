# expect: Allow
# source: 002.17
# One API pod responds to every request with 503 for ten minutes. The other two keep serving.
apiVersion: chaos-mesh.org/v1alpha1
kind: HTTPChaos
metadata:
  name: http-503
  namespace: chaos-testing
spec:
  mode: one
  selector:
    namespaces:
      - pake-api
    labelSelectors:
      app: pake-api
  target: Response
  port: 8080
  path: "*"
  replace:
    code: 503
  duration: 10m
