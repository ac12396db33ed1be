# Makes Chaos Mesh fail to remove its finalizer from a PodChaos, until that is marked for a forced release.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: kept-finalizer}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [chaos-mesh.org], apiVersions: ["*"], operations: [UPDATE], resources: [podchaos]}]
  validations:
    - expression: >-
        !has(object.metadata.deletionTimestamp) ||
        'chaos-mesh.chaos-mesh.org/cleanFinalizer' in object.metadata.annotations
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: kept-finalizer}
spec: {policyName: kept-finalizer, validationActions: [Deny]}
