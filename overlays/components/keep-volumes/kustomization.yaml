# Adds nothing, because `manifests` has the permission to keep volumes.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: []
