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
