# The part of policies/rules.yaml that a ValidatingAdmissionPolicy can express: four of its ten rules.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: peer-rules
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [chaos-mesh.org], apiVersions: ["*"], operations: [CREATE], resources: [podchaos]}
      - {apiGroups: [litmuschaos.io], apiVersions: ["*"], operations: [CREATE], resources: [chaosengines]}
  validations:
    - expression: object.metadata.?annotations[?'firebreak.dev/change'].orValue('').matches('^CHG-[0-9]+$')
      message: the annotation firebreak.dev/change names no change
    - expression: object.kind != 'PodChaos' || object.spec.selector.?namespaces.orValue([]).size() > 0
      message: it names no namespaces
    - expression: object.kind != 'PodChaos' || object.spec.action != 'pod-kill' || object.spec.?gracePeriod.orValue(0) > 0
      message: a pod that is killed without a grace period is no drill of its shutdown
    - expression: >-
        object.kind != 'ChaosEngine' || object.spec.?chaosServiceAccount.orValue('') in ['', 'litmus-admin', 'chaos-runner']
      message: the engine runs as another account
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: peer-rules
spec:
  policyName: peer-rules
  validationActions: [Deny]
