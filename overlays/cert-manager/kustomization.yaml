# cert-manager issues the serving certificate and injects its CA into the webhook configurations.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../manifests
  - ../../certs
patches:
  - path: config.yaml
  - path: deployment.yaml
  - path: webhooks.yaml
  - path: backups.yaml
