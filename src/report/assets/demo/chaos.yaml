# Live chaos on a database, for `firebreak demo --ui` only.
apiVersion: chaos-mesh.org/v1alpha1
kind: StressChaos
metadata:
  name: ledger-cpu-pressure
  namespace: percona
  creationTimestamp: '2026-11-21T09:56:00Z'
  managedFields: [{manager: argocd-controller, fieldsV1: {'f:spec': {}}}]
spec: {mode: one, selector: {pods: {percona: [cluster1-pxc-2]}}, stressors: {cpu: {workers: 1, load: 80}}, duration: 10m}
status:
  experiment:
    desiredPhase: Run
    containerRecords: [{id: percona/cluster1-pxc-2/pxc, phase: Injected, selectorKey: .}]
