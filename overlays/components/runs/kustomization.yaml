# Adds nothing, because `manifests` has the roles for runs.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: []
