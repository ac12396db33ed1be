# For API servers without webhook matchConditions: versions before 1.30, unless the feature is enabled.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../manifests
patches:
  - path: webhooks.json
    target:
      group: admissionregistration.k8s.io
      kind: ValidatingWebhookConfiguration
      name: firebreak
  - path: backups.json
    target:
      group: admissionregistration.k8s.io
      kind: MutatingWebhookConfiguration
      name: firebreak
  # These versions have no ValidatingAdmissionPolicy in v1.
  - patch: |
      $patch: delete
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata:
        name: any
    target:
      kind: ValidatingAdmissionPolicy|ValidatingAdmissionPolicyBinding
  # Without them, these rules would let on-call rewrite Jobs and admit chaos.
  - patch: |
      - {op: test, path: /rules/9/resources/0, value: exemptions}
      - {op: remove, path: /rules/0}
      - {op: remove, path: /rules/0}
      - {op: remove, path: /rules/0}
      - {op: remove, path: /rules/0}
      - {op: remove, path: /rules/0}
      - {op: remove, path: /rules/0}
      - {op: remove, path: /rules/0}
      - {op: remove, path: /rules/0}
      - {op: remove, path: /rules/0}
      - {op: remove, path: /rules/0}
    target:
      kind: ClusterRole
      name: firebreak-on-call
