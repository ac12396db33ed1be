# Of each pair, the first is allowed and the second denied.
{"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "administrator", "operation": "DELETE", "name": "shop",
  "kind": {"group": "", "version": "v1", "kind": "Namespace"}, "userInfo": {"username": "administrator"},
  "oldObject": {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}}}
---
{"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "database-owner", "operation": "DELETE", "name": "shop",
  "kind": {"group": "", "version": "v1", "kind": "Namespace"}, "userInfo": {"username": "database-owner"},
  "oldObject": {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}}}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: replica-loss, namespace: chaos}
spec:
  hypothesis: The database keeps serving.
  database: {kind: Cluster, namespace: shop, name: orders}
  native: {podDelete: {}}
  safety: {minHealthy: 1}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: replica-loss, namespace: other}
spec:
  hypothesis: The database keeps serving.
  database: {kind: Cluster, namespace: shop, name: orders}
  native: {podDelete: {}}
  safety: {minHealthy: 1}
