# The part of policies/baseline.yaml that a ValidatingAdmissionPolicy can express: checks on the fields of one Chaos Mesh object.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: peer-default
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [chaos-mesh.org]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [podchaos, networkchaos, stresschaos, iochaos, timechaos, dnschaos, httpchaos, jvmchaos, kernelchaos]
  matchConditions:
    - name: not-a-write-of-its-controller
      expression: oldObject == null || object.spec != oldObject.spec
  variables:
    - name: ends # an instantaneous fault needs no duration
      expression: >-
        object.kind == 'PodChaos' && object.spec.action in ['pod-kill', 'container-kill']
        ? duration('0s') : duration(object.spec.?duration.orValue('8760h'))
    - name: places
      expression: object.spec.selector.?namespaces.orValue([])
  validations:
    - expression: variables.ends <= duration('1h')
      message: longer than an hour
    - expression: object.kind != 'NetworkChaos' || object.spec.action != 'partition' || variables.ends <= duration('10m')
      message: a partition for longer than ten minutes
    - expression: object.kind != 'StressChaos' || object.spec.stressors.?cpu.?load.orValue(0) <= 95
      message: more than 95 % of the processor
    # The labels of a target's namespace are not available here, so the selector must list its namespaces by name.
    - expression: >-
        variables.places.size() > 0 && variables.places.all(place, !(place in
        ['kube-system', 'kube-public', 'kube-node-lease', 'firebreak', 'chaos-mesh', 'litmus', 'rook-ceph', 'cert-manager']))
      message: a namespace that is protected, or none that is named
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: peer-default
spec:
  policyName: peer-default
  validationActions: [Deny]
