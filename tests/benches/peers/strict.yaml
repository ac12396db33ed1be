# The part of policies/strict.yaml that a ValidatingAdmissionPolicy can express, except duration and load (see default.yaml).
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: peer-strict
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [chaos-mesh.org]
        apiVersions: ["*"]
        operations: [CREATE]
        resources: [podchaos, networkchaos, stresschaos, iochaos, timechaos, dnschaos, httpchaos, jvmchaos, kernelchaos]
  variables:
    - name: begins # CEL has no clock, but on CREATE the creationTimestamp is the current time
      expression: timestamp(object.metadata.creationTimestamp)
    - name: ends
      expression: variables.begins + duration(object.spec.?duration.orValue('0s'))
  validations:
    # If the selector requires the opt-in label, every selected pod has it.
    - expression: object.spec.selector.?labelSelectors[?'firebreak.dev/chaos'].orValue('') == 'allowed'
      message: the selector does not ask for the label firebreak.dev/chaos=allowed
    - expression: object.spec.selector.?namespaces.orValue([]).size() == 1
      message: not exactly one namespace
    - expression: object.kind != 'KernelChaos' && (object.kind != 'IOChaos' || object.spec.action != 'mistake')
      message: a fault that may damage data
    - expression: >-
        variables.begins.getDayOfWeek() in [1, 2, 3, 4] && variables.begins.getHours() >= 9 &&
        variables.ends.getHours() < 16 && variables.ends - variables.begins < duration('7h')
      message: not between 09:00 and 16:00 UTC from Monday to Thursday
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: peer-strict
spec:
  policyName: peer-strict
  validationActions: [Deny]
