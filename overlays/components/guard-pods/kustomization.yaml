# Adds nothing, because `manifests` has the guard on pods.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: []
