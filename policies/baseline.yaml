# The built-in policies. Documented and tested in baseline.md.
---
# No chaos may reach Kubernetes, firebreak, the chaos tools or shared infrastructure.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: baseline-system
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  edition: 2027
  enforcement: Deny
  protects:
    namespaces: [kube-system, kube-public, kube-node-lease, firebreak, chaos-mesh, litmus, rook-ceph, cert-manager]
  limits:
    protected: true
---
# Guards every workload and database, including future ones: against chaos, during maintenance, and from harmful updates and deletions.
# The edition supplies the limits. `firebreak check --show-policies` prints them, and one that you set here wins.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: baseline
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  edition: 2027
  enforcement: Deny
  protects: {}
