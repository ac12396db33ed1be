# These are the built-in policies, in Audit mode: a cluster records violations and denies nothing.
# `firebreak check` enforces them in any case. To enforce them in a cluster too:
#   1. Apply them, and later read what they would have denied: firebreak denials --audit --context
#   2. Change each `enforcement` to Deny.
# To make `check` allow more than the built-in ones do, set the limit here, and give that policy the
# annotation `firebreak.dev/relaxed-because` with your reason.
---
# No chaos may reach Kubernetes, firebreak, the chaos tools or shared infrastructure.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: baseline-system
  annotations: {argocd.argoproj.io/sync-wave: "-1"}
spec:
  edition: 2027
  enforcement: Audit
  protects:
    namespaces: [kube-system, kube-public, kube-node-lease, firebreak, chaos-mesh, litmus, rook-ceph, cert-manager]
  limits:
    protected: true
---
# Guards every workload and database, including future ones: against chaos, during maintenance, and from deletion.
# The edition supplies the limits. `firebreak check --show-policies` prints them, and one that you set here wins.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: baseline
  annotations: {argocd.argoproj.io/sync-wave: "-1"}
spec:
  edition: 2027
  enforcement: Audit
  protects: {}
